package coffer.http.s3.operation.object;

import coffer.http.error.S3Error;
import coffer.http.error.S3Errors;
import coffer.http.error.S3Exception;
import coffer.http.s3.access.Access;
import coffer.http.s3.access.ObjectLookup;
import coffer.http.s3.header.VersionIds;
import coffer.store.bucket.Bucket;
import coffer.store.object.ObjectInfo;
import coffer.store.object.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * The look-up of objects in the object store, for {@link Access}.
 *
 * @param objects the object store
 */
public record ExistingObjects(Objects objects) implements ObjectLookup {
  private static final Set<S3Error> MARKERS = Set.of(S3Error.NoSuchKey, S3Error.MethodNotAllowed);

  @Override
  public CompletionStage<Optional<ObjectInfo>> of(
      Bucket bucket, String key, Optional<String> versionId) {
    return objects
        .info(bucket, key, VersionIds.requested(bucket, versionId))
        .exceptionallyCompose(
            failure ->
                // A delete marker has neither tags nor an ACL; the operation itself will report it.
                S3Errors.cause(failure) instanceof S3Exception refused
                        && MARKERS.contains(refused.error())
                    ? CompletableFuture.completedStage(Optional.empty())
                    : CompletableFuture.failedStage(failure));
  }
}
