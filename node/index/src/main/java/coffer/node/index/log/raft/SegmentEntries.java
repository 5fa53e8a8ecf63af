package coffer.node.index.log.raft;

import coffer.node.index.log.LoggedEntries;
import coffer.node.index.log.file.LogSegment;
import coffer.node.index.log.file.SegmentFile;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;

/** The entries in a folder of segments. The log may be in use meanwhile. */
public record SegmentEntries(Path folder) implements LoggedEntries {
  /** The log renames a segment when it is full, which can make one attempt miss it. */
  private static final int ATTEMPTS = 2;

  @Override
  public void forEach(long after, long last, LoggedEntries.Visitor visitor) throws IOException {
    var next = new AtomicLong(after + 1);
    for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
      for (var segment : SegmentFile.named(folder)) {
        if (next.get() <= last && (segment.open() || segment.last() >= next.get())) {
          read(
              segment,
              (at, entry) -> {
                if (at.index() <= last && next.compareAndSet(at.index(), at.index() + 1)) {
                  visitor.entry(at, entry);
                }
              });
        }
      }
    }
    if (next.get() <= last) {
      throw new IOException("entry " + next + " in " + folder + " is damaged or missing");
    }
  }

  /** Visits all entries that can be read, including those behind damage. Blocks. */
  public void forEachIntact(LoggedEntries.Visitor visitor) throws IOException {
    for (var segment : SegmentFile.named(folder)) {
      read(segment, visitor);
    }
  }

  /** The index of the last entry that the log no longer keeps, or 0. */
  public long purged() throws IOException {
    return Math.max(0, first() - 1);
  }

  /** The index of the first entry that the log keeps, or 0. */
  public long first() throws IOException {
    var segments = SegmentFile.named(folder);
    return segments.isEmpty() ? 0 : segments.getFirst().first();
  }

  private static void read(SegmentFile segment, LoggedEntries.Visitor visitor) throws IOException {
    try {
      LogSegment.forEachIntact(
          segment, (at, bytes) -> visitor.entry(at, payload(LogEntryProto.parseFrom(bytes))));
    } catch (NoSuchFileException renamed) {
      // Callers notice missing entries by the indexes of the others.
    }
  }

  private static byte[] payload(LogEntryProto logged) {
    if (!logged.hasStateMachineLogEntry()) {
      return new byte[0];
    }
    var entry = RatisEntry.parse(logged.getStateMachineLogEntry().getLogData());
    return entry.term() == logged.getTerm() ? entry.payload() : new byte[0];
  }
}
