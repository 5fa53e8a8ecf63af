package coffer.node.index.log.standalone;

import coffer.durable.DurableFile;
import coffer.node.index.log.DamagedLogException;
import coffer.node.index.log.DiskFull;
import coffer.node.index.log.LogApplier;
import coffer.node.index.log.LogMembers;
import coffer.node.index.log.LogPeer;
import coffer.node.index.log.LogPosition;
import coffer.node.index.log.ProposalException;
import coffer.node.index.log.ReplicatedLog;
import coffer.node.index.log.VoterTerm;
import coffer.node.index.log.file.LogSegment;
import coffer.node.index.log.file.LogWatermark;
import coffer.node.index.log.file.SegmentFile;
import coffer.node.index.log.file.SegmentWriter;
import coffer.node.index.log.raft.RaftFolder;
import coffer.node.index.log.raft.RatisEntry;
import coffer.node.runtime.DiskAccess;
import coffer.node.runtime.DiskErrors;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Future;
import java.util.function.LongFunction;
import java.util.function.Supplier;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.StateMachineLogEntryProto;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.server.raftlog.LogProtoUtils;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The log of a group on a standalone node. {@link #propose} writes, syncs and applies the entry on
 * the caller's thread, and so blocks: the thread switches of a replicated log would take longer
 * than the sync.
 *
 * <p>A failure to write, sync or apply stops the log for good, since only a restart can find out
 * what is on the disk.
 *
 * <p>An entry is applied only when each {@link LogMirror} has synced it too, or has been given up.
 */
public final class StandaloneLog implements ReplicatedLog, AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(StandaloneLog.class);

  private final String group;
  private final Path files;
  private final VoterTerm self;
  private final LogApplier applier;
  private final LogWatermark mark;
  private final DiskAccess disks;
  private final SegmentWriter writer;
  private final StandaloneSnapshots snapshots;
  private final ClientId client = ClientId.randomId();
  private final List<LogMirror> mirrors = new CopyOnWriteArrayList<>();
  private volatile @Nullable Throwable broken;
  private volatile boolean fenced;

  /** When the current write to this log's own drive began, by {@link System#nanoTime}; or 0. */
  private volatile long writingSince;

  private StandaloneLog(
      String group,
      Path files,
      VoterTerm self,
      LogApplier applier,
      LogWatermark mark,
      SegmentWriter writer,
      DiskAccess disks) {
    this.disks = disks;
    this.group = group;
    this.files = files;
    this.self = self;
    this.applier = applier;
    this.mark = mark;
    this.writer = writer;
    this.snapshots = new StandaloneSnapshots(group, applier, writer, this::failed);
  }

  /**
   * Opens the group's log, or creates it, and replays the entries that the state machine lacks.
   *
   * @throws DamagedLogException when acknowledged entries are missing
   */
  static StandaloneLog open(RaftFolder folder, String group, LogApplier applier, DiskAccess disks)
      throws IOException {
    var id = RaftFolder.groupId(group);
    var files = folder.log(id);
    var peer = folder.peer();
    var mark = folder.checkedMark(id, applier);
    try {
      SegmentWriter writer;
      if (folder.formed(id)) {
        writer = new SegmentWriter(files, replayed(files, applier, mark));
      } else {
        DurableFile.createFolders(files);
        var first = StandaloneVote.form(files, peer);
        writer = new SegmentWriter(files, first.getIndex());
        writer.append(first);
        folder.setFormed(id);
      }
      var self = new VoterTerm(peer.toString(), StandaloneVote.term(files, peer));
      return new StandaloneLog(group, files, self, applier, mark, writer, disks);
    } catch (IOException | RuntimeException failed) {
      mark.close();
      throw failed;
    }
  }

  /** Replays the log; returns the index after its last entry. */
  private static long replayed(Path files, LogApplier applier, LogWatermark mark)
      throws IOException {
    var durable = applier.durable().index();
    var next = durable + 1;
    for (var segment : SegmentFile.in(files)) {
      if (segment.open() || segment.last() > durable) {
        var found =
            LogSegment.read(
                segment.path(),
                segment.first(),
                (at, bytes) -> {
                  var entry = LogEntryProto.parseFrom(bytes);
                  if (entry.hasStateMachineLogEntry()) {
                    RatisEntry.parse(entry.getStateMachineLogEntry().getLogData())
                        .applyTo(applier, at);
                  }
                });
        mark.acknowledged(found.last());
        next = Math.max(next, segment.first() + found.entries());
      }
    }
    return next;
  }

  @Override
  public synchronized CompletionStage<LogPosition> propose(long term, byte[] entry) {
    if (entry.length > ENTRY_BYTES_MAX) {
      throw new IllegalArgumentException("an entry of " + entry.length + " bytes is too long");
    }
    if (broken != null) {
      return refused("the log can no longer be written", false, broken);
    }
    if (term != self.term()) {
      return refused("this replica does not lead in that term", false, null);
    }
    var at = new LogPosition(term, writer.next());
    try {
      var copies = append(logged(at, entry));
      applier.apply(at, entry);
      // Before the answer, so that the loss of an acknowledged entry is always detected.
      mark.acknowledged(at);
      copies.forEach(mirror -> mirror.acknowledged(at));
    } catch (IOException | RuntimeException e) {
      LOG.error("{}: cannot store entry {}; refusing all writes from now on", group, at.index(), e);
      failed(e);
      return refused("the entry was not acknowledged", true, e);
    } finally {
      writingSince = 0;
    }
    snapshots.applied(entry.length);
    return CompletableFuture.completedFuture(at);
  }

  /** Makes the entry durable here and in the mirrors, side by side; returns these. */
  private List<LogMirror> append(LogEntryProto entry) throws IOException {
    long begun = System.nanoTime();
    var copies = mirrors.isEmpty() ? List.<LogMirror>of() : List.copyOf(mirrors);
    var appended = new Future<?>[copies.size()];
    for (int at = 0; at < appended.length; at++) {
      appended[at] = copies.get(at).append(entry);
    }
    writingSince = begun;
    disks.beforeFlush();
    writer.append(entry);
    if (appended.length > 0) {
      writingSince = 0;
      for (int at = 0; at < appended.length; at++) {
        copies.get(at).await(appended[at], begun);
      }
      writingSince = System.nanoTime();
    }
    return copies;
  }

  /**
   * Hands all later entries to a mirror.
   *
   * @param opening gets the index of the first; must not block
   */
  synchronized <T> T attach(LogMirror mirror, LongFunction<T> opening) {
    mirrors.add(mirror);
    return opening.apply(writer.next());
  }

  /** Calls {@code action}, which must not block, while all entries so far are applied. */
  synchronized <T> T betweenEntries(Supplier<T> action) {
    return action.get();
  }

  @Override
  public synchronized long closeSegment() throws IOException {
    requireWritable();
    try {
      return writer.closeSegment();
    } catch (IOException e) {
      failed(e);
      throw e;
    }
  }

  @Override
  public synchronized boolean erase(long index) throws IOException {
    requireWritable();
    writer.erase(index);
    return true;
  }

  private void requireWritable() throws IOException {
    if (broken != null) {
      throw new IOException("the log can no longer be written", broken);
    }
  }

  void detach(LogMirror mirror) {
    mirrors.remove(mirror);
  }

  long applied() {
    return applier.applied().index();
  }

  RaftGroupId id() {
    return RaftFolder.groupId(group);
  }

  Path segments() {
    return files;
  }

  /** For how long an entry has been waiting for this log's own drive. Never blocks. */
  public Duration stalled() {
    long since = writingSince;
    return since == 0 ? Duration.ZERO : Duration.ofNanos(System.nanoTime() - since);
  }

  /** Refuses all later entries, without waiting for one that hangs. */
  public void fence() {
    fenced = true;
    if (broken == null) {
      failed(new IllegalStateException("the log is closed"));
    }
  }

  /** Encodes the entry as Ratis would have. */
  private LogEntryProto logged(LogPosition at, byte[] entry) {
    var payload =
        LogProtoUtils.toStateMachineLogEntryProto(
            client,
            at.index(),
            StateMachineLogEntryProto.Type.WRITE,
            new RatisEntry(at.term(), entry).bytes(),
            null);
    return LogProtoUtils.toLogEntryProto(payload, at.term(), at.index());
  }

  private static <T> CompletionStage<T> refused(
      String why, boolean maybeApplied, @Nullable Throwable cause) {
    return CompletableFuture.failedFuture(new ProposalException(why, maybeApplied, cause));
  }

  @Override
  public void failed(Throwable cause) {
    broken = cause;
  }

  @Override
  public CompletionStage<Void> readBarrier() {
    return CompletableFuture.completedStage(null);
  }

  @Override
  public CompletionStage<Void> readBarrier(VoterTerm asker) {
    return readBarrier();
  }

  @Override
  public CompletionStage<Void> spread() {
    return readBarrier();
  }

  @Override
  public Optional<VoterTerm> voterTerm() {
    return Optional.of(self);
  }

  @Override
  public Leadership leadership() {
    return new Leadership(writable(), self.term());
  }

  @Override
  public boolean writable() {
    return broken == null;
  }

  @Override
  public boolean stoppedByFullDisk() {
    var cause = broken;
    return cause != null && DiskFull.in(cause);
  }

  /** False once it is fenced, since the node is then stopping or must not go on. */
  @Override
  public boolean stoppedByDisk() {
    var cause = broken;
    return !fenced && cause != null && DiskErrors.isFailedWrite(cause);
  }

  @Override
  public Optional<String> leader() {
    return writable() ? Optional.of(self.voter()) : Optional.empty();
  }

  @Override
  public LogMembers members() {
    return new LogMembers(List.of(new LogPeer(self.voter(), "", 0)), List.of());
  }

  @Override
  public CompletionStage<Void> changeMembers(LogMembers members) {
    return refused("a standalone node has no other members", false, null);
  }

  @Override
  public CompletionStage<Void> transferLeadership(String peer) {
    return refused("no other replica to transfer leadership to", false, null);
  }

  @Override
  public Map<String, Duration> silences() {
    return Map.of();
  }

  @Override
  public synchronized void close() {
    fence();
    snapshots.close();
    try (mark;
        writer) {
      LOG.debug("{}: closed", group);
    } catch (IOException e) {
      LOG.warn("cannot close the log of {} cleanly", group, e);
    }
  }
}
