package coffer.http.s3.access;

import coffer.store.bucket.Bucket;
import coffer.store.object.ObjectInfo;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/** The look-up of objects whose tags or ACL decide about the access to them. */
@FunctionalInterface
public interface ObjectLookup {
  /**
   * Finds an object; empty if it does not exist.
   *
   * @param versionId the version in the request
   */
  CompletionStage<Optional<ObjectInfo>> of(Bucket bucket, String key, Optional<String> versionId);
}
