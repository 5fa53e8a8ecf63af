package coffer.node.index.log.raft;

import coffer.node.index.log.CatchUp;
import coffer.node.index.log.LogApplier;
import coffer.node.index.log.LogGroup;
import coffer.node.index.log.LogPosition;
import coffer.node.index.log.ReplicatedLog.Leadership;
import coffer.node.index.log.file.LogWatermark;
import coffer.node.runtime.DiskAccess;
import coffer.node.runtime.DiskErrors;
import java.io.IOException;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.apache.ratis.proto.RaftProtos.RoleInfoProto;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftGroupMemberId;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.statemachine.SnapshotInfo;
import org.apache.ratis.statemachine.TransactionContext;
import org.apache.ratis.statemachine.impl.BaseStateMachine;
import org.apache.ratis.statemachine.impl.FileListSnapshotInfo;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.util.LifeCycle;
import org.jspecify.annotations.Nullable;

/**
 * The adapter between Ratis and a group's {@link LogApplier}, which it feeds the committed entries.
 * An entry carries the term in which it was decided ({@link RatisEntry}); one from another term is
 * skipped, on every replica alike.
 *
 * <p>When a replica lacks entries that its leader has purged, the leader notifies it, and it
 * catches up by other means ({@link SnapshotInstall}) and reports its position.
 */
final class RatisStateMachine extends BaseStateMachine {
  static final Message APPLIED = Message.valueOf(ByteString.copyFrom(new byte[] {1}));
  static final Message SKIPPED = Message.valueOf(ByteString.copyFrom(new byte[] {0}));

  private static final long SNAPSHOT_PAUSE_NS = 10_000_000_000L;

  private final LogApplier applier;
  private final CatchUp catchUp;
  private final Object reporting = new Object();

  /**
   * The snapshot that Ratis knows of. The state is ahead of it, and of the log, once it has come
   * from another replica. Ratis would then ask its leader for the entries after the state, and fail
   * at the gap in its log: it may learn of such a state only as the answer to a notification.
   */
  private volatile LogPosition reported;

  private final LogWatermark mark;
  private final RatisLog log;
  private final SnapshotInstall snapshots;
  private final DiskAccess disks;
  private volatile @Nullable RaftServer server;
  private volatile @Nullable RaftGroupId group;
  private volatile @Nullable FolderFlushes flushes;

  /**
   * Set for good by the first entry that could not be applied, since later ones must not be either.
   */
  private volatile @Nullable RuntimeException failure;

  /**
   * Earliest time of the next snapshot after a failed one, by {@link System#nanoTime}; used only by
   * the group's thread.
   */
  private long snapshotsFrom = System.nanoTime();

  RatisStateMachine(
      LogGroup of, LogWatermark mark, RatisLog log, SnapshotInstall snapshots, DiskAccess disks) {
    this.disks = disks;
    applier = of.applier();
    catchUp = of.catchUp();
    reported = applier.durable();
    this.mark = mark;
    this.log = log;
    this.snapshots = snapshots;
  }

  @Override
  public void initialize(RaftServer raftServer, RaftGroupId groupId, RaftStorage storage)
      throws IOException {
    super.initialize(raftServer, groupId, storage);
    server = raftServer;
    group = groupId;
    startAtDurable();
    getLifeCycle().startAndTransition(() -> {});
    flushes = FolderFlushes.open(raftServer.getDivision(groupId), storage, disks);
  }

  @Override
  public DataApi data() {
    var opened = flushes;
    return opened == null ? DataApi.DEFAULT : opened;
  }

  /** Ratis calls this before it closes the log, at a stop and after a failure. */
  @Override
  public void close() throws IOException {
    var raftServer = server;
    var groupId = group;
    if (raftServer != null && groupId != null) {
      CacheEviction.stop(raftServer, groupId);
    }
  }

  RatisLog log() {
    return log;
  }

  private void startAtDurable() {
    var durable = reported;
    if (durable.index() > 0) {
      setLastAppliedTermIndex(TermIndex.valueOf(durable.term(), durable.index()));
    }
  }

  /** Called before Ratis continues from an installed snapshot. */
  @Override
  public void pause() {
    getLifeCycle().transitionIfValid(LifeCycle.State.PAUSING);
    getLifeCycle().transitionIfValid(LifeCycle.State.PAUSED);
  }

  @Override
  public void reinitialize() {
    startAtDurable();
    failure = null;
    getLifeCycle().transitionIfValid(LifeCycle.State.STARTING);
    getLifeCycle().transitionIfValid(LifeCycle.State.RUNNING);
  }

  /**
   * The position from which the log is replayed; without files, since Ratis does not transfer
   * snapshots here.
   */
  @Override
  @SuppressWarnings("NullAway") // the library's contract: null for none
  public SnapshotInfo getLatestSnapshot() {
    var durable = report(false);
    return durable.index() == 0
        ? null
        : new FileListSnapshotInfo(List.of(), durable.term(), durable.index());
  }

  private LogPosition report(boolean installed) {
    synchronized (reporting) {
      var durable = applier.durable();
      if (installed || durable.index() <= getLastAppliedTermIndex().getIndex()) {
        reported = durable;
      }
      return reported;
    }
  }

  /**
   * Flushes the state machine. After a failure the log is kept, and a later attempt is made: an
   * exception would end the group's thread, or make Ratis retry without end while the server stops.
   */
  @Override
  public long takeSnapshot() throws IOException {
    if (System.nanoTime() - snapshotsFrom < 0) {
      return RaftLog.INVALID_LOG_INDEX;
    }
    try {
      var durable = snapshots.exclusively(applier::persist).index();
      // After a snapshot was installed, the state may be ahead of the local log.
      long purged = Math.min(durable, getLastAppliedTermIndex().getIndex());
      catchUp.beforePurge(purged);
      return purged;
    } catch (RuntimeException e) {
      snapshotsFrom = System.nanoTime() + SNAPSHOT_PAUSE_NS;
      LOG.error("cannot flush the state of {}; its log keeps growing", getId(), e);
      stopAtDiskFault(e);
      return RaftLog.INVALID_LOG_INDEX;
    }
  }

  /** RocksDB recovers from a failed flush of its memtables only when it is reopened. */
  private void stopAtDiskFault(RuntimeException cause) {
    if (DiskErrors.isFailedWrite(cause)) {
      log.failed(cause);
    }
  }

  /**
   * Answers at once, with no snapshot until one is installed; the leader keeps asking. While an
   * answer is pending, Ratis refuses every later leader whose log begins earlier.
   */
  @Override
  @SuppressWarnings("NullAway") // the library's contract: null for no snapshot
  public CompletableFuture<TermIndex> notifyInstallSnapshotFromLeader(
      RoleInfoProto role, TermIndex firstInLeadersLog) {
    if (snapshots.running()) {
      return CompletableFuture.completedFuture(null);
    }
    long needed = firstInLeadersLog.getIndex() - 1;
    long known = Math.max(reported.index(), getLastAppliedTermIndex().getIndex());
    var durable = applier.durable();
    if (durable.index() >= needed && durable.index() > known) {
      var at = report(true);
      mark.acknowledged(at);
      return CompletableFuture.completedFuture(TermIndex.valueOf(at.term(), at.index()));
    }
    if (Math.min(known, applier.applied().index()) < needed) {
      var leader = RaftPeerId.valueOf(role.getFollowerInfo().getLeaderInfo().getId().getId());
      snapshots.start(leader.toString(), needed);
    }
    return CompletableFuture.completedFuture(null);
  }

  @Override
  public CompletableFuture<Message> applyTransaction(TransactionContext transaction) {
    var logged = transaction.getLogEntry();
    var at = new LogPosition(logged.getTerm(), logged.getIndex());
    var failed = failure;
    if (failed != null) {
      return CompletableFuture.failedFuture(failed);
    }
    try {
      var entry = RatisEntry.parse(logged.getStateMachineLogEntry().getLogData());
      boolean counts = snapshots.exclusively(() -> entry.applyTo(applier, at));
      applied(at.term(), at.index());
      // Before the answer, so that the loss of an acknowledged entry is always detected.
      mark.acknowledged(at);
      log.applied(entry.payload().length);
      return CompletableFuture.completedFuture(counts ? APPLIED : SKIPPED);
    } catch (IOException | RuntimeException e) {
      var cause = e instanceof RuntimeException known ? known : new IllegalStateException(e);
      failure = cause;
      LOG.error("cannot apply entry {} of {}", at.index(), getId(), e);
      stopAtDiskFault(cause);
      return CompletableFuture.failedFuture(cause);
    }
  }

  /** Ignores the positions of entries that an installed snapshot has overtaken. */
  private void applied(long term, long index) {
    if (index > getLastAppliedTermIndex().getIndex()) {
      updateLastAppliedTermIndex(term, index);
    }
  }

  @Override
  public void notifyTermIndexUpdated(long term, long index) {
    applied(term, index);
  }

  @Override
  public void notifyConfigurationChanged(
      long term, long index, RaftConfigurationProto configuration) {
    LOG.debug("{}: configuration {} is in use", getId(), index);
    var opened = flushes;
    if (opened != null) {
      opened.votersWritten();
    }
  }

  /** Ratis neither answers pending requests nor accepts further ones after this. */
  @Override
  public void notifyLogFailed(Throwable cause, @Nullable LogEntryProto failed) {
    LOG.error("{}: cannot write the log; refusing writes until it is reopened", getId(), cause);
    log.failed(cause);
  }

  @Override
  public void notifyLeaderReady() {
    log.changed(new Leadership(true, term()));
    // It may have stepped down at the same time, and that event may have arrived first.
    var raftServer = server;
    var groupId = group;
    if (raftServer != null && groupId != null) {
      try {
        log.check(raftServer.getDivision(groupId).getInfo());
      } catch (IOException closed) {
        log.changed(new Leadership(false, log.leadership().term()));
      }
    }
  }

  @Override
  public void notifyNotLeader(Collection<TransactionContext> pending) {
    log.changed(new Leadership(false, term()));
  }

  @Override
  public void notifyLeaderChanged(RaftGroupMemberId member, @Nullable RaftPeerId leader) {
    if (!member.getPeerId().equals(leader)) {
      log.changed(new Leadership(false, term()));
    }
  }

  private long term() {
    var raftServer = server;
    var groupId = group;
    if (raftServer == null || groupId == null) {
      return 0;
    }
    try {
      return raftServer.getDivision(groupId).getInfo().getCurrentTerm();
    } catch (IOException e) {
      return 0;
    }
  }
}
