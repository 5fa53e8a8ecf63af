package coffer.node.index.log.raft;

import coffer.node.index.log.CatchUp;
import coffer.node.index.log.DiskFull;
import coffer.node.index.log.Doubts;
import coffer.node.index.log.LogGate;
import coffer.node.index.log.LogMembers;
import coffer.node.index.log.LogPosition;
import coffer.node.index.log.LogTail;
import coffer.node.index.log.ProposalException;
import coffer.node.index.log.ReplicatedLog;
import coffer.node.index.log.VoterTerm;
import coffer.node.index.log.VoterTerms;
import coffer.node.runtime.DiskErrors;
import coffer.stage.Timeouts;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftClientAsynchronousProtocol;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftClientRequest;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.protocol.SnapshotManagementRequest;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.RaftServer;
import org.jspecify.annotations.Nullable;

/**
 * The log of one group of a {@link RatisServer}, which calls the local server directly, without a
 * Ratis client.
 */
public final class RatisLog implements ReplicatedLog {
  private static final byte[] EMPTY = {};

  private static final long SNAPSHOT_TIMEOUT_MS = 60_000;

  /** How often a starting replica that waits to lead looks whether it has got other voters. */
  private static final long VOTERS_CHECK_MS = 100;

  /**
   * Reached only if the process was suspended, since a leader that loses its quorum steps down
   * earlier.
   */
  private static final long PROPOSAL_MS = 5_000;

  private final RaftGroupId group;
  private final FollowerProgress followers;
  private final ClientId client = ClientId.randomId();
  private final AtomicLong calls = new AtomicLong();
  private final AtomicLong bytesSinceSnapshot = new AtomicLong();
  private final ReadBarriers<Boolean> barriers = new ReadBarriers<>(this::confirmLeadership);
  private final LeadershipCheck check;
  private Leadership leadership = new Leadership(false, 0);
  private volatile @Nullable Attached attached;

  /** Completes exceptionally, for good, when the log has failed. */
  private final CompletableFuture<RaftClientReply> broken = new CompletableFuture<>();

  /** The parts that need the server. */
  private record Attached(
      RaftServer server,
      RatisMembers members,
      MembershipChanges changes,
      LogGate gate,
      CatchUp catchUp,
      GatedServer inbound) {}

  public RatisLog(RaftGroupId group) {
    this(group, new FollowerProgress(), voter -> VoterTerms.NOBODY.ask("", voter));
  }

  /**
   * @param terms asks another voter for its term
   */
  public RatisLog(
      RaftGroupId group,
      FollowerProgress followers,
      Function<String, CompletionStage<Long>> terms) {
    this.group = group;
    this.followers = followers;
    this.check = new LeadershipCheck(terms, System::nanoTime);
  }

  RaftGroupId group() {
    return group;
  }

  /** Sets the server, which needs this log's callbacks before it is created. */
  void attach(RaftServer server, LogGate gate, CatchUp catchUp, GatedServer inbound) {
    var members = new RatisMembers(server, group);
    attached =
        new Attached(
            server,
            members,
            new MembershipChanges(
                members, server, group, followers, client, calls::incrementAndGet),
            gate,
            catchUp,
            inbound);
    gate.attach(appliedMax -> members.standing(appliedMax, followers));
  }

  @Override
  public CompletionStage<LogPosition> propose(long term, byte[] entry) {
    if (entry.length > ENTRY_BYTES_MAX) {
      throw new IllegalArgumentException("an entry of " + entry.length + " bytes is too long");
    }
    if (broken.isDone()) {
      return CompletableFuture.failedFuture(
          new ProposalException("the log has failed", false, null));
    }
    var now = leadership();
    if (!now.leader() || now.term() != term) {
      return CompletableFuture.failedFuture(
          new ProposalException("this replica does not lead in that term", false, null));
    }
    var server = server();
    var served = barriers.takeWaiting();
    var position = submit(server, term, entry);
    if (served != null) {
      position.whenComplete((at, failure) -> ReadBarriers.complete(served, true, failure));
    }
    return position;
  }

  private CompletableFuture<LogPosition> submit(RaftServer server, long term, byte[] entry) {
    var request =
        RaftClientRequest.newBuilder()
            .setClientId(client)
            .setServerId(server.getId())
            .setGroupId(group)
            .setCallId(calls.incrementAndGet())
            .setMessage(Message.valueOf(new RatisEntry(term, entry).bytes()))
            .setType(RaftClientRequest.writeRequestType())
            .build();
    CompletableFuture<RaftClientReply> sent;
    try {
      sent = division(server).submitClientRequestAsync(request);
    } catch (IOException | RuntimeException e) {
      return CompletableFuture.failedFuture(
          new ProposalException("the log accepts no entries now", true, e));
    }
    // Pending proposals also fail when the log does.
    return Timeouts.SHARED
        .limit(CompletableFuture.anyOf(sent, broken), TimeUnit.MILLISECONDS.toNanos(PROPOSAL_MS))
        .handle((reply, thrown) -> answer(term, (RaftClientReply) reply, thrown));
  }

  /**
   * The division appends on this thread. The server itself would use another thread and block until
   * that is done, at the cost of two thread switches per entry.
   */
  private RaftClientAsynchronousProtocol division(RaftServer server) throws IOException {
    return server.getDivision(group) instanceof RaftClientAsynchronousProtocol direct
        ? direct
        : server;
  }

  /**
   * Triggers a snapshot by size. Ratis does so by the number of entries only, whose sizes differ by
   * five orders of magnitude.
   */
  void applied(int bytes) {
    var server = server();
    var before = bytesSinceSnapshot.getAndAdd(bytes);
    if (before < RatisSettings.SNAPSHOT_BYTES
        || !bytesSinceSnapshot.compareAndSet(before + bytes, 0)) {
      return;
    }
    var request =
        SnapshotManagementRequest.newCreate(
            client, server.getId(), group, calls.incrementAndGet(), SNAPSHOT_TIMEOUT_MS, 1);
    server
        .snapshotManagementAsync(request)
        .whenComplete(
            (reply, failure) -> {
              if (failure != null) {
                RaftServer.LOG.warn("cannot take a snapshot; the log keeps growing", failure);
              }
            });
  }

  private Attached attached() {
    var present = attached;
    if (present == null) {
      throw new IllegalStateException("the log is not attached to a server");
    }
    return present;
  }

  private RaftServer server() {
    return attached().server();
  }

  private static LogPosition answer(
      long term, @Nullable RaftClientReply reply, @Nullable Throwable thrown) {
    if (reply == null) {
      throw new ProposalException("the entry was not acknowledged", true, thrown);
    }
    if (!reply.isSuccess()) {
      throw new ProposalException("the entry was not acknowledged", true, reply.getException());
    }
    if (!reply.getMessage().getContent().equals(RatisStateMachine.APPLIED.getContent())) {
      throw new ProposalException("the entry was decided in an earlier term", false, null);
    }
    return new LogPosition(term, reply.getLogIndex());
  }

  @Override
  public CompletionStage<Void> readBarrier() {
    if (membership().loneVoter()) {
      return CompletableFuture.completedStage(null);
    }
    if (!leadership().leader()) {
      return notLeader();
    }
    return barriers.next().thenAccept(confirmed -> {});
  }

  @Override
  public CompletionStage<Void> readBarrier(VoterTerm asker) {
    var now = leadership();
    boolean majority =
        now.leader()
            && asker.term() == now.term()
            && membership()
                .otherVoters(now.term())
                .filter(others -> others.size() <= 2 && others.contains(asker.voter()))
                .isPresent();
    return majority ? CompletableFuture.completedStage(null) : readBarrier();
  }

  @Override
  public void announceCommit(String peer, long index) {
    followers.announceCommit(group, RaftPeerId.valueOf(peer), index);
  }

  @Override
  public boolean hasFlushed(long index) {
    try {
      return server().getDivision(group).getRaftLog().getFlushIndex() >= index;
    } catch (IOException closed) {
      return false;
    }
  }

  /**
   * Commits an entry where the check cannot confirm leadership; that costs a sync on each voter.
   */
  private CompletionStage<Boolean> confirmLeadership() {
    var now = leadership();
    var voters = membership().otherVoters(now.term());
    if (!now.leader() || voters.isEmpty() || check.doubtful()) {
      return entryIn(now.term());
    }
    return check
        .confirmed(now.term(), voters.get())
        .thenCompose(
            confirmed -> confirmed ? CompletableFuture.completedStage(true) : entryIn(now.term()));
  }

  private CompletionStage<Boolean> entryIn(long term) {
    return propose(term, EMPTY).thenApply(at -> true);
  }

  @Override
  public CompletionStage<Void> spread() {
    if (membership().loneVoter()) {
      return CompletableFuture.completedStage(null);
    }
    return propose(leadership().term(), EMPTY).thenApply(at -> null);
  }

  @Override
  public Optional<VoterTerm> voterTerm() {
    // One that went back in time may have voted in a later term.
    return membership().voterTerm().filter(own -> !doubts().concern(own.voter()));
  }

  @Override
  public Doubts doubts() {
    return attached().gate().doubts();
  }

  @Override
  public synchronized Leadership leadership() {
    return leadership;
  }

  public synchronized void changed(Leadership now) {
    if (now.leader() && broken.isDone()) {
      return;
    }
    if (!now.equals(leadership)) {
      leadership = now;
      notifyAll();
    }
  }

  @Override
  public boolean writable() {
    return !broken.isDone();
  }

  @Override
  public boolean stoppedByFullDisk() {
    return broken.isCompletedExceptionally() && DiskFull.in(broken.exceptionNow());
  }

  @Override
  public boolean stoppedByDisk() {
    return broken.isCompletedExceptionally() && DiskErrors.isFailedWrite(broken.exceptionNow());
  }

  /** Fails pending proposals and all later ones. */
  @Override
  public void failed(Throwable cause) {
    broken.completeExceptionally(cause);
    changed(new Leadership(false, leadership().term()));
  }

  /** Fails pending proposals and all later ones, when the server stops. */
  void stopped() {
    broken.completeExceptionally(new IllegalStateException("the log is closed"));
    changed(new Leadership(false, leadership().term()));
  }

  /**
   * Waits until this replica leads or is no longer the only voter; false on a timeout. A replica
   * whose disk is from the time when it was alone may hear from its group's leader first.
   */
  boolean awaitLeadOrOtherVoters(long millis) throws InterruptedException {
    var deadline = System.nanoTime() + millis * 1_000_000;
    while (loneVoter() && !awaitLeader(VOTERS_CHECK_MS)) {
      if (System.nanoTime() - deadline > 0) {
        return false;
      }
    }
    return true;
  }

  /** Waits until this replica leads; false on a timeout. */
  private synchronized boolean awaitLeader(long millis) throws InterruptedException {
    var deadline = System.nanoTime() + millis * 1_000_000;
    while (!leadership.leader()) {
      var left = (deadline - System.nanoTime()) / 1_000_000;
      if (left <= 0) {
        return false;
      }
      wait(left);
    }
    return true;
  }

  /** Corrects the leadership if events of Ratis arrived out of order. */
  synchronized void check(DivisionInfo info) {
    var leads = info.isLeader() && info.isAlive() && info.getCurrentTerm() == leadership.term();
    if (leadership.leader() && !leads) {
      changed(new Leadership(false, info.getCurrentTerm()));
    }
  }

  private RatisMembers membership() {
    return attached().members();
  }

  boolean loneVoter() {
    return membership().loneVoter();
  }

  @Override
  public Optional<String> leader() {
    return membership().leader();
  }

  @Override
  public Optional<Duration> leaderSilence() {
    return leadership().leader()
        ? Optional.of(Duration.ZERO)
        : attached().inbound().leaderSilence(group);
  }

  @Override
  public long unapplied() {
    return membership().unapplied();
  }

  @Override
  public LogPosition committed() {
    return membership().committed();
  }

  @Override
  public LogTail tail(LogPosition applied) {
    return membership().tail(applied);
  }

  @Override
  public long closeSegment() throws IOException {
    return erasure().closeSegment();
  }

  @Override
  public boolean erase(long index) throws IOException {
    return erasure().erase(index);
  }

  @Override
  public boolean followersHave(long index) throws IOException {
    return erasure().followersHave(index);
  }

  private LogErasure erasure() throws IOException {
    if (!writable()) {
      throw new IOException("the log has failed");
    }
    return new LogErasure(server().getDivision(group), attached().catchUp());
  }

  @Override
  public LogMembers members() {
    return membership().members();
  }

  @Override
  public CompletionStage<Void> changeMembers(LogMembers wanted) {
    return leadership().leader() ? attached().changes().change(wanted) : notLeader();
  }

  @Override
  public CompletionStage<Void> transferLeadership(String peer) {
    return leadership().leader() ? attached().changes().transfer(peer) : notLeader();
  }

  private static <T> CompletionStage<T> notLeader() {
    return CompletableFuture.failedFuture(
        new ProposalException("this replica does not lead", false, null));
  }

  @Override
  public Map<String, Duration> silences() {
    return leadership().leader() ? membership().silences() : Map.of();
  }
}
