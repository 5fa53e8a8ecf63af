package coffer.node.index.log.file;

import coffer.durable.DurableFile;
import coffer.node.index.log.ReplicatedLog;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.ArrayDeque;
import java.util.List;
import java.util.zip.CRC32C;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.thirdparty.com.google.protobuf.CodedOutputStream;

/**
 * The writer of a log's {@link SegmentFile}s in the format of Ratis ({@link LogSegment}), with a
 * sync for each entry.
 *
 * <p>Overwriting allocated blocks leaves the file's metadata unchanged, which halves the time of a
 * sync: so files grow by {@value #GROWTH_BYTES} bytes of zeros at a time, and purged files are
 * reused. A zero after the last entry separates it from older content.
 */
public final class SegmentWriter implements AutoCloseable {
  private static final int SEGMENT_BYTES = 16 << 20;
  private static final int GROWTH_BYTES = 1 << 20;

  /**
   * Linux caches a file in units as large as the writes that made them, and each later entry makes
   * a whole unit dirty.
   */
  private static final int ZEROS_BYTES = 16 << 10;

  /** Limit of files kept for reuse: as many as a log has between two snapshots. */
  private static final int SPARES_MAX = 8;

  private static final String SPARE = "spare-";

  /** Limit of an entry's length, checksum and protobuf fields besides its payload. */
  private static final int OVERHEAD_BYTES_MAX = 256;

  private final Path folder;
  private final ByteBuffer buffer =
      ByteBuffer.allocateDirect(ReplicatedLog.ENTRY_BYTES_MAX + OVERHEAD_BYTES_MAX);
  private final ArrayDeque<SegmentFile> full = new ArrayDeque<>();
  private final ArrayDeque<Path> spares = new ArrayDeque<>();
  private long next;
  private int spareNumber;
  private SegmentFile segment;
  private FileChannel file;
  private int end;
  private long length;

  /**
   * Continues the log of a folder in a new file.
   *
   * @param next index of the next entry
   */
  public SegmentWriter(Path folder, long next) throws IOException {
    this.folder = folder;
    this.next = next;
    closeAll(SegmentFile.in(folder));
    segment = SegmentFile.inProgress(folder, next);
    file = begin();
  }

  /** Closes existing segments: each ends where the next one begins. */
  private void closeAll(List<SegmentFile> found) throws IOException {
    for (int at = 0; at < found.size(); at++) {
      var each = found.get(at);
      var last = (at + 1 < found.size() ? found.get(at + 1).first() : next) - 1;
      if (last < each.first()) {
        Files.delete(each.path());
      } else {
        full.add(each.open() ? each.closed(last) : each);
      }
    }
  }

  /** Deletes the files for reuse that a killed process left. */
  public static void deleteSpares(Path folder) throws IOException {
    if (Files.isDirectory(folder)) {
      try (var left = Files.newDirectoryStream(folder, SPARE + "*")) {
        for (var spare : left) {
          Files.delete(spare);
        }
      }
    }
  }

  /** The index of the next entry. */
  public synchronized long next() {
    return next;
  }

  /** Appends an entry with the index {@link #next}; returns when it is durable. */
  public synchronized void append(LogEntryProto entry) throws IOException {
    encode(entry);
    if (end + buffer.limit() > SEGMENT_BYTES) {
      turnOver();
    }
    while (length < end + buffer.limit()) {
      grow();
    }
    write(buffer, end);
    file.force(false);
    // The next entry overwrites the zero.
    end += buffer.limit() - 1;
    next++;
  }

  private void encode(LogEntryProto entry) throws IOException {
    buffer.clear();
    var out = CodedOutputStream.newInstance(buffer);
    out.writeUInt32NoTag(entry.getSerializedSize());
    entry.writeTo(out);
    out.flush();
    var crc = new CRC32C();
    crc.update(buffer.duplicate().flip());
    buffer.putInt((int) crc.getValue()).put((byte) 0).flip();
  }

  private void turnOver() throws IOException {
    file.truncate(end);
    file.close();
    full.add(segment.closed(next - 1));
    segment = SegmentFile.inProgress(folder, next);
    file = begin();
  }

  private FileChannel begin() throws IOException {
    var spare = spares.poll();
    if (spare != null) {
      Files.move(spare, segment.path(), StandardCopyOption.ATOMIC_MOVE);
    }
    var begun =
        FileChannel.open(segment.path(), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
    // Sync the folder before the first entry is acknowledged, since that would otherwise be in a
    // file without a name.
    DurableFile.forceFolder(folder);
    end = begun.write(ByteBuffer.wrap(LogSegment.HEADER), 0);
    length = begun.size();
    return begun;
  }

  private void grow() throws IOException {
    var zeros = ByteBuffer.allocate(ZEROS_BYTES);
    for (int at = 0; at < GROWTH_BYTES; at += ZEROS_BYTES) {
      write(zeros.clear(), length + at);
    }
    length += GROWTH_BYTES;
  }

  private void write(ByteBuffer bytes, long at) throws IOException {
    while (bytes.hasRemaining()) {
      file.write(bytes, at + bytes.position());
    }
  }

  /** Purges the files whose entries are all at or before {@code durable}. */
  public synchronized void drop(long durable) throws IOException {
    while (!full.isEmpty() && full.getFirst().last() <= durable) {
      var dropped = full.removeFirst().path();
      if (spares.size() < SPARES_MAX) {
        var spare = folder.resolve(SPARE + spareNumber++);
        Files.move(dropped, spare, StandardCopyOption.ATOMIC_MOVE);
        spares.add(spare);
      } else {
        Files.delete(dropped);
      }
    }
  }

  /** Lets the next entry begin a new file; returns the index of the last entry. */
  public synchronized long closeSegment() throws IOException {
    if (next > segment.first()) {
      dropSpares();
      turnOver();
      file.force(false);
    }
    return next - 1;
  }

  /**
   * As {@link #drop}, and leaves nothing of purged files: neither spares nor the tail of a reused
   * one.
   */
  public synchronized void erase(long durable) throws IOException {
    drop(durable);
    dropSpares();
    file.truncate(end);
    length = end;
    file.force(true);
    DurableFile.forceFolder(folder);
  }

  private void dropSpares() throws IOException {
    spares.clear();
    deleteSpares(folder);
  }

  @Override
  public synchronized void close() throws IOException {
    try (var last = file) {
      last.truncate(end);
      last.force(true);
    }
    deleteSpares(folder);
  }
}
