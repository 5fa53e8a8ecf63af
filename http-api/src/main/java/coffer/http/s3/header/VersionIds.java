package coffer.http.s3.header;

import coffer.http.error.S3Error;
import coffer.http.error.S3Exception;
import coffer.http.wire.Query;
import coffer.store.bucket.Bucket;
import coffer.store.bucket.BucketKind;
import coffer.store.bucket.Versioning;
import coffer.store.object.ObjectInfo;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** The version IDs in requests and responses. */
public final class VersionIds {
  public static final String PARAMETER = "versionId";
  public static final String HEADER = "x-amz-version-id";
  public static final String DELETE_MARKER = "x-amz-delete-marker";

  /** The version ID of objects written without versioning. */
  public static final String NULL = "null";

  private static final Pattern ID = Pattern.compile("[0-9a-f]{32}");

  private VersionIds() {}

  /** Returns the IAM action for an object or, if the request has a version ID, for a version. */
  public static String action(Query query, String ofObject, String ofVersion) {
    return query.has(PARAMETER) ? ofVersion : ofObject;
  }

  /** Whether a write to the bucket gets a version ID other than {@code null}. */
  public static boolean areAssigned(Bucket bucket) {
    return bucket.versioning().equals(Optional.of(Versioning.ENABLED));
  }

  /** Returns the version ID in a request. */
  public static Optional<String> requested(Bucket bucket, Query query) {
    return requested(bucket, query.first(PARAMETER));
  }

  /**
   * Validates a version ID. The result is empty for {@code null} in buckets without versioning,
   * which have no other version. Fails with InvalidArgument.
   */
  public static Optional<String> requested(Bucket bucket, Optional<String> versionId) {
    if (versionId.isEmpty()) {
      return versionId;
    }
    var id = check(versionId.get());
    if (id.equals(NULL)) {
      return bucket.versioning().isPresent() ? versionId : Optional.empty();
    }
    if (bucket.kind() == BucketKind.DIRECTORY) {
      throw invalid(id);
    }
    return versionId;
  }

  /**
   * Validates a version ID in an entry of DeleteObjects, where S3 reports an invalid one as
   * NoSuchVersion.
   */
  public static Optional<String> inDeleteEntry(
      Bucket bucket, String key, Optional<String> versionId) {
    try {
      return requested(bucket, versionId);
    } catch (S3Exception noId) {
      throw new S3Exception(
          S3Error.NoSuchVersion, S3Error.NoSuchVersion.message(), Map.of("Key", key));
    }
  }

  /** Validates and returns an ID; fails with InvalidArgument. */
  public static String check(String id) {
    if (id.isEmpty()) {
      throw NumberParameters.invalid(PARAMETER, "", "Version id cannot be the empty string");
    }
    if (!id.equals(NULL) && !ID.matcher(id).matches()) {
      throw invalid(id);
    }
    return id;
  }

  private static S3Exception invalid(String id) {
    return NumberParameters.invalid(PARAMETER, id, "Invalid version id specified");
  }

  /**
   * The response header with the version ID created by a write; none for the version {@code null}.
   */
  public static Map<String, String> ofWrite(ObjectInfo info) {
    return info.versionId().map(id -> Map.of(HEADER, id)).orElse(Map.of());
  }

  /**
   * The response header with the version ID of a read; none if the bucket has never had versioning.
   */
  public static Map<String, String> ofRead(Bucket bucket, ObjectInfo info) {
    return bucket.versioning().isPresent()
        ? Map.of(HEADER, info.versionId().orElse(NULL))
        : Map.of();
  }
}
