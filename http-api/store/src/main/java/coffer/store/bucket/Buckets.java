package coffer.store.bucket;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * The store of buckets and their configurations used by the operations. Stages fail with {@link
 * coffer.store.StoreException}.
 */
public interface Buckets {
  /** How many buckets an account can have unless the operator says otherwise, as on AWS. */
  int PER_ACCOUNT_DEFAULT = 10_000;

  /** In place of an account, for a listing of the buckets of all. */
  String ANY_ACCOUNT = "*";

  /** Finds a bucket. The result includes all changes that have been acknowledged to any client. */
  CompletionStage<Optional<Bucket>> find(String name);

  /**
   * Creates the bucket durably; {@code bucket.version()} is 1.
   *
   * @return the existing bucket if the name is taken, in which case nothing was changed; otherwise
   *     empty
   */
  CompletionStage<Optional<Bucket>> create(Bucket bucket);

  /**
   * Replaces the configuration if the stored version is still {@code changed.version()}, and
   * increments the version. The change is effective on all nodes when the stage completes.
   *
   * @return the stored bucket; empty after a conflicting change, in which case the caller must read
   *     the bucket again
   */
  CompletionStage<Optional<Bucket>> replace(Bucket changed);

  /**
   * Deletes the bucket. Fails with BucketNotEmpty if it contains objects or, for directory buckets,
   * multipart uploads, and with NoSuchBucket if it no longer exists.
   */
  CompletionStage<Void> delete(Bucket bucket);

  /**
   * Lists a page of {@link Bucket#outline outlines} of the account's buckets of one type, sorted by
   * name. Leaves out those of a zone that does not answer.
   *
   * @param after return names greater than this one; empty to start from the beginning
   * @param limit maximum number of buckets, 1 to 10,000
   */
  CompletionStage<List<Bucket>> list(BucketKind kind, String account, String after, int limit);

  /** As {@link #list}, but fails with ServiceUnavailable if a zone does not answer. */
  default CompletionStage<List<Bucket>> listCompletely(
      BucketKind kind, String account, String after, int limit) {
    return list(kind, account, after, limit);
  }

  /** What counts against the bucket's quota, with all acknowledged writes; empty if not known. */
  default CompletionStage<Optional<QuotaUse>> use(Bucket bucket) {
    return CompletableFuture.completedStage(Optional.empty());
  }
}
