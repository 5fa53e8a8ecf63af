package coffer.node.storage.journal;

import coffer.node.runtime.DiskErrors;
import coffer.stage.Reason;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A file of a {@link Journal}: a sequence of records, each
 *
 * <pre>
 * CRC32C of all that follows (u32) | kind (u8: 1 record, 2 end) | length of the head (u8) |
 * zero (u16) | number of the file (u64) | length of the body (u32) | head | body
 * </pre>
 *
 * A record of kind 2 has neither head nor body, and marks that the journal continues in the next
 * file. The number distinguishes the file's records from older ones that remain after them when a
 * file is reused.
 */
final class JournalFile implements AutoCloseable {
  static final int PREFIX_BYTES = 20;
  static final int HEAD_BYTES_MAX = 255;

  private static final Logger LOG = LoggerFactory.getLogger(JournalFile.class);
  private static final int SEARCH_BYTES = 64 << 10;
  private static final int SECTOR_BYTES = 4096;
  private static final String SUFFIX = ".journal";
  private static final String SPARE = "spare";
  private static final byte RECORD = 1;
  private static final byte END = 2;

  /** A visitor of a file's records, in order. */
  interface Visitor {
    void record(Place place, ByteBuffer head) throws IOException;
  }

  private final long number;
  private final Path path;
  private final FileChannel channel;
  private volatile int end;
  private volatile int flushedEnd;
  private volatile boolean hadReadError;

  private JournalFile(long number, Path path, FileChannel channel) {
    this.number = number;
    this.path = path;
    this.channel = channel;
  }

  /**
   * Creates a file, reusing one that was {@link #retire}d if there is one: overwriting allocated
   * blocks leaves the file's metadata unchanged, which halves the time of a sync.
   */
  static JournalFile create(Path folder, long number) throws IOException {
    var spare = folder.resolve(SPARE);
    if (Files.exists(spare)) {
      Files.move(spare, folder.resolve(name(number)), StandardCopyOption.ATOMIC_MOVE);
    }
    return open(
        folder,
        number,
        StandardOpenOption.CREATE,
        StandardOpenOption.READ,
        StandardOpenOption.WRITE);
  }

  /** Deletes the file that {@link #retire} has kept, if there is one. */
  static void removeSpare(Path folder) throws IOException {
    Files.deleteIfExists(folder.resolve(SPARE));
  }

  /** Opens an existing file for its replay. */
  static JournalFile reopen(Path folder, long number, boolean writable) throws IOException {
    return writable
        ? open(folder, number, StandardOpenOption.READ, StandardOpenOption.WRITE)
        : open(folder, number, StandardOpenOption.READ);
  }

  private static JournalFile open(Path folder, long number, StandardOpenOption... how)
      throws IOException {
    var path = folder.resolve(name(number));
    return new JournalFile(number, path, FileChannel.open(path, how));
  }

  private static String name(long number) {
    return "%016d%s".formatted(number, SUFFIX);
  }

  /** The number in a file's name, or -1 for any other file. */
  static long numberOf(Path path) {
    var name = path.getFileName().toString();
    return name.matches("[0-9]{16}\\" + SUFFIX) ? Long.parseLong(name, 0, 16, 10) : -1;
  }

  long number() {
    return number;
  }

  Path path() {
    return path;
  }

  /** Whether the disk has failed a read. The bytes there may still be intact. */
  boolean hadReadError() {
    return hadReadError;
  }

  /** The end of the last record. */
  int end() {
    return end;
  }

  /**
   * Appends a record; after a failure, the next one overwrites it.
   *
   * @param buffer large enough for the record
   */
  Place append(ByteBuffer buffer, byte[] head, byte[] body, int length) throws IOException {
    write(buffer, RECORD, head, body, length);
    var place = new Place(number, end, head.length, length);
    end = place.end();
    return place;
  }

  /** Appends the end mark. */
  void appendEnd(ByteBuffer buffer) throws IOException {
    write(buffer, END, new byte[0], new byte[0], 0);
    end = Math.addExact(end, PREFIX_BYTES);
  }

  /**
   * Appends the end mark to a file that is open for reading. Without it, the file looks truncated
   * once a later one has a record. A recovery must not depend on this write, so it never fails.
   */
  void appendEndIfPossible(ByteBuffer buffer) {
    try (var writable = reopen(path.resolveSibling(""), number, true)) {
      writable.end = end;
      writable.appendEnd(buffer);
    } catch (IOException failed) {
      LOG.debug("cannot mark the end of {}: {}", path, Reason.of(failed));
    }
  }

  private void write(ByteBuffer buffer, byte kind, byte[] head, byte[] body, int length)
      throws IOException {
    buffer.clear();
    buffer.putInt(0).put(kind).put((byte) head.length).putShort((short) 0);
    buffer.putLong(number).putInt(length).put(head).put(body, 0, length).flip();
    var crc = new CRC32C();
    crc.update(buffer.position(Integer.BYTES));
    buffer.putInt(0, (int) crc.getValue()).rewind();
    while (buffer.hasRemaining()) {
      channel.write(buffer, (long) end + buffer.position());
    }
  }

  /** Syncs the file: appended records survive a power cut. */
  void flush() throws IOException {
    int written = end;
    force();
    flushedEnd = written;
  }

  private void force() throws IOException {
    channel.force(false);
  }

  /** The end of the last record that was written before a successful {@link #flush}. */
  int flushedEnd() {
    return flushedEnd;
  }

  /**
   * Whether the bytes at which {@link #visit} has stopped begin with their own checksum and this
   * file's number. It reads them again, without the code and the limits of the visit. False if the
   * disk has failed any read, because a second attempt may succeed where the first did not.
   */
  boolean continuesAtEnd() throws IOException {
    long rest = channel.size() - end - PREFIX_BYTES;
    if (rest < 0 || hadReadError) {
      return false;
    }
    var prefix = ByteBuffer.allocate(PREFIX_BYTES);
    fillReadable(prefix, end);
    long length = Byte.toUnsignedLong(prefix.get(5)) + Integer.toUnsignedLong(prefix.getInt(16));
    if (prefix.getLong(8) != number || length > rest) {
      return false;
    }
    var crc = new CRC32C();
    crc.update(prefix.position(Integer.BYTES));
    for (long at = 0; at < length; at += SEARCH_BYTES) {
      var part = ByteBuffer.allocate((int) Math.min(SEARCH_BYTES, length - at));
      fillReadable(part, (long) end + PREFIX_BYTES + at);
      crc.update(part.flip());
    }
    return prefix.getInt(0) == (int) crc.getValue();
  }

  /** Reads a record's body without verifying it; null when the file is closed. */
  byte @Nullable [] body(Place place, byte[] into) throws IOException {
    return fill(ByteBuffer.wrap(into), place.bodyOffset()) ? into : null;
  }

  /**
   * As {@link #body}, after verifying the checksum.
   *
   * @param into receives the whole record, and is returned positioned at the body
   * @throws DamagedJournalException when the record has changed
   */
  @Nullable ByteBuffer checkedBody(Place place, ByteBuffer into) throws IOException {
    var record = into.clear().limit(place.recordBytes());
    if (!fill(record, place.offset())) {
      return null;
    }
    if (!isValid(record.flip())) {
      throw new DamagedJournalException("a record of " + path.getFileName() + " is damaged");
    }
    return record.position(record.limit() - place.bodyBytes());
  }

  private boolean fill(ByteBuffer buffer, long offset) throws IOException {
    try {
      while (buffer.hasRemaining()) {
        if (channel.read(buffer, offset + buffer.position()) < 0) {
          throw new DamagedJournalException(path.getFileName() + " is truncated");
        }
      }
      return true;
    } catch (ClosedChannelException removed) {
      return false;
    } catch (IOException failed) {
      if (!DiskErrors.isIoError(failed)) {
        throw failed;
      }
      hadReadError = true;
      throw new DamagedJournalException(
          path.getFileName() + " is unreadable: " + Reason.of(failed));
    }
  }

  /** Fills a new buffer, and leaves zeros for unreadable sectors. */
  private void fillReadable(ByteBuffer buffer, long offset) throws IOException {
    while (buffer.hasRemaining()) {
      try {
        if (!fill(buffer, offset)) {
          throw new ClosedChannelException();
        }
      } catch (DamagedJournalException unreadable) {
        int restOfSector = SECTOR_BYTES - (int) ((offset + buffer.position()) % SECTOR_BYTES);
        buffer.position(Math.min(buffer.limit(), buffer.position() + restOfSector));
      }
    }
  }

  private boolean isValid(ByteBuffer record) {
    var crc = new CRC32C();
    crc.update(record.slice(Integer.BYTES, record.limit() - Integer.BYTES));
    return record.getInt(0) == (int) crc.getValue() && hasOwnNumber(record, 0);
  }

  private boolean hasOwnNumber(ByteBuffer bytes, int recordOffset) {
    return bytes.getLong(recordOffset + 8) == number;
  }

  /**
   * Reads all records, up to the end mark or the first incomplete one. Damaged records among the
   * acknowledged ones are left out, so that a bad sector costs their blobs and not the whole store.
   *
   * @param bodyBytesMax a longer body means that there is no valid record
   * @param acknowledged no write before this offset can have been torn by a crash
   * @return whether the end mark was found
   */
  boolean visit(int bodyBytesMax, int acknowledged, Visitor visitor) throws IOException {
    end = 0;
    while (true) {
      var place = placeAt(end, bodyBytesMax);
      var record = place == null ? null : validRecord(place);
      if (place != null && record != null) {
        end = place.end();
        if (record.get(4) == END) {
          return true;
        }
        visitor.record(place, record.slice(PREFIX_BYTES, place.headBytes()));
      } else if (!skipDamage(place, bodyBytesMax, acknowledged)) {
        return false;
      }
    }
  }

  /** Moves the end past an invalid record, unless the file seems to end with it. */
  private boolean skipDamage(@Nullable Place claimed, int bodyBytesMax, int acknowledged)
      throws IOException {
    int next = nextRecord(bodyBytesMax, acknowledged);
    if (next < 0 && claimed != null && claimed.end() == acknowledged) {
      next = acknowledged;
    }
    if (next < 0) {
      return false;
    }
    LOG.error("{} is damaged from byte {} to {}; its chunks there are lost", path, end, next);
    end = next;
    return true;
  }

  /** The offset of the first valid record after the end, up to {@code last}; -1 for none. */
  private int nextRecord(int bodyBytesMax, int last) throws IOException {
    int limit = (int) Math.min(last, channel.size() - PREFIX_BYTES);
    for (int from = end + 1; from <= limit; from += SEARCH_BYTES) {
      int offsets = Math.min(SEARCH_BYTES, limit - from + 1);
      var window = ByteBuffer.allocate(offsets - 1 + PREFIX_BYTES);
      fillReadable(window, from);
      for (int at = 0; at < offsets; at++) {
        var place = hasOwnNumber(window, at) ? placeAt(from + at, bodyBytesMax) : null;
        if (place != null && validRecord(place) != null) {
          return from + at;
        }
      }
    }
    return -1;
  }

  /** What the prefix at an offset claims; null if that cannot be a record of this file. */
  private @Nullable Place placeAt(int offset, int bodyBytesMax) throws IOException {
    long size = channel.size();
    if (offset + PREFIX_BYTES > size) {
      return null;
    }
    var prefix = ByteBuffer.allocate(PREFIX_BYTES);
    fillReadable(prefix, offset);
    int bodyBytes = prefix.getInt(16);
    if (!hasOwnNumber(prefix, 0) || bodyBytes < 0 || bodyBytes > bodyBytesMax) {
      return null;
    }
    var place = new Place(number, offset, Byte.toUnsignedInt(prefix.get(5)), bodyBytes);
    return place.end() <= size ? place : null;
  }

  private @Nullable ByteBuffer validRecord(Place place) throws IOException {
    var record = ByteBuffer.allocate(place.recordBytes());
    fillReadable(record, place.offset());
    return isValid(record.flip()) ? record : null;
  }

  /** Closes the file, and keeps it to be overwritten by a later one. */
  void retire() throws IOException {
    close();
    if (!Files.notExists(path)) {
      Files.move(path, path.resolveSibling(SPARE), StandardCopyOption.ATOMIC_MOVE);
    }
  }

  /** Closes and deletes the file. */
  void remove() throws IOException {
    close();
    Files.deleteIfExists(path);
  }

  @Override
  public void close() throws IOException {
    channel.close();
  }
}
