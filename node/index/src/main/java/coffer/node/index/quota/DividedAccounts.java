package coffer.node.index.quota;

import coffer.node.index.call.IndexCall;
import coffer.node.index.call.IndexCalls;
import coffer.node.index.call.IndexReply;
import coffer.node.peer.placement.Scope;
import coffer.store.Failure;
import coffer.store.StoreException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * The refusal of a quota over general purpose buckets in two groups. Such a quota is promised to be
 * exact, and two leaders could each fill the room that is left.
 */
record DividedAccounts(IndexCalls calls) {
  static final String REGION = new Scope.Region().id();

  /** Fails if the account has a bucket in the region's group, and that takes no further ones. */
  CompletionStage<Void> requireNoneInRegion(String account) {
    return calls
        .call(REGION, first(account), IndexReply.class)
        .thenAccept(
            reply -> {
              if (reply instanceof IndexReply.SomeBuckets(var older, _) && !older.isEmpty()) {
                throw refusal(account);
              }
            });
  }

  /** Fails if the account has buckets in the region's group and in the one that it refers to. */
  CompletionStage<Void> requireUndivided(String account) {
    return calls
        .call(REGION, first(account), IndexReply.class)
        .thenCompose(
            reply ->
                reply instanceof IndexReply.SomeBuckets(var older, var group) && !older.isEmpty()
                    ? requireNoneIn(group, account)
                    : CompletableFuture.completedStage(null));
  }

  private CompletionStage<Void> requireNoneIn(String group, String account) {
    return calls
        .call(group, first(account), IndexReply.Buckets.class)
        .thenAccept(
            newer -> {
              if (!newer.buckets().isEmpty()) {
                throw refusal(account);
              }
            });
  }

  private static IndexCall first(String account) {
    return new IndexCall.ListBuckets(account, "", 1);
  }

  /** It names no bucket, since the caller may be of another account. */
  static StoreException refusal(String account) {
    return new StoreException(
        Failure.INVALID_BUCKET_STATE,
        "The quota of account "
            + account
            + " cannot cover both buckets on index nodes and older general purpose buckets. Leave"
            + " the account without a quota until its older buckets are copied and deleted.");
  }
}
