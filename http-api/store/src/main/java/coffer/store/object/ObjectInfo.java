package coffer.store.object;

import coffer.store.checksum.Checksum;
import coffer.store.encryption.ObjectEncryption;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The metadata of a stored object.
 *
 * @param size plaintext size in bytes
 * @param etag without quotes
 * @param lastModified in milliseconds; the API shows seconds
 * @param headers the metadata stored by the client, such as {@code content-type}, {@code
 *     cache-control} and {@code x-amz-meta-*}: names in lower case, values verbatim
 * @param versionId the version ID; empty for the version {@code null}, as always in buckets without
 *     versioning
 * @param parts the parts of a multipart upload or appended object, in order; empty for a single PUT
 */
public record ObjectInfo(
    String key,
    long size,
    String etag,
    Instant lastModified,
    Map<String, String> headers,
    ObjectEncryption encryption,
    Optional<Checksum> checksum,
    Optional<String> versionId,
    List<PartInfo> parts) {

  /** A part of an object. */
  public record PartInfo(int number, long size, Optional<Checksum> checksum) {}

  public ObjectInfo {
    parts = List.copyOf(parts);
  }

  /** Creates the metadata of a version {@code null}. */
  public ObjectInfo(
      String key,
      long size,
      String etag,
      Instant lastModified,
      Map<String, String> headers,
      ObjectEncryption encryption,
      Optional<Checksum> checksum,
      List<PartInfo> parts) {
    this(key, size, etag, lastModified, headers, encryption, checksum, Optional.empty(), parts);
  }

  /** Returns a copy with different headers. */
  public ObjectInfo withHeaders(Map<String, String> changed) {
    return new ObjectInfo(
        key, size, etag, lastModified, changed, encryption, checksum, versionId, parts);
  }

  /** Returns a copy with a different version ID. */
  public ObjectInfo withVersionId(Optional<String> changed) {
    return new ObjectInfo(
        key, size, etag, lastModified, headers, encryption, checksum, changed, parts);
  }

  /** Returns a copy with different checksums. */
  public ObjectInfo withChecksums(Optional<Checksum> changed, List<PartInfo> changedParts) {
    return new ObjectInfo(
        key, size, etag, lastModified, headers, encryption, changed, versionId, changedParts);
  }

  /** Returns a copy with a different checksum of the whole object. */
  public ObjectInfo withChecksum(Optional<Checksum> changed) {
    return withChecksums(changed, parts);
  }

  /**
   * Whether the object or one of its parts has a {@linkplain Checksum#isSealed sealed} checksum.
   */
  public boolean hasSealedChecksums() {
    return checksum.filter(Checksum::isSealed).isPresent()
        || parts.stream().anyMatch(part -> part.checksum().filter(Checksum::isSealed).isPresent());
  }
}
