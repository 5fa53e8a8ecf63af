package coffer.http.s3.header;

import coffer.http.error.S3Error;
import coffer.http.error.S3Exception;
import coffer.http.wire.Headers;
import coffer.store.bucket.Bucket;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The storage classes of objects. A directory bucket has a single class, determined by its location
 * type. General purpose buckets store the name of any class that needs no restore before reading,
 * without further effect.
 */
public final class StorageClasses {
  public static final String HEADER = "x-amz-storage-class";

  private static final String STANDARD = "STANDARD";
  private static final Set<String> WITHOUT_RESTORE =
      Set.of(
          STANDARD,
          "REDUCED_REDUNDANCY",
          "STANDARD_IA",
          "ONEZONE_IA",
          "INTELLIGENT_TIERING",
          "GLACIER_IR");

  private StorageClasses() {}

  /**
   * The class to store with a new object; empty for the bucket's default. Fails with
   * InvalidStorageClass.
   */
  static Optional<String> requested(Bucket bucket, Headers headers) {
    var requested = headers.first(HEADER);
    if (requested.isEmpty()) {
      return Optional.empty();
    }
    var valid =
        switch (bucket.kind()) {
          case DIRECTORY -> requested.get().equals(ofDirectory(bucket));
          case GENERAL_PURPOSE -> WITHOUT_RESTORE.contains(requested.get());
        };
    if (!valid) {
      throw new S3Exception(
          S3Error.InvalidStorageClass,
          S3Error.InvalidStorageClass.message(),
          Map.of("StorageClassRequested", requested.get()));
    }
    return requested.filter(name -> !name.equals(of(bucket, Map.of())));
  }

  /** Whether general purpose buckets accept the class. */
  public static boolean isOfGeneralPurpose(String name) {
    return WITHOUT_RESTORE.contains(name);
  }

  /** The class of a stored object or upload, for XML. */
  public static String of(Bucket bucket, Map<String, String> stored) {
    return switch (bucket.kind()) {
      case DIRECTORY -> ofDirectory(bucket);
      case GENERAL_PURPOSE -> stored.getOrDefault(HEADER, STANDARD);
    };
  }

  /** The class for response headers, which omit STANDARD. */
  static Optional<String> header(Bucket bucket, Map<String, String> stored) {
    return Optional.of(of(bucket, stored)).filter(name -> !name.equals(STANDARD));
  }

  public static boolean isInLocalZone(Bucket bucket) {
    return bucket.locationType().filter("LocalZone"::equals).isPresent();
  }

  private static String ofDirectory(Bucket bucket) {
    return isInLocalZone(bucket) ? "ONEZONE_IA" : "EXPRESS_ONEZONE";
  }
}
