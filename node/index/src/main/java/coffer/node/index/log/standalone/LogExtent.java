package coffer.node.index.log.standalone;

import coffer.node.index.log.file.LogSegment;
import coffer.node.index.log.file.SegmentFile;
import coffer.node.runtime.Folders;
import coffer.node.runtime.mark.TwoSlotFile;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.thirdparty.com.google.protobuf.CodedOutputStream;

/**
 * How far the closed log of one group reaches.
 *
 * @param last index of its last complete entry
 * @param mark index in its watermark
 */
public record LogExtent(long last, long mark) {
  private static final String MARK = ".mark";
  private static final int HEADER_BYTES = 8;

  /** The extents of the logs in a folder, by the UUID of their group. Changes nothing. */
  public static Map<String, LogExtent> in(Path raft) throws IOException {
    var extents = new TreeMap<String, LogExtent>();
    for (var file : Folders.list(raft)) {
      var name = file.getFileName().toString();
      if (name.endsWith(MARK)) {
        var group = name.substring(0, name.length() - MARK.length());
        try (var mark = TwoSlotFile.open(file, 2)) {
          extents.put(group, new LogExtent(lastIn(segments(raft, group)), mark.number(1)));
        }
      }
    }
    return extents;
  }

  /** The sum of the watermarks in a folder. Reads no log, and changes nothing. */
  public static long marks(Path raft) throws IOException {
    long sum = 0;
    for (var file : Folders.list(raft)) {
      if (file.toString().endsWith(MARK)) {
        try (var mark = TwoSlotFile.open(file, 2)) {
          sum += Math.max(0, mark.number(1));
        }
      }
    }
    return sum;
  }

  private static Path segments(Path raft, String group) {
    return raft.resolve(group).resolve("current");
  }

  static long lastIn(Path segments) throws IOException {
    var found = SegmentFile.named(segments);
    if (found.isEmpty()) {
      throw new IOException(segments + " has no log");
    }
    var segment = found.getLast();
    return segment.first() + LogSegment.read(segment.path(), segment.first()).entries() - 1;
  }

  /**
   * Whether this log lacks an entry that was acknowledged, by the evidence of another copy. Only
   * the last entry of a log can be unacknowledged.
   */
  public boolean isBehind(LogExtent other) {
    return last < Math.max(other.mark, other.last - 1);
  }

  /**
   * Removes the unacknowledged entry that a crash has left in a mirror but not in the log that goes
   * on, which will have another at that index.
   *
   * @param kept the extents of the logs that go on
   */
  public static void cut(Path raft, Map<String, LogExtent> kept) throws IOException {
    for (var own : in(raft).entrySet()) {
      var other = kept.get(own.getKey());
      if (other == null || other.isBehind(own.getValue())) {
        throw new IOException("the log in " + raft + " has acknowledged entries of its own");
      }
      if (own.getValue().last > other.last) {
        cutAfter(SegmentFile.named(segments(raft, own.getKey())).getLast(), other.last);
      }
    }
  }

  private static void cutAfter(SegmentFile segment, long last) throws IOException {
    if (segment.first() > last + 1) {
      // A full segment ends with the entry, and the next one was begun.
      throw new IOException(segment.path() + " begins behind the log that goes on");
    }
    if (!segment.open() || Files.size(segment.path()) < HEADER_BYTES) {
      throw new IOException(segment.path() + " takes no more entries");
    }
    var end = new AtomicLong(HEADER_BYTES);
    LogSegment.read(
        segment.path(),
        segment.first(),
        (at, bytes) -> {
          if (at.index() <= last) {
            int size = LogEntryProto.parseFrom(bytes).getSerializedSize();
            end.addAndGet(
                (long) CodedOutputStream.computeUInt32SizeNoTag(size) + size + Integer.BYTES);
          }
        });
    try (var file = FileChannel.open(segment.path(), StandardOpenOption.WRITE)) {
      file.truncate(end.get());
      file.force(true);
    }
  }
}
