package coffer.node.index.history;

import coffer.node.index.database.IndexRows;
import coffer.node.index.history.Testimony.State;
import coffer.node.index.history.Witnesses.Absent;
import coffer.node.index.history.Witnesses.Given;
import coffer.node.index.history.Witnesses.Reply;
import coffer.node.index.log.Doubts;
import coffer.node.index.log.LogGate;
import coffer.node.index.log.LogPosition;
import coffer.node.index.log.LogStanding;
import coffer.node.index.row.CorruptRowException;
import coffer.stage.Reason;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The comparison of one replica with the others of its group, and the gate that follows from it.
 * Safe for use by several threads; no lock is held while an answer is awaited.
 *
 * <h2>States of this replica</h2>
 *
 * <ul>
 *   <li>{@code UNCHECKED}: it has started, and has yet to ask the other voters whether it has lost
 *       entries.
 *   <li>{@code SOUND}: it has asked, and is not known to lack an entry that it once stored.
 *   <li>{@code ROLLED_BACK}: it has lost such entries. {@link Witnessed} keeps this state over
 *       restarts.
 * </ul>
 *
 * <p>In all three it takes entries from a leader, but while it is rolled back, not from one whose
 * term is older than the entries of the replica that told it so. Unless it is sound and knows
 * nothing against the candidate, it votes only if all other voters answer and none is ahead of the
 * candidate.
 *
 * <ul>
 *   <li>{@code UNCHECKED} to {@code SOUND}: a {@link #round} ends in which no voter says that it is
 *       still starting, or any round ends after {@link #STARTING_MAX}. Voters that do not answer do
 *       not delay this.
 *   <li>{@code UNCHECKED} or {@code SOUND} to {@code ROLLED_BACK}: a replica with the same history
 *       knows that this one had stored entries beyond its present end.
 *   <li>{@code ROLLED_BACK} to {@code SOUND}: it leads, or it has applied both an entry of its
 *       current term and the commit index of the first leader that it heard after the rollback. It
 *       need not get all lost entries back, since the group may have lost them too. If the first
 *       transition has not happened yet, it becomes {@code UNCHECKED} instead.
 * </ul>
 *
 * <h2>States of each other replica</h2>
 *
 * <ul>
 *   <li><b>Not cleared:</b> its next message waits for a comparison. It becomes diverged if that
 *       finds a difference. Otherwise it becomes cleared, also if it cannot be asked within {@link
 *       #SENDER_MAX}. For a sender that this node does not know yet, the known voters are compared
 *       instead, and the sender is refused if one of them differs.
 *   <li><b>Cleared:</b> its messages pass at once. Each comparison, and each message from it as the
 *       leader, renews this. It ends after {@link #FRESH}, or when a replica that had answered
 *       stops doing so for another reason than slowness, since it may come back with another disk.
 *   <li><b>Diverged:</b> one of the two has found that they applied different entries, and its
 *       messages are refused. This can follow either other state, and outlasts restarts. It ends
 *       when whoever found the difference compares again and finds none, or when the other replica
 *       is no longer a member.
 * </ul>
 *
 * <p>This replica is <em>outvoted</em> while it has found another history on a majority of the
 * voters, or does not lead and has found one on every leader that answers. Only replicas that
 * answer now count. It then refuses all senders, and {@link GroupHistories} has the node restarted.
 */
final class GroupHistory implements LogGate {
  private static final Logger LOG = LoggerFactory.getLogger(GroupHistory.class);
  private static final int SPANS = 8;

  /** Several rounds, so that neither an election nor a stall under load waits for a call. */
  static final Duration FRESH = Duration.ofSeconds(15);

  /** A sender that cannot be asked is admitted after this: only its log may have its address. */
  static final Duration SENDER_MAX = Duration.ofSeconds(3);

  /** How long after a start the voters that are starting too are waited for. */
  static final Duration STARTING_MAX = Duration.ofSeconds(10);

  /** The pause between two rounds while nothing happens; less than half of {@link #FRESH}. */
  static final Duration QUIET_MAX = Duration.ofSeconds(6);

  private static final Duration RETRY = Duration.ofMillis(50);

  private final String group;
  private final String self;
  private final IndexRows rows;
  private final Witnessed witnessed;
  private final Witnesses others;
  private final LongSupplier nanoTime;

  /** Of the replicas that answered the last inquiry. */
  private final Map<String, Testimony> heard = new ConcurrentHashMap<>();

  /** When each replica was last compared or admitted. */
  private final Map<String, Long> cleared = new ConcurrentHashMap<>();

  /** One comparison at a time with each, or waiting messages would swamp a slow node. */
  private final Map<String, CompletableFuture<Reply>> pending = new ConcurrentHashMap<>();

  private volatile LogStanding.Source log = _ -> Optional.empty();
  private volatile Doubts doubts = Doubts.NONE;
  private volatile Runnable doubted = () -> {};
  private volatile long startedAt;
  private volatile boolean checked;
  private volatile boolean closed;

  /** The last entry that this replica was told it has lost. The group may have lost it too. */
  private volatile long lost;

  /**
   * The latest term in the log of a replica that told this one of its loss. This replica has
   * forgotten that term too. A deposed leader of an earlier one could therefore form a quorum with
   * it, and overwrite committed entries.
   */
  private volatile long lostTerm;

  /** The commit index of a leader after the rollback; negative until one is heard. */
  private volatile long goal = -1;

  /** Present if the last round found all in order, and no voter has been away since. */
  private volatile Optional<Agreement> agreement = Optional.empty();

  private record Agreement(LogPosition applied, long atNanos) {}

  GroupHistory(
      String group,
      String self,
      IndexRows rows,
      Witnessed witnessed,
      Witnesses others,
      LongSupplier nanoTime) {
    this.group = group;
    this.self = self;
    this.rows = rows;
    this.witnessed = witnessed;
    this.others = others;
    this.nanoTime = nanoTime;
  }

  @Override
  public void attach(LogStanding.Source source) {
    log = source;
    startedAt = nanoTime.getAsLong();
  }

  @Override
  public Doubts doubts() {
    return doubts;
  }

  /** Sets the listener for changes of the {@link #doubts}; it must not block. */
  void onNewDoubts(Runnable listener) {
    doubted = listener;
  }

  State state() {
    if (witnessed.rolledBack()) {
      return State.ROLLED_BACK;
    }
    return checked ? State.SOUND : State.UNCHECKED;
  }

  private Optional<LogStanding> standing(long appliedMax) {
    var standing = log.standing(appliedMax);
    standing.ifPresent(now -> now.held().forEach(witnessed::raise));
    return standing;
  }

  private Optional<LogStanding> standing() {
    return standing(Long.MAX_VALUE);
  }

  private Set<String> otherVoters() {
    var voters = new HashSet<>(standing().map(LogStanding::voters).orElse(Set.of()));
    voters.remove(self);
    return voters;
  }

  /** Rows from a checkpoint are ahead of the log. */
  private LogPosition last(LogStanding standing) {
    var applied = rows.applied();
    return applied.index() > standing.last().index() ? applied : standing.last();
  }

  private long reach(LogStanding standing) {
    return Math.max(lost, last(standing).index());
  }

  /** Empty while the log is closed. Blocks, and fails if the rows cannot be read. */
  Optional<Testimony> testify(Inquiry inquiry) {
    if (witnessed.setTold(inquiry.asker(), inquiry.differs())) {
      conclude();
      save();
    }
    return standing(inquiry.applied())
        .map(
            now ->
                new Testimony(
                    self,
                    state(),
                    now.leads() ? now.term() : 0,
                    last(now),
                    reach(now),
                    rows.applied().index(),
                    now.applied(),
                    witnessed.held(inquiry.asker()),
                    rows.hashes().upTo(inquiry.applied(), SPANS),
                    witnessed.diverged()));
  }

  /** Ends the quiet if a voter has been away, since it may come back with another disk. */
  void noteAbsences() {
    if (agreement.isPresent() && !heard.keySet().stream().allMatch(others::answers)) {
      agreement = Optional.empty();
    }
  }

  /**
   * Runs a {@link #round}, unless the last one is recent and nothing has happened since. A replica
   * cannot lose or replace entries while all of them run and no entry is applied. Blocks.
   */
  void roundUnlessQuiet() {
    var applied = rows.applied();
    boolean quiet =
        agreement
            .filter(last -> last.applied().equals(applied) && within(QUIET_MAX, last.atNanos()))
            .isPresent();
    if (!quiet || !allAgreeAt(applied)) {
      long begun = nanoTime.getAsLong();
      round();
      agreement = Optional.of(new Agreement(applied, begun)).filter(_ -> allAgreeAt(applied));
    }
  }

  private boolean allAgreeAt(LogPosition applied) {
    return state() == State.SOUND
        && doubts.equals(Doubts.NONE)
        && heard.keySet().containsAll(otherVoters())
        && heard.values().stream()
            .allMatch(other -> other.state() == State.SOUND && other.applied() == applied.index());
  }

  /** Compares this replica with the voters, and with those that have differed. Blocks. */
  void round() {
    var peers = otherVoters();
    peers.addAll(witnessed.diverged());
    heard.keySet().retainAll(peers);
    pending.values().removeIf(CompletableFuture::isDone);
    cleared.keySet().removeIf(peer -> !isCleared(peer));
    if (!compare(peers).contains(Absent.STARTING) || !within(STARTING_MAX, startedAt)) {
      checked = true;
    }
  }

  private List<Reply> compare(Set<String> peers) {
    var begun = peers.stream().map(this::comparison).toList();
    var replies = begun.stream().map(CompletableFuture::join).toList();
    conclude();
    return replies;
  }

  private CompletableFuture<Reply> comparison(String peer) {
    return pending.compute(
        peer,
        (_, running) -> {
          if (running != null && !running.isDone()) {
            return running;
          }
          var applied = rows.applied();
          return ask(peer, applied)
              .thenApplyAsync(reply -> hear(peer, applied, reply), Thread::startVirtualThread);
        });
  }

  private CompletableFuture<Reply> ask(String peer, LogPosition applied) {
    long held = witnessed.held(peer);
    return others
        .ask(peer, new Inquiry(self, applied.index(), witnessed.found(peer)))
        .thenApply(
            reply ->
                reply instanceof Given(var testimony)
                    ? new Given(testimony.knowing(peer, held))
                    : reply);
  }

  private Reply hear(String peer, LogPosition applied, Reply reply) {
    if (reply instanceof Given(var testimony)) {
      try {
        var spans = rows.hashes().upTo(Math.min(applied.index(), testimony.applied()), SPANS);
        weigh(peer, testimony, testimony.contradicts(applied, spans));
      } catch (UncheckedIOException | CorruptRowException | IllegalStateException unread) {
        LOG.debug("{}: cannot read the hashes: {}", group, Reason.of(unread));
        return hear(peer, applied, Absent.UNABLE);
      }
    } else if (heard.remove(peer) != null && reply != Absent.SLOW) {
      // It may come back with another disk.
      cleared.remove(peer);
    }
    if (reply instanceof Given || reply == Absent.UNABLE) {
      cleared.put(peer, nanoTime.getAsLong());
    }
    return reply;
  }

  private void weigh(String peer, Testimony testimony, boolean differs) {
    if (witnessed.setFound(peer, differs)) {
      // Tells it now, since this node may be about to stop.
      ask(peer, rows.applied()).join();
    }
    heard.put(peer, testimony);
    if (!witnessed.differs(peer)) {
      noteHeld(testimony.askerHeld(), testimony.last().term());
    }
  }

  private synchronized void noteHeld(long held, long witnessTerm) {
    var now = standing();
    if (now.isPresent() && held > reach(now.get())) {
      LOG.warn(
          "{}: this replica ends with entry {}, but once had entry {}: its disk went back in time."
              + " Its vote does not count until it has caught up",
          group,
          last(now.get()).index(),
          held);
      goal = -1;
      lostTerm = Math.max(lostTerm, witnessTerm);
      witnessed.setRolledBack(true);
      lost = held;
    }
  }

  private synchronized void conclude() {
    var now = standing();
    witnessed.retain(others::has);
    if (witnessed.rolledBack() && now.filter(this::hasCaughtUp).isPresent()) {
      LOG.info("{}: this replica has caught up, and its vote counts again", group);
      witnessed.setRolledBack(false);
    }
    var diverged = new HashSet<>(witnessed.diverged());
    var rolledBack = new HashSet<>(witnessed.rolledBack() ? Set.of(self) : Set.<String>of());
    heard.forEach(
        (peer, testimony) -> {
          if (!witnessed.differs(peer)) {
            testimony.diverged().stream().filter(others::has).forEach(diverged::add);
          }
          if (testimony.state() == State.ROLLED_BACK) {
            rolledBack.add(peer);
          }
        });
    if (!doubts.diverged().containsAll(diverged)) {
      LOG.error(
          "{}: the replicas {} have applied other writes than this one; see coffer status",
          group,
          diverged);
    }
    var before = doubts;
    doubts = new Doubts(diverged, rolledBack, now.filter(this::isOutvoted).isPresent());
    if (!doubts.equals(before)) {
      doubted.run();
    }
  }

  /** A leader's commit index covers earlier terms only with an entry of its own term. */
  private boolean hasCaughtUp(LogStanding now) {
    long term = Math.max(now.applied().term(), rows.applied().term());
    return now.leads() || (goal >= 0 && now.applied().index() >= goal && term == now.term());
  }

  /** By those that answer now, so that the operator can start this side by stopping the other. */
  private boolean isOutvoted(LogStanding now) {
    long against =
        now.voters().stream().filter(heard::containsKey).filter(witnessed::found).count();
    var leaders =
        heard.entrySet().stream()
            .filter(of -> of.getValue().leads())
            .map(Map.Entry::getKey)
            .toList();
    return 2 * against > now.voters().size()
        || (!now.leads() && !leaders.isEmpty() && leaders.stream().allMatch(witnessed::found));
  }

  @Override
  public boolean admitsLeader(String peer, long term, long committed) {
    if (!admits(peer) || (witnessed.rolledBack() && term < lostTerm)) {
      return false;
    }
    cleared.put(peer, nanoTime.getAsLong());
    if (goal < 0) {
      goal = committed;
    }
    return true;
  }

  /**
   * Where the candidate or this replica may have lost entries, any other voter may be the last that
   * has them. So all must answer, and none may be ahead of the candidate.
   */
  @Override
  public boolean admitsCandidate(String peer) {
    if (!admits(peer)) {
      return false;
    }
    if (bothAreSound(peer)) {
      return true;
    }
    round();
    var candidate = heard.get(peer);
    return !witnessed.differs(peer)
        && (bothAreSound(peer)
            || (candidate != null
                && otherVoters().stream().allMatch(voter -> covers(candidate, voter))));
  }

  private boolean bothAreSound(String peer) {
    var testimony = heard.get(peer);
    return state() == State.SOUND && (testimony == null || testimony.state() == State.SOUND);
  }

  private boolean covers(Testimony candidate, String voter) {
    var testimony = heard.get(voter);
    return testimony != null && testimony.peer().equals(voter) && candidate.covers(testimony);
  }

  private boolean admits(String peer) {
    if (!isCleared(peer) && !witnessed.differs(peer)) {
      if (!others.has(peer)) {
        // It has joined since these rows were written, so the known voters stand in for it.
        round();
        if (heard.keySet().stream().anyMatch(witnessed::found)) {
          return false;
        }
      } else {
        long since = nanoTime.getAsLong();
        compare(Set.of(peer));
        while (!closed && !isCleared(peer) && within(SENDER_MAX, since)) {
          LockSupport.parkNanos(RETRY.toNanos());
          compare(Set.of(peer));
        }
      }
      if (closed) {
        return false;
      }
      cleared.put(peer, nanoTime.getAsLong());
    }
    return !witnessed.differs(peer) && !doubts.outvoted();
  }

  private boolean isCleared(String peer) {
    var at = cleared.get(peer);
    return at != null && within(FRESH, at);
  }

  private boolean within(Duration limit, long since) {
    return nanoTime.getAsLong() - since < limit.toNanos();
  }

  /** Stores what a restart must not forget. Blocks. */
  void save() {
    if (!closed) {
      standing();
      witnessed.retain(others::has);
      witnessed.save();
    }
  }

  void close() {
    save();
    closed = true;
  }
}
