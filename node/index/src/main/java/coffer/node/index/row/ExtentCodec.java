package coffer.node.index.row;

import coffer.kms.envelope.SealedKey;
import coffer.node.index.record.Extent;
import java.util.Arrays;
import java.util.Optional;

/**
 * The codec of extent rows: location (1 byte: 0 inline, 1 blob), for a blob its id (16 bytes) and
 * stored length; part number, plain length, stream id (16 bytes), optional sealed key (absent when
 * it is the owner's), wrapped key, stream header, ETag, optional checksum, last modified; for
 * inline the ciphertext.
 */
public final class ExtentCodec {
  private static final int VERSION = 1;
  private static final int INLINE = 0;
  private static final int BLOB = 1;

  private ExtentCodec() {}

  /**
   * @param owners the sealed key in the row of the object or upload; left out of the extent's row
   *     if it is the same
   */
  public static byte[] encode(Extent extent, Optional<SealedKey> owners) {
    var writer = new RowWriter(VERSION, sizeHint(extent));
    switch (extent.location()) {
      case Extent.Inline inline -> writer.octet(INLINE);
      case Extent.Blob(var blobId, var storedLength) ->
          writer.octet(BLOB).id(blobId).number(storedLength);
    }
    writer.number(extent.partNumber()).number(extent.plainLength()).id(extent.streamId());
    var shared = owners.filter(key -> SharedCodecs.same(key, extent.sealedKey())).isPresent();
    writer.flag(!shared);
    if (!shared) {
      SharedCodecs.sealedKey(writer, extent.sealedKey());
    }
    writer.bytes(extent.wrappedKey()).bytes(extent.streamHeader()).string(extent.etag());
    writer.optional(extent.checksum(), checksum -> SharedCodecs.checksum(writer, checksum));
    writer.instant(extent.lastModified());
    if (extent.location() instanceof Extent.Inline(var ciphertext)) {
      writer.bytes(ciphertext);
    }
    return writer.toBytes();
  }

  private static int sizeHint(Extent extent) {
    return 512
        + switch (extent.location()) {
          case Extent.Inline(var ciphertext) -> ciphertext.length;
          case Extent.Blob blob -> 0;
        };
  }

  /**
   * Fails with {@link CorruptRowException}, also when neither the row nor its owner has a sealed
   * key.
   */
  public static Extent decode(byte[] row, Optional<SealedKey> owners) {
    var reader = new RowReader(row, VERSION);
    var blob = blob(reader);
    var partNumber = reader.count();
    var plainLength = reader.number();
    var streamId = reader.id();
    var sealedKey =
        reader
            .optional(() -> SharedCodecs.sealedKey(reader))
            .or(() -> owners)
            .orElseThrow(() -> new CorruptRowException("an extent without a sealed key"));
    var wrappedKey = reader.bytes();
    var streamHeader = reader.bytes();
    var etag = reader.string();
    var checksum = reader.optional(() -> SharedCodecs.checksum(reader));
    var lastModified = reader.instant();
    var location = blob.isPresent() ? blob.get() : new Extent.Inline(reader.bytes());
    reader.end();
    return new Extent(
        partNumber,
        plainLength,
        streamId,
        sealedKey,
        wrappedKey,
        streamHeader,
        location,
        etag,
        checksum,
        lastModified);
  }

  /**
   * Number of bytes before an inline ciphertext, which ends the row; the whole length when there is
   * none, or when the row is not an extent's.
   */
  static int beforeCiphertext(byte[] row) {
    try {
      var reader = new RowReader(row, VERSION);
      if (blob(reader).isPresent()) {
        return row.length;
      }
      reader.number();
      reader.number();
      reader.skip(RowKeys.ID_BYTES);
      if (reader.flag()) {
        SharedCodecs.sealedKey(reader);
      }
      reader.skipBytes().skipBytes().skipBytes();
      if (reader.flag()) {
        SharedCodecs.checksum(reader);
      }
      int length = reader.skip(Long.BYTES).count();
      reader.skip(length).end();
      return row.length - length;
    } catch (CorruptRowException unread) {
      return row.length;
    }
  }

  /** The row of {@link Extent#withoutInlineData}, made without decoding the rest. */
  public static byte[] withoutInlineData(byte[] row) {
    int kept = beforeCiphertext(row);
    if (kept == row.length) {
      return row;
    }
    // The length of the ciphertext stands before it, in seven bits to a byte.
    int lengthBytes =
        Math.ceilDiv(Integer.SIZE - Integer.numberOfLeadingZeros(row.length - kept), 7);
    var shortened = Arrays.copyOf(row, kept - lengthBytes + 1);
    shortened[shortened.length - 1] = 0;
    return shortened;
  }

  /** Decodes only the sealed key; empty if the extent has that of its object or upload. */
  public static Optional<SealedKey> ownSealedKey(byte[] row) {
    var reader = new RowReader(row, VERSION);
    blob(reader);
    reader.count();
    reader.number();
    reader.skip(RowKeys.ID_BYTES);
    return reader.optional(() -> SharedCodecs.sealedKey(reader));
  }

  /** Decodes only the length of the plaintext. */
  public static long plainLength(byte[] row) {
    var reader = new RowReader(row, VERSION);
    blob(reader);
    reader.count();
    return reader.number();
  }

  /** Decodes only the id of the blob, if the extent is stored in one. */
  public static Optional<String> blobId(byte[] row) {
    return blob(new RowReader(row, VERSION)).map(Extent.Blob::blobId);
  }

  /** The row of an extent in a blob, with another blob of the same length. */
  public static byte[] withBlobId(byte[] row, String blobId) {
    var head = new RowWriter(VERSION, 0).octet(BLOB).id(blobId).toBytes();
    var changed = row.clone();
    System.arraycopy(head, 0, changed, 0, head.length);
    return changed;
  }

  /** As {@link #blobId}, with the stored length. */
  public static Optional<Extent.Blob> blobOf(byte[] row) {
    return blob(new RowReader(row, VERSION));
  }

  private static Optional<Extent.Blob> blob(RowReader reader) {
    return switch (reader.octet()) {
      case INLINE -> Optional.empty();
      case BLOB -> Optional.of(new Extent.Blob(reader.id(), reader.number()));
      default -> throw new CorruptRowException("unknown location of an extent");
    };
  }
}
