package coffer.node.index.log.raft;

import coffer.durable.DurableFile;
import coffer.node.runtime.DiskAccess;
import coffer.stage.Reason;
import java.io.IOException;
import java.lang.reflect.Field;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.raftlog.segmented.SegmentedRaftLog;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.server.storage.RaftStorageMetadata;
import org.apache.ratis.server.storage.RaftStorageMetadataFile;
import org.apache.ratis.statemachine.StateMachine;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A workaround for Ratis 3.3.0, which creates, renames and deletes the files of a log without
 * flushing their folder. A power cut can undo such a step and keep a later one, as Btrfs does. So
 * this flushes the folder:
 *
 * <ul>
 *   <li>after a segment is closed or the log is truncated, before the next segment is created,
 *   <li>before the first entry of a segment counts as flushed,
 *   <li>after the term or the vote is replaced, before another replica learns of it,
 *   <li>after the file of voters is replaced.
 * </ul>
 *
 * <p>Purged segments may come back, and the next start deletes those that leave a gap.
 */
final class FolderFlushes implements StateMachine.DataApi {
  private static final Logger LOG = LoggerFactory.getLogger(FolderFlushes.class);
  private static final Field STATE = RatisInternals.field("RaftServerImpl", "state");
  private static final Field OPENER = RatisInternals.field("ServerState", "log");
  private static final Field STORAGE = RatisInternals.field(SegmentedRaftLog.class, "storage");
  private static final Field WRITER = RatisInternals.field(SegmentedRaftLog.class, "fileLogWorker");
  private static final Field OPEN_SEGMENT = RatisInternals.field(WRITER.getType(), "out");
  private static final Field AFTER_STEP =
      RatisInternals.field(WRITER.getType(), "submitUpdateCommitEvent");

  private final Path folder;
  private final Object writer;
  private final DiskAccess disks;

  // Only the thread of the log's writer uses these two.
  private @Nullable Object namedSegment;
  private @Nullable IOException failure;

  private FolderFlushes(Path folder, Object writer, DiskAccess disks) {
    this.disks = disks;
    this.folder = folder;
    this.writer = writer;
  }

  /**
   * Opens the log of a replica, as Ratis does right after it has initialized the state machine.
   *
   * @return what the state machine must give Ratis as its {@link StateMachine#data}
   */
  static FolderFlushes open(RaftServer.Division replica, RaftStorage storage, DiskAccess disks) {
    var opener = (Supplier<?>) RatisInternals.get(OPENER, RatisInternals.get(STATE, replica));
    var log = Objects.requireNonNull(opener.get());
    var writer = RatisInternals.get(WRITER, log);
    var flushes =
        new FolderFlushes(storage.getStorageDir().getCurrentDir().toPath(), writer, disks);
    var original = (Runnable) RatisInternals.get(AFTER_STEP, writer);
    Runnable afterStep =
        () -> {
          flushes.flushIfClosed();
          original.run();
        };
    RatisInternals.set(AFTER_STEP, writer, afterStep);
    RatisInternals.set(STORAGE, log, flushes.around(storage));
    return flushes;
  }

  /** The writer has no open segment just after it has closed one, or truncated the log. */
  private void flushIfClosed() {
    if (RatisInternals.get(OPEN_SEGMENT, writer) == null) {
      flushBetweenEntries();
    }
  }

  /** Ratis calls this before each flush of entries, and fails the log if this fails. */
  @Override
  public CompletableFuture<Void> flush(long index) {
    disks.beforeFlush();
    var segment = RatisInternals.get(OPEN_SEGMENT, writer);
    if (!segment.equals(namedSegment)) {
      namedSegment = segment;
      flushBetweenEntries();
    }
    return failure == null
        ? CompletableFuture.completedFuture(null)
        : CompletableFuture.failedFuture(failure);
  }

  /** A failure lasts, since a second attempt can succeed without having written anything. */
  private void flushBetweenEntries() {
    try {
      DurableFile.forceFolder(folder);
    } catch (IOException failed) {
      failure = failed;
    }
  }

  /** Call this after Ratis has replaced {@code raft-meta.conf}. Like Ratis, it never fails. */
  void votersWritten() {
    try {
      DurableFile.forceFolder(folder);
    } catch (IOException failed) {
      LOG.warn("cannot flush the voters in {}: {}", folder, Reason.of(failed));
    }
  }

  private RaftStorage around(RaftStorage storage) {
    var vote = new FlushedVote(storage.getMetadataFile(), folder);
    return (RaftStorage)
        Proxy.newProxyInstance(
            RaftStorage.class.getClassLoader(),
            new Class<?>[] {RaftStorage.class},
            (_, method, arguments) -> {
              try {
                return method.getName().equals("getMetadataFile")
                    ? vote
                    : method.invoke(storage, arguments);
              } catch (InvocationTargetException failed) {
                throw failed.getTargetException();
              }
            });
  }

  /** The file {@code raft-meta}. Ratis stores the same vote many times, and writes it only once. */
  private static final class FlushedVote implements RaftStorageMetadataFile {
    private final RaftStorageMetadataFile file;
    private final Path folder;
    private volatile @Nullable RaftStorageMetadata flushed;

    FlushedVote(RaftStorageMetadataFile file, Path folder) {
      this.file = file;
      this.folder = folder;
    }

    @Override
    public RaftStorageMetadata getMetadata() throws IOException {
      return file.getMetadata();
    }

    @Override
    public void persist(RaftStorageMetadata vote) throws IOException {
      file.persist(vote);
      if (!vote.equals(flushed)) {
        DurableFile.forceFolder(folder);
        flushed = vote;
      }
    }
  }
}
