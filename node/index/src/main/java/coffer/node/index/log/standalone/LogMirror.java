package coffer.node.index.log.standalone;

import coffer.node.index.log.LogPosition;
import coffer.node.index.log.file.LogFiles;
import coffer.node.index.log.file.LogSegment;
import coffer.node.index.log.file.LogWatermark;
import coffer.node.index.log.file.SegmentFile;
import coffer.node.index.log.file.SegmentWriter;
import coffer.node.index.log.raft.RaftFolder;
import coffer.node.runtime.mark.TwoSlotFile;
import coffer.stage.Reason;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.protocol.RaftGroupId;
import org.jspecify.annotations.Nullable;

/**
 * The copy of a {@link StandaloneLog} on another drive, in the same files. A thread of its own
 * appends and syncs each entry while the log does, so that a drive that hangs delays one entry for
 * a limited time. After a failure it takes no more entries.
 */
public final class LogMirror {
  /** The watermark follows by this much, which saves waking the thread twice for each entry. */
  private static final long MARK_DELAY_MS = 20;

  private static final int SEGMENTS_MAX = 8;

  /** Whoever knows which mirrors are current. */
  @FunctionalInterface
  public interface Listener {
    /**
     * Called when the mirror lacks an entry, which is acknowledged once this returns. Blocks.
     *
     * @throws IOException if the mirror may still pass for current
     */
    void lost(String reason) throws IOException;
  }

  private interface Step {
    void run() throws IOException;
  }

  private final StandaloneLog log;
  private final RaftFolder folder;
  private final RaftGroupId id;
  private final Duration patience;
  private final Listener listener;
  private final ScheduledThreadPoolExecutor thread =
      new ScheduledThreadPoolExecutor(
          1, Thread.ofPlatform().name("coffer-mirror-log").daemon().factory());
  private final AtomicBoolean markDue = new AtomicBoolean();
  private volatile LogPosition acknowledged = LogPosition.NONE;
  private volatile @Nullable Exception failure;

  // Used by the thread alone.
  private @Nullable SegmentWriter writer;
  private @Nullable LogWatermark mark;

  /**
   * @param raft the mirror's folder of logs, with the group's folders and vote
   * @param patience how long an entry waits for this mirror
   */
  public LogMirror(StandaloneLog log, Path raft, Duration patience, Listener listener) {
    this.log = log;
    this.folder = new RaftFolder(raft);
    this.id = log.id();
    this.patience = patience;
    this.listener = listener;
    thread.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
  }

  /** Takes the entries from now on, into a folder that has none. Blocks. */
  public void begin() throws IOException {
    // Entries that changed no rows may follow the last applied one, and a log must have no gap.
    long first = log.applied() + 1;
    join(submit(() -> open(first)));
    attach();
  }

  /** Continues a copy whose entries are all in the log, which may have some more. Blocks. */
  public void resume() throws IOException {
    join(submit(this::reopen));
    attach();
  }

  private void attach() throws IOException {
    join(log.attach(this, next -> submit(() -> catchUp(next))));
  }

  private void open(long next) throws IOException {
    mark = LogWatermark.open(folder.mark(id));
    writer = new SegmentWriter(folder.log(id), next);
  }

  private void reopen() throws IOException {
    var files = folder.log(id);
    SegmentWriter.deleteSpares(files);
    long last = LogExtent.lastIn(files);
    var before = new LogPosition(0, SegmentFile.named(files).getFirst().first() - 1);
    LogFiles.check(files.resolveSibling(""), before, new LogPosition(0, last));
    LogFiles.force(files);
    open(last + 1);
  }

  private void catchUp(long next) throws IOException {
    var to = writer();
    for (var segment : SegmentFile.named(log.segments())) {
      if (to.next() < next && (segment.open() || segment.last() >= to.next())) {
        LogSegment.read(
            segment.path(),
            segment.first(),
            (at, bytes) -> {
              if (at.index() == to.next() && at.index() < next) {
                to.append(LogEntryProto.parseFrom(bytes));
              }
            });
      }
    }
    if (to.next() != next) {
      throw new IOException(
          "its log ends with entry %d, and that of the node with %d"
              .formatted(to.next() - 1, next - 1));
    }
  }

  private SegmentWriter writer() throws IOException {
    if (writer == null) {
      throw new IOException("the log in " + folder.directory() + " is not open");
    }
    return writer;
  }

  Future<?> append(LogEntryProto entry) {
    return submit(() -> writer().append(entry));
  }

  /**
   * Returns when the entry is durable here, or the mirror no longer counts.
   *
   * @param since when it was handed over, by {@link System#nanoTime}
   */
  void await(Future<?> appended, long since) throws IOException {
    try {
      appended.get(since + patience.toNanos() - System.nanoTime(), TimeUnit.NANOSECONDS);
    } catch (TimeoutException slow) {
      failure = slow;
      listener.lost("a write took more than " + patience.toMillis() + " ms");
    } catch (ExecutionException failed) {
      listener.lost("a write failed: " + Reason.of(failed));
    } catch (InterruptedException stopped) {
      Thread.currentThread().interrupt();
      throw new IOException("interrupted while waiting for a mirror", stopped);
    }
  }

  void acknowledged(LogPosition at) {
    acknowledged = at;
    if (!markDue.getAndSet(true)) {
      try {
        var _ = thread.schedule(() -> run(this::raiseMark), MARK_DELAY_MS, TimeUnit.MILLISECONDS);
      } catch (RejectedExecutionException closed) {
        // The watermark is a lower bound.
      }
    }
  }

  private void raiseMark() {
    markDue.set(false);
    if (mark != null) {
      mark.acknowledged(acknowledged);
    }
  }

  /** Whether the mirror has so many files that a start from it would be slow. Blocks. */
  public boolean isLong() throws IOException {
    return SegmentFile.named(folder.log(id)).size() > SEGMENTS_MAX;
  }

  /**
   * Reads all entries so far, without delaying new ones. Must not overlap a {@link #purge}. Blocks.
   *
   * @throws IOException when one is damaged or missing
   */
  public void verify() throws IOException {
    var segments = new ArrayList<SegmentFile>();
    var end = new AtomicLong();
    join(
        submit(
            () -> {
              segments.addAll(SegmentFile.named(folder.log(id)));
              end.set(writer().next());
              try (var file = TwoSlotFile.open(folder.mark(id), 2)) {
                if (!file.found()) {
                  throw new IOException(folder.mark(id) + " is damaged");
                }
              }
            }));
    if (segments.isEmpty() || !segments.getLast().open()) {
      throw new IOException(folder.log(id) + " has lost its last file");
    }
    long next = end.get();
    for (var segment : segments.reversed()) {
      long lacking = segment.first() + entriesOf(segment);
      if (lacking < next) {
        throw new IOException(
            "entry %d in %s is damaged or missing".formatted(lacking, folder.log(id)));
      }
      next = segment.first();
    }
  }

  private long entriesOf(SegmentFile segment) throws IOException {
    try {
      return LogSegment.read(segment.path(), segment.first()).entries();
    } catch (NoSuchFileException renamed) {
      var closed =
          SegmentFile.named(folder.log(id)).stream()
              .filter(each -> each.first() == segment.first())
              .findFirst()
              .orElseThrow(() -> renamed);
      return LogSegment.read(closed.path(), closed.first()).entries();
    }
  }

  /** Purges the files whose entries are all at or before {@code durable}. Blocks. */
  public void purge(long durable) throws IOException {
    join(submit(() -> writer().drop(durable)));
  }

  /** As {@link StandaloneLog#closeSegment}; the node has applied all entries of the closed file. */
  public void closeSegment() throws IOException {
    join(log.betweenEntries(() -> submit(() -> writer().closeSegment())));
  }

  /** As {@link #purge}, and keeps no file for reuse. Blocks. */
  public void erase(long durable) throws IOException {
    join(submit(() -> writer().erase(durable)));
  }

  private Future<?> submit(Step step) {
    try {
      return thread.submit(() -> run(step));
    } catch (RejectedExecutionException closed) {
      return CompletableFuture.failedFuture(new IOException("the mirror is closed"));
    }
  }

  private boolean run(Step step) throws Exception {
    var earlier = failure;
    if (earlier != null) {
      throw earlier;
    }
    try {
      step.run();
      return true;
    } catch (IOException | RuntimeException failed) {
      failure = failed;
      throw failed;
    }
  }

  private static void join(Future<?> step) throws IOException {
    try {
      step.get();
    } catch (ExecutionException failed) {
      throw new IOException(Reason.of(failed), failed);
    } catch (InterruptedException stopped) {
      Thread.currentThread().interrupt();
      throw new IOException("interrupted", stopped);
    }
  }

  /** Lets the log go on without this mirror, which must not count as current any more. */
  public void detach() {
    stop();
    log.detach(this);
  }

  /** Closes the files behind the entries that were handed over; later ones fail. Never blocks. */
  public void stop() {
    try {
      var _ = thread.submit(this::closeFiles);
    } catch (RejectedExecutionException stoppedBefore) {
      return;
    }
    thread.shutdown();
  }

  private boolean closeFiles() throws IOException {
    try (var _ = mark;
        var _ = writer) {
      if (failure == null) {
        raiseMark();
      }
      return true;
    } finally {
      writer = null;
    }
  }

  /** Whether it was stopped, and touches no file any more. */
  public boolean isStopped() {
    return thread.isTerminated();
  }
}
