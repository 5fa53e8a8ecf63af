package coffer.node.start;

import coffer.http.s3.accesspoint.AccessPoints;
import coffer.iam.IamException;
import coffer.iam.IamException.Code;
import coffer.iam.directory.AccountHost;
import coffer.iam.record.AccountUse;
import coffer.kms.key.KeyHolds;
import coffer.kms.ring.KeyTable;
import coffer.node.index.IndexNode;
import coffer.stage.Reason;
import coffer.stage.StageFailure;
import coffer.store.Failure;
import coffer.store.StoreException;
import coffer.store.event.Queue;
import coffer.store.event.Targets;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;

/** What the index knows for the management of accounts. */
record NodeAccountHost(IndexNode index, KeyHolds holds, boolean storesObjects)
    implements AccountHost {
  private static final String UNLISTED = "The account's buckets cannot be listed: ";

  @Override
  public Optional<AccountUse> use(String account) {
    return storesObjects
        ? index
            .index()
            .quotas()
            .useOfAccount(account)
            .map(use -> new AccountUse(use.bytes(), use.objects()))
        : Optional.empty();
  }

  @Override
  public CompletionStage<Void> requireExactQuota(String account) {
    return index
        .index()
        .quotas()
        .requireExact(account)
        .exceptionally(
            failure -> {
              var cause = StageFailure.cause(failure);
              throw cause instanceof StoreException refusal
                      && refusal.failure() == Failure.INVALID_BUCKET_STATE
                  ? new IamException(Code.InvalidInput, String.valueOf(refusal.getMessage()))
                  : new IamException(Code.ServiceUnavailable, UNLISTED + Reason.of(cause));
            });
  }

  @Override
  public CompletionStage<Optional<String>> anyProperty(String account) {
    return orUnavailable(index.index().anyBucket(account), UNLISTED)
        .thenApply(
            bucket ->
                bucket
                    .map(found -> "the bucket " + found.name())
                    .or(() -> anyAccessPoint(account))
                    .or(() -> anyQueue(account)))
        .thenCompose(
            found ->
                found.isPresent() ? CompletableFuture.completedStage(found) : anyHeldKey(account));
  }

  /** Without the account, nobody could use its key {@code aws/s3}, or cancel a key's deletion. */
  private CompletionStage<Optional<String>> anyHeldKey(String account) {
    var arns =
        new KeyTable(index.keyRing())
            .keys(account).stream().map(key -> key.value().arn()).collect(Collectors.toSet());
    return orUnavailable(holds.find(arns), "The locked objects cannot be listed: ")
        .thenApply(
            hold ->
                hold.map(
                    found ->
                        "the KMS key %s, which an object version in compliance mode needs until %s"
                            .formatted(found.keyArn(), found.until())));
  }

  /** One for a bucket of another account would keep that bucket from ever being deleted. */
  private Optional<String> anyAccessPoint(String account) {
    return new AccessPoints(index.keyRing())
        .list(account, "")
        .findFirst()
        .map(point -> "the access point " + point.name());
  }

  private Optional<String> anyQueue(String account) {
    return new Targets<>(index.keyRing(), Queue.class)
        .list(Queue.id(account, "")).stream()
            .findFirst()
            .map(row -> "the queue " + row.target().name());
  }

  private static <T> CompletionStage<T> orUnavailable(CompletionStage<T> stage, String what) {
    return stage.exceptionally(
        failure -> {
          throw new IamException(
              Code.ServiceUnavailable, what + Reason.of(StageFailure.cause(failure)));
        });
  }
}
