package coffer.node.cluster.status;

import coffer.node.cluster.status.Presence.State;
import coffer.node.peer.Contact;
import coffer.node.peer.Member;
import coffer.node.peer.Members;
import coffer.node.peer.PeerCalls;
import coffer.node.peer.PeerException;
import coffer.node.runtime.clock.AwakeTime;
import coffer.stage.Reason;
import coffer.stage.StageFailure;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;
import java.util.function.ObjLongConsumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The monitor of the other nodes, which asks them for their reports and judges their {@link
 * Presence}. It logs once that a node is down, and once that it is back, so that failed calls need
 * not be logged. Never blocks; safe for use by several threads.
 */
public final class Reachability {
  /** The pause between the calls of {@link #tick}. */
  public static final Duration TICK = Duration.ofMillis(250);

  /** For how long the status waits for new reports. */
  public static final Duration WAIT = Duration.ofMillis(600);

  private static final Logger LOG = LoggerFactory.getLogger(Reachability.class);
  private static final Duration ASK_PAUSE = Duration.ofSeconds(1);

  /** A question may hang on a connection that is dead, so another follows. */
  private static final Duration ASK_AGAIN = Duration.ofSeconds(3);

  /** If a report is so old although its node is not slow, this node has not run. */
  private static final Duration STALLED_AFTER = Presence.SLOW_AFTER.plusSeconds(1);

  private static final int QUESTIONS_MAX = 3;

  private final Members members;
  private final PeerCalls calls;
  private final Supplier<byte[]> questions;
  private final ObjLongConsumer<NodeStatus> answers;
  private final LongSupplier nanoTime;
  private final AwakeTime awake;
  private final Map<String, Watched> watched = new HashMap<>();
  private volatile Set<String> unheard = Set.of();

  // Guarded by this.
  private Duration now = Duration.ZERO;
  private long changes;

  /**
   * What has been heard of the other nodes.
   *
   * @param byNode the last reports of those that are not down
   * @param unjudged ids of those that have neither reported nor been found down yet
   */
  public record Heard(Map<String, NodeStatus> byNode, Recency recency, Set<String> unjudged) {}

  /** Guarded by the monitor. */
  private static final class Watched {
    private final Presence presence;
    private final List<Question> open = new ArrayList<>();
    private @Nullable Question latest;
    private @Nullable Question answered;
    private @Nullable Edition edition;
    private boolean failed;
    private boolean loggedDown;

    private Watched(Duration now) {
      presence = new Presence(now);
    }
  }

  private record Question(Duration at, long atNanos, CompletableFuture<Void> over) {}

  /**
   * @param questions gives the body of each question
   * @param answers receives each report, with the time at which it was asked for
   * @param nanoTime a monotonic clock
   */
  public Reachability(
      Members members,
      PeerCalls calls,
      Supplier<byte[]> questions,
      ObjLongConsumer<NodeStatus> answers,
      LongSupplier nanoTime) {
    this.members = members;
    this.calls = calls;
    this.questions = questions;
    this.answers = answers;
    this.nanoTime = nanoTime;
    awake = new AwakeTime(nanoTime, TICK);
  }

  /**
   * Judges all nodes, and asks those that are due. For one thread.
   *
   * @param heard whether there is a new sign of a node other than its answers
   * @param own this node's last report
   */
  public void tick(Predicate<Member> heard, NodeStatus own) {
    var others = members.others();
    var signs = new HashMap<String, Boolean>();
    others.forEach(member -> signs.put(member.nodeId(), heard.test(member)));
    var due = new ArrayList<Member>();
    synchronized (this) {
      now = now.plus(awake.tick());
      watched.keySet().retainAll(signs.keySet());
      for (var member : others) {
        var id = member.nodeId();
        var contact = calls.contact(member);
        boolean vouched = contact == Contact.SILENT && isVouchedFor(id, own);
        var node = watched(member);
        node.presence.tick(
            new Presence.Signs(contact, signs.getOrDefault(id, false), vouched), now);
        log(member, "it sends no report");
        if (isDue(node)) {
          due.add(member);
        }
      }
      unheard = ids(node -> node.presence.unheard());
    }
    due.forEach(
        member -> {
          var _ = ask(member, false);
        });
  }

  /** A voter forgets a leader that it does not hear from. */
  private boolean isVouchedFor(String id, NodeStatus own) {
    return own.follows(id)
        || watched.values().stream()
            .filter(node -> node.presence.state(now) == State.UP)
            .flatMap(node -> node.presence.report().stream())
            .anyMatch(other -> !other.id().equals(id) && (other.hears(id) || other.follows(id)));
  }

  private boolean isDue(Watched node) {
    var pause = node.open.isEmpty() ? ASK_PAUSE : ASK_AGAIN;
    return node.latest == null || now.minus(node.latest.at()).compareTo(pause) >= 0;
  }

  /** Asks all nodes now; completes when those that may answer have answered or failed. */
  public CompletableFuture<Void> askAll() {
    var awaited = new ArrayList<CompletableFuture<Void>>();
    members.others().forEach(member -> awaited.add(ask(member, true)));
    return CompletableFuture.allOf(awaited.toArray(CompletableFuture[]::new));
  }

  private CompletableFuture<Void> ask(Member member, boolean probeFirst) {
    Watched node;
    Question question;
    boolean hopeless;
    Optional<Edition> known;
    synchronized (this) {
      node = watched(member);
      hopeless = node.presence.state(now) == State.DOWN && calls.contact(member) == Contact.SILENT;
      if (node.open.size() >= QUESTIONS_MAX) {
        return hopeless ? CompletableFuture.completedFuture(null) : node.open.getLast().over();
      }
      question = new Question(now, nanoTime.getAsLong(), new CompletableFuture<>());
      node.open.add(question);
      node.latest = question;
      known = Optional.ofNullable(node.edition);
    }
    var query = known.map(Edition::query).orElse(Edition.FIRST_QUERY);
    var news = questions.get();
    var reply =
        probeFirst
            ? ReportRoutes.AFTER_PROBES.ask(calls, member, news)
            : ReportRoutes.EDITION.ask(calls, member, new ReportRoutes.EditionRequest(query, news));
    var _ =
        reply
            .thenApply(
                answer -> known.isPresent() ? known.get().next(answer) : Edition.read(answer))
            .whenComplete(
                (edition, failure) -> {
                  ended(member, node, question, edition, failure);
                  question.over().complete(null);
                })
            .thenAccept(edition -> answers.accept(edition.report(), question.atNanos()));
    return hopeless ? CompletableFuture.completedFuture(null) : question.over();
  }

  private synchronized void ended(
      Member member,
      Watched node,
      Question question,
      @Nullable Edition edition,
      @Nullable Throwable failure) {
    node.open.remove(question);
    if (node.answered != null && node.answered.atNanos() - question.atNanos() > 0) {
      return;
    }
    node.failed = edition == null;
    if (edition == null || node.edition == null || !edition.repeats(node.edition)) {
      changes++;
    }
    // After a failure the whole report is asked for, in case the answer could not be read.
    node.edition = edition;
    if (edition != null) {
      node.answered = question;
      node.presence.reported(edition.report(), question.at(), now);
      log(member, "");
    } else if (failure != null && isRefusal(member, StageFailure.cause(failure))) {
      node.presence.refused(now);
      log(member, Reason.of(failure));
    }
  }

  private boolean isRefusal(Member member, Throwable failure) {
    return calls.contact(member) == Contact.REFUSING || failure instanceof PeerException.Refused;
  }

  private void log(Member member, String reason) {
    var node = watched(member);
    boolean down = node.presence.state(now) == State.DOWN;
    if (down == node.loggedDown) {
      return;
    }
    node.loggedDown = down;
    var name = member.label() + " at " + member.host() + ":" + member.port();
    if (down) {
      LOG.warn("node {} does not answer and will be avoided: {}", name, reason);
    } else {
      LOG.info("node {} answers again", name);
    }
  }

  /**
   * A number that stays the same while all other nodes are up, answer in time, and repeat their
   * reports apart from clocks and the use of drives; empty unless the first two hold now.
   */
  public synchronized OptionalLong steadyState() {
    for (var node : watched.values()) {
      if (!is(node, State.UP) || isLate(node) || isOlder(node.answered, STALLED_AFTER)) {
        return OptionalLong.empty();
      }
    }
    return OptionalLong.of(changes);
  }

  /** The present judgement. */
  public synchronized Heard heard() {
    members.others().forEach(this::watched);
    var byNode = new HashMap<String, NodeStatus>();
    watched.forEach((id, node) -> node.presence.report().ifPresent(own -> byNode.put(id, own)));
    var unjudged = in(State.UNJUDGED);
    var slow = new HashSet<>(in(State.SLOW));
    slow.addAll(unjudged);
    if (!ids(node -> is(node, State.UP) && isOlder(node.answered, STALLED_AFTER)).isEmpty()) {
      slow.add(members.self().nodeId());
    }
    var late = new HashSet<>(slow);
    late.addAll(ids(node -> is(node, State.UP) && isLate(node)));
    var newlyDown = ids(node -> node.presence.isNewlyDown(now));
    return new Heard(byNode, new Recency(slow, late, newlyDown, Set.of()), unjudged);
  }

  private boolean isLate(Watched node) {
    long since = node.answered == null ? Long.MIN_VALUE : node.answered.atNanos();
    return node.failed
        || node.open.stream()
            .anyMatch(question -> question.atNanos() >= since && isOlder(question, WAIT));
  }

  private boolean isOlder(@Nullable Question question, Duration age) {
    return question != null && nanoTime.getAsLong() - question.atNanos() >= age.toNanos();
  }

  /** Ids of the other nodes of which this one has no present sign. Takes no lock. */
  public Set<String> unheard() {
    return unheard;
  }

  /** Whether the node is up, or another one that is up hears from it. */
  public synchronized boolean isHeardByAny(String nodeId) {
    return watched.values().stream()
        .filter(node -> is(node, State.UP))
        .flatMap(node -> node.presence.report().stream())
        .anyMatch(report -> report.id().equals(nodeId) || report.hears(nodeId));
  }

  /** Number of other nodes that have reported, and are not down. */
  public synchronized int reached() {
    return ids(node -> node.presence.report().isPresent()).size();
  }

  private Watched watched(Member member) {
    return watched.computeIfAbsent(member.nodeId(), _ -> new Watched(now));
  }

  private boolean is(Watched node, State state) {
    return node.presence.state(now) == state;
  }

  private Set<String> in(State state) {
    return ids(node -> is(node, state));
  }

  private Set<String> ids(Predicate<Watched> matches) {
    var ids = new ArrayList<String>();
    watched.forEach(
        (id, node) -> {
          if (matches.test(node)) {
            ids.add(id);
          }
        });
    return ids.isEmpty() ? Set.of() : Set.copyOf(ids);
  }
}
