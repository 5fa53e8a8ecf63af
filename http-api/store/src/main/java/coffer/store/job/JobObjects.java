package coffer.store.job;

import coffer.store.bucket.Bucket;
import coffer.store.encryption.SseAlgorithm;
import coffer.store.object.Objects;
import java.io.InputStream;
import java.util.Optional;

/**
 * The objects that a job reads and writes as its role, apart from those of its tasks. Blocks. A
 * refusal is a {@link JobException} with S3's error code and a reason that names the object.
 */
public interface JobObjects {
  /** The most bytes of a file that a job writes. */
  int FILE_BYTES_MAX = 8 << 20;

  /**
   * A version of an object.
   *
   * @param location with the ETag that the object has
   */
  record Found(Manifest.Location location, long size, SseAlgorithm encryption) {}

  /** As HeadObject. */
  Found find(String bucket, String key, Optional<String> versionId);

  /**
   * The bytes of an object from an offset to its end, fetched a MiB at a time. Reading throws no
   * IOException, and fails with PreconditionFailed if the object has been replaced.
   */
  InputStream read(Found object, long offset);

  /**
   * As PutObject.
   *
   * @param key the whole key, see {@link Destination#folder}
   */
  Manifest.Location write(Destination destination, String key, String contentType, byte[] content);

  /** The bucket of a generated manifest, for which the role needs s3:PutInventoryConfiguration. */
  Bucket source(Manifest.Generated manifest);

  /** Lists the versions of a {@link #source}. */
  Objects.VersionListing listVersions(Objects.VersionQuery query);
}
