package coffer.node.index.record;

import coffer.kms.envelope.SealedKey;
import coffer.store.checksum.Checksum;
import coffer.store.object.ObjectInfo.PartInfo;
import java.time.Instant;
import java.util.Optional;

/**
 * One encrypted stream of stored bytes: the whole of a simple object, one part of a multipart
 * upload, or one append. An object's plaintext is the concatenation of its extents'. Stored
 * durably.
 *
 * @param partNumber 1 for a simple object
 * @param plainLength plaintext bytes
 * @param streamId 32 hex digits, random; bound into the data key and the cipher
 * @param sealedKey opens the wrapped data key
 * @param wrappedKey the data key of this stream alone
 * @param streamHeader the segment cipher's header (salt, nonce prefix, key commitment)
 */
public record Extent(
    int partNumber,
    long plainLength,
    String streamId,
    SealedKey sealedKey,
    byte[] wrappedKey,
    byte[] streamHeader,
    Location location,
    String etag,
    Optional<Checksum> checksum,
    Instant lastModified) {

  /** The place of the ciphertext. */
  public sealed interface Location {}

  /** In the index itself, for small objects. */
  public record Inline(byte[] ciphertext) implements Location {}

  /**
   * In the blob store.
   *
   * @param blobId 32 hex digits
   * @param storedLength ciphertext bytes
   */
  public record Blob(String blobId, long storedLength) implements Location {}

  /** The same stream, whose data key is wrapped under another sealed key. */
  public Extent rewrapped(SealedKey under, byte[] wrapped) {
    return new Extent(
        partNumber,
        plainLength,
        streamId,
        under,
        wrapped,
        streamHeader,
        location,
        etag,
        checksum,
        lastModified);
  }

  /** Whether it has a checksum that only its key opens. */
  public boolean hasSealedChecksum() {
    return checksum.filter(Checksum::isSealed).isPresent();
  }

  /** Whether it has a checksum that is not sealed. */
  public boolean hasOpenChecksum() {
    return checksum.isPresent() && !hasSealedChecksum();
  }

  /** The same stream, with its checksum in another form. */
  public Extent withChecksum(Optional<Checksum> changed) {
    return with(location, etag, changed);
  }

  /** For a stream of an object, which nobody asks for its ETag. That may be an MD5. */
  public Extent withoutEtag() {
    return with(location, "", checksum);
  }

  /** As the API reports it. */
  public PartInfo asPart() {
    return new PartInfo(partNumber, plainLength, checksum);
  }

  /** For a caller that reads no data. */
  public Extent withoutInlineData() {
    return location instanceof Inline ? with(new Inline(new byte[0]), etag, checksum) : this;
  }

  private Extent with(Location newLocation, String newEtag, Optional<Checksum> newChecksum) {
    return new Extent(
        partNumber,
        plainLength,
        streamId,
        sealedKey,
        wrappedKey,
        streamHeader,
        newLocation,
        newEtag,
        newChecksum,
        lastModified);
  }
}
