package coffer.node.index;

import coffer.kms.stage.Reason;
import coffer.kms.stage.StageFailure;
import coffer.node.index.call.IndexCall;
import coffer.node.index.call.IndexCalls;
import coffer.node.index.call.IndexReply;
import coffer.store.Failure;
import coffer.store.StoreException;
import coffer.store.bucket.Bucket;
import coffer.store.bucket.BucketKind;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Lists of buckets from several groups of the index. */
final class BucketLists {
  private static final Logger LOG = LoggerFactory.getLogger(BucketLists.class);

  /** Short, since zones that do not answer in time are left out of a listing. */
  private static final Duration DEADLINE = Duration.ofSeconds(2);

  private BucketLists() {}

  /** One page of the buckets of those groups that answer, by name. */
  static CompletionStage<List<Bucket>> of(
      IndexCalls calls, List<String> groups, IndexCall.ListBuckets call) {
    if (groups.size() == 1) {
      return calls
          .call(groups.getFirst(), call, IndexReply.Buckets.class)
          .thenApply(IndexReply.Buckets::buckets);
    }
    return merged(groups.stream().map(group -> ofZone(calls, group, call)), call.limit());
  }

  /** One page of the buckets of all groups, by name; fails unless every group answers. */
  static CompletionStage<List<Bucket>> complete(
      IndexCalls calls, List<String> groups, IndexCall.ListBuckets call) {
    if (groups.size() == 1) {
      return of(calls, groups, call);
    }
    return merged(
        groups.stream()
            .map(
                group ->
                    calls
                        .call(group, call, IndexReply.Buckets.class)
                        .thenApply(IndexReply.Buckets::buckets)
                        .exceptionallyCompose(
                            failure -> CompletableFuture.failedStage(naming(group, failure)))),
        call.limit());
  }

  private static Throwable naming(String group, Throwable failure) {
    var cause = StageFailure.cause(failure);
    return cause instanceof StoreException silent && silent.failure() == Failure.UNAVAILABLE
        ? new StoreException(
            Failure.UNAVAILABLE,
            "The buckets cannot be listed, because %s does not answer."
                .formatted(group.replace('/', ' ')))
        : cause;
  }

  /** One page of the buckets of all accounts; fails unless every group answers. */
  static CompletionStage<List<Bucket>> all(
      IndexCalls calls, BucketGroups groups, String after, int limit) {
    var call = new IndexCall.ListBuckets(IndexCall.ListBuckets.ANY_ACCOUNT, after, limit);
    return merged(
        Stream.of(BucketKind.values())
            .flatMap(kind -> groups.of(kind).stream())
            .map(group -> calls.call(group, call, IndexReply.Buckets.class))
            .map(reply -> reply.thenApply(IndexReply.Buckets::buckets)),
        limit);
  }

  private static CompletionStage<List<Bucket>> merged(
      Stream<CompletionStage<List<Bucket>>> asked, int limit) {
    var pages = asked.map(CompletionStage::toCompletableFuture).toList();
    return CompletableFuture.allOf(pages.toArray(CompletableFuture<?>[]::new))
        .thenApply(
            all ->
                pages.stream()
                    .flatMap(page -> page.join().stream())
                    .sorted(Comparator.comparing(Bucket::name))
                    .limit(limit)
                    .toList());
  }

  /** A bucket of an account; empty only if every group says that it has none. */
  static CompletionStage<Optional<Bucket>> any(
      IndexCalls calls, BucketGroups groups, String account) {
    var call = new IndexCall.ListBuckets(account, "", 1);
    CompletionStage<Optional<Bucket>> found = CompletableFuture.completedFuture(Optional.empty());
    for (var kind : BucketKind.values()) {
      for (var group : groups.of(kind)) {
        found =
            found.thenCombine(
                calls.call(group, call, IndexReply.Buckets.class),
                (earlier, page) -> earlier.or(() -> page.buckets().stream().findFirst()));
      }
    }
    return found;
  }

  private static CompletionStage<List<Bucket>> ofZone(
      IndexCalls calls, String zone, IndexCall.ListBuckets call) {
    return calls
        .call(zone, call, DEADLINE)
        .thenApply(reply -> ((IndexReply.Buckets) reply).buckets())
        .exceptionally(
            failure -> {
              LOG.warn(
                  "bucket listing is incomplete, {} did not answer: {}", zone, Reason.of(failure));
              return List.of();
            });
  }
}
