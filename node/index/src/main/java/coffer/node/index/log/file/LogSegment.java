package coffer.node.index.log.file;

import coffer.durable.DurableFile;
import coffer.node.index.log.LogPosition;
import coffer.node.runtime.BadInodes;
import coffer.node.runtime.DamagedFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.zip.CRC32C;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.thirdparty.com.google.protobuf.CodedInputStream;
import org.apache.ratis.thirdparty.com.google.protobuf.CodedOutputStream;
import org.apache.ratis.thirdparty.com.google.protobuf.WireFormat;

/**
 * The content of a Ratis log segment: the header {@code RaftLog1}, entries, zeros. An entry is its
 * length (varint), a {@code LogEntryProto} (field 1 the term, field 2 the index) and a CRC32C of
 * both (u32, big-endian); see {@code SegmentedRaftLogFormat} and {@code
 * SegmentedRaftLogOutputStream} of Apache Ratis 3.3.
 *
 * @param entries number of complete entries from the start, in order
 * @param last the last of them, or {@link LogPosition#NONE}
 * @param damagedAt offset of the first byte that belongs neither to an entry nor to a tail of
 *     zeros; -1 for none
 * @param usedBefore whether these bytes follow a zero, and so are left from an earlier use of the
 *     file ({@link SegmentWriter}) rather than an incomplete entry
 */
public record LogSegment(long entries, LogPosition last, long damagedAt, boolean usedBefore) {

  /** A visitor of entries, in order. */
  public interface Visitor {
    /**
     * @param entry a {@code LogEntryProto}, valid only during the call
     */
    void entry(LogPosition at, CodedInputStream entry) throws IOException;
  }

  /** A complete entry. */
  private record Found(LogPosition at, int start, int length) {
    static Found of(ByteBuffer bytes, int start, int length) throws IOException {
      var stream = CodedInputStream.newInstance(bytes.array(), start, length);
      return new Found(position(stream), start, length);
    }

    CodedInputStream stream(ByteBuffer bytes) {
      return CodedInputStream.newInstance(bytes.array(), start, length);
    }

    void overwrite(byte[] segment, byte[] entry) {
      if (entry.length != length) {
        throw new IllegalArgumentException("entry " + at.index() + " would change its length");
      }
      int lengthBytes = CodedOutputStream.computeUInt32SizeNoTag(length);
      var out = ByteBuffer.wrap(segment).position(start).put(entry);
      var crc = new CRC32C();
      crc.update(segment, start - lengthBytes, lengthBytes + length);
      out.putInt((int) crc.getValue());
    }
  }

  private interface Finder {
    void found(Found entry) throws IOException;
  }

  static final byte[] HEADER = {'R', 'a', 'f', 't', 'L', 'o', 'g', '1'};

  /** The first byte of every entry, which announces its term. */
  private static final byte TERM_TAG = 8;

  private static final int CHECKSUM_BYTES = 4;
  private static final int VARINT_BYTES_MAX = 5;

  public static LogSegment read(Path file, long first) throws IOException {
    return read(file, first, (at, entry) -> {});
  }

  /**
   * @param first index of the segment's first entry
   */
  public static LogSegment read(Path file, long first, Visitor visitor) throws IOException {
    // At most a segment and an entry, some 20 MB.
    var bytes = ByteBuffer.wrap(Files.readAllBytes(file));
    return read(
        bytes, first, Long.MAX_VALUE, found -> visitor.entry(found.at, found.stream(bytes)));
  }

  /** Reads the entries up to an index, and reports all later ones as damage. */
  static LogSegment readUpTo(Path file, long first, long lastIndex) throws IOException {
    return read(ByteBuffer.wrap(Files.readAllBytes(file)), first, lastIndex, _ -> {});
  }

  /** Visits the intact entries of a segment, and skips damaged and unreadable bytes. */
  public static void forEachIntact(SegmentFile segment, Visitor visitor) throws IOException {
    if (BadInodes.isBad(segment.path())) {
      return;
    }
    var file = new DamagedFile(segment.path());
    var bytes = ByteBuffer.wrap(file.read(0, Math.toIntExact(file.size())));
    long next = segment.first();
    int lastEnd = HEADER.length;
    for (int at = lastEnd; at < bytes.limit(); at = Math.max(at + 1, lastEnd)) {
      if (varint(bytes.position(at)) <= 0 || !bytes.hasRemaining() || bytes.get() != TERM_TAG) {
        continue;
      }
      var found = entry(bytes.position(at));
      // A reused file ends with older entries, and few bytes cannot have held many entries.
      long skipped = found.isPresent() ? found.get().at.index() - next : -1;
      if (skipped >= 0 && skipped <= at - lastEnd) {
        next += skipped + 1;
        lastEnd = bytes.position();
        visitor.entry(found.get().at, found.get().stream(bytes));
      }
    }
  }

  /** Replaces entries by others of the same length, atomically; all other bytes stay. */
  public static void rewrite(SegmentFile file, UnaryOperator<LogEntryProto> change)
      throws IOException {
    var bytes = ByteBuffer.wrap(Files.readAllBytes(file.path()));
    var changed = bytes.array().clone();
    read(
        bytes,
        file.first(),
        Long.MAX_VALUE,
        found -> {
          var entry = LogEntryProto.parseFrom(found.stream(bytes));
          var other = change.apply(entry);
          if (!other.equals(entry)) {
            found.overwrite(changed, other.toByteArray());
          }
        });
    if (!Arrays.equals(changed, bytes.array())) {
      DurableFile.replace(file.path(), changed);
    }
  }

  private static LogSegment read(ByteBuffer bytes, long first, long lastIndex, Finder finder)
      throws IOException {
    var header = new byte[Math.min(HEADER.length, bytes.remaining())];
    bytes.get(header);
    if (!Arrays.equals(header, HEADER)) {
      return new LogSegment(0, LogPosition.NONE, 0, false);
    }
    var last = LogPosition.NONE;
    var entries = 0L;
    while (bytes.hasRemaining() && bytes.get(bytes.position()) != 0) {
      var start = bytes.position();
      var found = entry(bytes);
      if (found.isEmpty()
          || first + entries > lastIndex
          || found.get().at.index() != first + entries
          || found.get().at.term() < last.term()) {
        return new LogSegment(entries, last, start, false);
      }
      last = found.get().at;
      entries++;
      finder.found(found.get());
    }
    var end = onlyZeros(bytes) ? -1 : bytes.position();
    return new LogSegment(entries, last, end, end >= 0);
  }

  /** Reads the entry at the buffer's position, and moves past it. */
  private static Optional<Found> entry(ByteBuffer bytes) throws IOException {
    var start = bytes.position();
    var length = varint(bytes);
    if (length < 0 || length > bytes.remaining() - CHECKSUM_BYTES) {
      return Optional.empty();
    }
    var body = bytes.position();
    var crc = new CRC32C();
    crc.update(bytes.array(), start, body - start + length);
    bytes.position(body + length);
    return bytes.getInt() == (int) crc.getValue()
        ? Optional.of(Found.of(bytes, body, length))
        : Optional.empty();
  }

  private static int varint(ByteBuffer bytes) {
    var value = 0L;
    for (int count = 0; count < VARINT_BYTES_MAX && bytes.hasRemaining(); count++) {
      var next = bytes.get();
      value |= (long) (next & 0x7f) << (7 * count);
      if (next >= 0) {
        return value > Integer.MAX_VALUE ? -1 : (int) value;
      }
    }
    return -1;
  }

  private static LogPosition position(CodedInputStream entry) throws IOException {
    var term = 0L;
    var index = 0L;
    for (int tag = entry.readTag(); tag != 0; tag = entry.readTag()) {
      switch (WireFormat.getTagFieldNumber(tag)) {
        case 1 -> term = entry.readUInt64();
        case 2 -> index = entry.readUInt64();
        default -> entry.skipField(tag);
      }
    }
    return new LogPosition(term, index);
  }

  private static boolean onlyZeros(ByteBuffer bytes) {
    var from = bytes.position();
    for (int at = from; at < bytes.limit(); at++) {
      if (bytes.get(at) != 0) {
        return false;
      }
    }
    return true;
  }
}
