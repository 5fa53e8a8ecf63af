package coffer.node.importer.hidden;

import coffer.node.client.listing.Version;
import coffer.store.checksum.ChecksumAlgorithm;
import coffer.store.checksum.RunningChecksum;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/**
 * The index of versions in {@code xl.meta}, the file in which MinIO describes a key. After the
 * signature it is MessagePack: a binary with two format numbers, the count of versions, and for
 * each a binary header and a binary body. Only the headers are read. The binary's checksum follows.
 */
final class XlMeta {
  static final String FILE = "/xl.meta";

  /** {@code XL2 } and the format 1.3. */
  private static final long SIGNATURE = 0x584c3220_0100_0300L;

  private static final byte UINT32 = (byte) 0xce;

  private static final int DELETE_MARKER = 2;

  /** The flag of a deleted version whose data in a remote tier is still to be removed. */
  private static final int FREE = 1;

  record Entry(String id, Instant time, boolean isMarker) {}

  private XlMeta() {}

  /** Empty if the file is damaged or has another format. */
  static Optional<List<Entry>> versions(byte[] file) {
    try {
      var bytes = ByteBuffer.wrap(file);
      if (bytes.getLong() != SIGNATURE) {
        return Optional.empty();
      }
      var index = binary(bytes);
      if (bytes.get() != UINT32 || bytes.getInt() != checksum(index)) {
        return Optional.empty();
      }
      number(index);
      number(index);
      var entries = new ArrayList<Entry>();
      for (long left = number(index); left > 0; left--) {
        entry(binary(index)).ifPresent(entries::add);
        binary(index);
      }
      return Optional.of(entries);
    } catch (BufferUnderflowException
        | IndexOutOfBoundsException
        | IllegalArgumentException other) {
      return Optional.empty();
    }
  }

  /** The lower half of the XXH64 hash. */
  private static int checksum(ByteBuffer index) {
    var hash = RunningChecksum.of(ChecksumAlgorithm.XXHASH64);
    hash.update(index.array(), index.arrayOffset(), index.limit());
    return (int) ByteBuffer.wrap(hash.finish()).getLong();
  }

  /** A header is a short array that begins with id, time, a hash, type and flags. */
  private static Optional<Entry> entry(ByteBuffer header) {
    header.get();
    var idBytes = binary(header);
    var id = new UUID(idBytes.getLong(), idBytes.getLong());
    var time = Instant.EPOCH.plusNanos(number(header));
    binary(header);
    boolean isMarker = number(header) == DELETE_MARKER;
    var name = id.equals(new UUID(0, 0)) ? Version.NULL : id.toString();
    return (number(header) & FREE) == 0
        ? Optional.of(new Entry(name, time, isMarker))
        : Optional.empty();
  }

  private static ByteBuffer binary(ByteBuffer bytes) {
    int length =
        switch (Byte.toUnsignedInt(bytes.get())) {
          case 0xc4 -> Byte.toUnsignedInt(bytes.get());
          case 0xc5 -> Short.toUnsignedInt(bytes.getShort());
          case 0xc6 -> bytes.getInt();
          default -> throw new IllegalArgumentException("no binary");
        };
    var content = bytes.slice(bytes.position(), length);
    bytes.position(bytes.position() + length);
    return content;
  }

  private static long number(ByteBuffer bytes) {
    byte first = bytes.get();
    if (first >= 0) {
      return first;
    }
    return switch (Byte.toUnsignedInt(first)) {
      case 0xcc -> Byte.toUnsignedInt(bytes.get());
      case 0xd1 -> bytes.getShort();
      case 0xd2 -> bytes.getInt();
      case 0xd3 -> bytes.getLong();
      default -> throw new IllegalArgumentException("no number");
    };
  }
}
