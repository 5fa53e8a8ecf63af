package coffer.node.index.log.raft;

import coffer.durable.DurableFile;
import coffer.node.index.log.CatchUp;
import coffer.node.index.log.LogPosition;
import coffer.node.index.log.file.SegmentFile;
import coffer.node.index.log.file.SegmentReader;
import coffer.node.runtime.Folders;
import coffer.stage.Reason;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The part of a group's log that this replica keeps for others that catch up from it. Ratis holds a
 * record of each entry of its log in the heap, and reads them all at start. So it purges as ever,
 * and the segments live on as hard links in {@code <group's UUID>/kept}, where they cost only disk.
 *
 * <p>A file {@code <node id>.hold} there has the decimal index of the entry after which that node
 * needs the log. Safe for use by several threads; all methods block.
 */
public final class KeptLog {
  private static final Logger LOG = LoggerFactory.getLogger(KeptLog.class);
  private static final String HOLD = ".hold";

  /** The log may take one of this many parts of the room that the disk has without it. */
  private static final int ROOM_PARTS = 4;

  private final String group;
  private final Path current;
  private final Path kept;
  private final long budgetBytes;

  private record Hold(String node, long after) {}

  /**
   * @param directory has the logs of all groups
   * @param budgetBytes limit of the kept segments
   */
  public KeptLog(Path directory, String group, long budgetBytes) {
    this.group = group;
    this.budgetBytes = budgetBytes;
    var folder = new RaftFolder(directory);
    current = folder.log(RaftFolder.groupId(group));
    kept = folder.kept(RaftFolder.groupId(group));
  }

  /** Keeps the entries after one for a node, durably, in place of what was kept for it. */
  public synchronized void hold(String node, long after) throws IOException {
    DurableFile.createFolders(kept);
    DurableFile.replace(holdFile(node), Long.toString(after).getBytes(StandardCharsets.US_ASCII));
    trim();
  }

  /** As {@link #hold}, if the entry after that one is still here; else false. */
  public synchronized boolean holdIfPresent(String node, long after) throws IOException {
    var segments = segments();
    if (!segments.isEmpty() && segments.getFirst().first() > after + 1) {
      return false;
    }
    hold(node, after);
    return true;
  }

  /** Whether the log is kept for the node from this entry on. */
  public synchronized boolean holds(String node, long after) throws IOException {
    return holds().stream().anyMatch(hold -> hold.node.equals(node) && hold.after <= after);
  }

  /** The nodes for which the log is kept. */
  public synchronized List<String> holders() throws IOException {
    return holds().stream().map(Hold::node).toList();
  }

  /** Keeps nothing for the node any more. */
  public synchronized void release(String node) throws IOException {
    Files.deleteIfExists(holdFile(node));
    trim();
  }

  /** Saves the segments that are needed from a purge up to {@code index}. Never fails. */
  public synchronized void beforePurge(long index) {
    try {
      var holds = holds();
      if (holds.isEmpty()) {
        return;
      }
      for (var segment : SegmentFile.named(current)) {
        var name = kept.resolve(segment.path().getFileName());
        boolean purged = !segment.open() && segment.last() <= index;
        if (purged && segment.last() > holds.getFirst().after && Files.notExists(name)) {
          Folders.link(name, segment.path());
        }
      }
      DurableFile.forceFolder(kept);
      trim();
    } catch (IOException failed) {
      LOG.warn("cannot keep the log of {} for other replicas: {}", group, Reason.of(failed));
    }
  }

  /** Deletes what nobody needs, and gives up the nodes furthest behind until the rest fits. */
  public synchronized void trim() throws IOException {
    for (var hold : holds()) {
      long bytes = deleteUpTo(hold.after);
      long room = (Files.getFileStore(kept).getUsableSpace() + bytes) / ROOM_PARTS;
      if (bytes <= Math.min(budgetBytes, room)) {
        return;
      }
      LOG.warn(
          "the log of {} is no longer kept for node {}: its {} bytes are more than {}. That node"
              + " will fetch the index files that have changed meanwhile",
          group,
          hold.node,
          bytes,
          bytes > budgetBytes ? "kept-log-size allows" : "a quarter of the free space");
      Files.delete(holdFile(hold.node));
    }
    deleteUpTo(Long.MAX_VALUE);
  }

  /** Returns the bytes that are left. */
  private long deleteUpTo(long index) throws IOException {
    long left = 0;
    for (var segment : SegmentFile.in(kept)) {
      if (segment.last() <= index) {
        Files.delete(segment.path());
      } else {
        left += Files.size(segment.path());
      }
    }
    return left;
  }

  /** The holds, the one furthest behind first. */
  private List<Hold> holds() throws IOException {
    var holds = new ArrayList<Hold>();
    for (var file : Folders.list(kept)) {
      var name = file.getFileName().toString();
      if (name.endsWith(HOLD)) {
        try {
          long after = Long.parseLong(Files.readString(file, StandardCharsets.ISO_8859_1));
          holds.add(new Hold(name.substring(0, name.length() - HOLD.length()), after));
        } catch (NumberFormatException damaged) {
          Files.delete(file);
        }
      }
    }
    holds.sort(Comparator.comparingLong(Hold::after));
    return holds;
  }

  private Path holdFile(String node) {
    return kept.resolve(node + HOLD);
  }

  /** Those of Ratis are listed first, since a segment is kept before it is purged. */
  private List<SegmentFile> segments() throws IOException {
    var byFirst = new TreeMap<Long, SegmentFile>();
    for (var folder : List.of(current, kept)) {
      SegmentFile.in(folder).forEach(segment -> byFirst.put(segment.first(), segment));
    }
    return List.copyOf(byFirst.values());
  }

  /**
   * Reads the entries that change the state machine, from the kept log and that of Ratis.
   *
   * @param last must be committed; with the term 0 if Ratis has purged it
   * @return false when it stopped before that, at an entry that is missing or damaged
   */
  public boolean read(long after, LogPosition last, CatchUp.Entries into) throws IOException {
    long upTo = last.index();
    // A follower learns of a commit while its files may still have the entries of a deposed leader,
    // whose truncation is queued. Files that have the last entry agree on all before it.
    if (upTo > after && last.term() != 0 && !isInFiles(last)) {
      return false;
    }
    long done = after;
    while (done < upTo) {
      var segment = open(done + 1);
      if (segment.isEmpty()) {
        return false;
      }
      try (var entries = segment.get()) {
        long before = done;
        done = read(entries, done, upTo, into);
        if (done == before) {
          return false;
        }
      }
    }
    return true;
  }

  private boolean isInFiles(LogPosition at) throws IOException {
    var segment = open(at.index());
    if (segment.isEmpty()) {
      return false;
    }
    try (var entries = segment.get()) {
      var entry = entries.next();
      while (entry.isPresent() && entry.get().getIndex() < at.index()) {
        entry = entries.next();
      }
      return entry.isPresent() && entry.get().getTerm() == at.term();
    }
  }

  private Optional<SegmentReader> open(long index) throws IOException {
    try {
      return openNow(index);
    } catch (NoSuchFileException renamedOrPurged) {
      return openNow(index);
    }
  }

  private Optional<SegmentReader> openNow(long index) throws IOException {
    for (var segment : segments().reversed()) {
      if (segment.first() <= index) {
        return Optional.of(new SegmentReader(segment.path()));
      }
    }
    return Optional.empty();
  }

  /** Returns the index of the last entry that was read. */
  private static long read(SegmentReader segment, long after, long upTo, CatchUp.Entries into)
      throws IOException {
    long done = after;
    while (done < upTo) {
      var next = segment.next();
      if (next.isEmpty() || next.get().getIndex() > done + 1) {
        break;
      }
      if (next.get().getIndex() > done) {
        pass(next.get(), into);
        done++;
      }
    }
    return done;
  }

  private static void pass(LogEntryProto logged, CatchUp.Entries into) throws IOException {
    if (logged.hasStateMachineLogEntry()) {
      var entry = RatisEntry.parse(logged.getStateMachineLogEntry().getLogData());
      if (entry.term() == logged.getTerm()) {
        into.accept(new LogPosition(logged.getTerm(), logged.getIndex()), entry.payload());
      }
    }
  }
}
