package coffer.node.cluster.presence;

import coffer.node.cluster.report.Edition;
import coffer.node.cluster.report.NodeReport;
import coffer.node.cluster.report.PeerView.Link;
import coffer.node.cluster.report.PeerView.LinkFault;
import coffer.node.cluster.report.PeerView.Port;
import coffer.node.cluster.report.Recency;
import coffer.node.peer.Contact;
import coffer.node.peer.Member;
import coffer.node.peer.Members;
import coffer.node.runtime.clock.AwakeTime;
import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiPredicate;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

/**
 * The evidence about the other members, one row for each, and the judgements that follow from it.
 * Only the {@link PeerMonitor} adds evidence. It makes no calls and never blocks; safe for use by
 * several threads.
 */
public final class PeerTable {
  /** The pause between two observations of all nodes. */
  public static final Duration TICK = Duration.ofMillis(250);

  /** For how long the status waits for new reports. A node that takes longer is late. */
  public static final Duration WAIT = Duration.ofMillis(600);

  /** If a report is so old although its node is not slow, this node has not run. */
  private static final Duration STALLED_AFTER = Recency.SLOW_AFTER.plusSeconds(1);

  /**
   * What has been heard of the other nodes.
   *
   * @param byNode the last reports of those that are not down
   * @param unjudged ids of those that have neither reported nor been found down yet
   */
  public record Heard(Map<String, NodeReport> byNode, Recency recency, Set<String> unjudged) {}

  private final LongSupplier nanoTime;

  @GuardedBy("this")
  private final AwakeTime awake;

  @GuardedBy("this")
  private final Map<String, PeerEvidence> rows = new TreeMap<>();

  /** The time for which this node has been awake. */
  @GuardedBy("this")
  private Duration now = Duration.ZERO;

  /** The number of answers and failures that did not repeat the report before them. */
  @GuardedBy("this")
  private long changes;

  private volatile Set<String> unheard = Set.of();

  /**
   * @param nanoTime a monotonic clock
   */
  public PeerTable(LongSupplier nanoTime) {
    this.nanoTime = nanoTime;
    awake = new AwakeTime(nanoTime, TICK);
  }

  /**
   * Lets a tick pass, and returns the ids of the nodes that are due for a question.
   *
   * @param signs of all other members, by id
   * @param own this node's last report
   */
  synchronized Set<String> observe(Map<String, PeerEvidence.Signs> signs, NodeReport own) {
    now = now.plus(awake.tick());
    rows.keySet().retainAll(signs.keySet());
    for (var its : signs.entrySet()) {
      var id = its.getKey();
      // A voter forgets a leader that it does not hear from, so following one vouches for it.
      boolean vouchedFor =
          its.getValue().contact() == Contact.SILENT
              && (own.follows(id)
                  || anyUp(
                      other -> !other.id().equals(id) && (other.hears(id) || other.follows(id))));
      row(id).observe(its.getValue(), vouchedFor, now);
    }
    unheard = ids((row, _) -> row.isUnheard());
    return ids((row, at) -> row.questions().isDue(at));
  }

  /** Begins a question to a node, unless too many are open. */
  synchronized Optional<ReportQuestions.Asked> beginQuestion(String nodeId) {
    return row(nodeId).questions().begin(now, nanoTime.getAsLong());
  }

  /** Completes when the latest question to a node is over. */
  synchronized CompletableFuture<Void> latestQuestion(String nodeId) {
    return row(nodeId).questions().latestOver();
  }

  synchronized void answered(String nodeId, ReportQuestions.Asked question, Edition answer) {
    var row = rows.get(nodeId);
    if (row != null && row.questions().close(question)) {
      changes += row.questions().answered(question, answer) ? 0 : 1;
      row.reported(answer.report(), question.at(), now);
    }
  }

  /**
   * @param refused whether the node takes no connections, or no questions since it is starting
   */
  synchronized void failed(String nodeId, ReportQuestions.Asked question, boolean refused) {
    var row = rows.get(nodeId);
    if (row != null && row.questions().close(question)) {
      changes++;
      row.questions().failed();
      if (refused) {
        row.markDown(now);
      }
    }
  }

  /** Notes the links that fail now, and returns them with whether each has failed for long. */
  synchronized List<LinkFault> observeLinks(Set<Link> failing) {
    var faults = new ArrayList<LinkFault>();
    for (var row : rows.entrySet()) {
      for (var port : Port.values()) {
        var link = new Link(row.getKey(), port);
        boolean fails = failing.contains(link);
        boolean lasting =
            row.getValue().observePort(port, fails, () -> isHeardByAny(link.nodeId()), now);
        if (fails) {
          faults.add(new LinkFault(link, lasting));
        }
      }
    }
    return faults;
  }

  private synchronized boolean isHeardByAny(String nodeId) {
    return anyUp(report -> report.id().equals(nodeId) || report.hears(nodeId));
  }

  /** The judgement of one node. */
  public synchronized PeerState state(String nodeId) {
    var row = rows.get(nodeId);
    return row == null ? PeerState.UNJUDGED : row.state(now);
  }

  /** The reports of the other members, and their age. */
  public Heard heard(Members members) {
    var others = members.others().stream().map(Member::nodeId).toList();
    return heard(members.self().nodeId(), others);
  }

  private synchronized Heard heard(String self, List<String> others) {
    for (var id : others) {
      row(id);
    }
    long nanos = nanoTime.getAsLong();
    var byNode = new HashMap<String, NodeReport>();
    rows.forEach((id, row) -> row.report().ifPresent(report -> byNode.put(id, report)));
    var unjudged = ids((row, at) -> row.state(at) == PeerState.UNJUDGED);
    var slow = new HashSet<>(ids((row, at) -> row.state(at) == PeerState.SLOW));
    slow.addAll(unjudged);
    if (!ids((row, at) ->
            row.state(at) == PeerState.UP && row.questions().isAnswerOlder(STALLED_AFTER, nanos))
        .isEmpty()) {
      slow.add(self);
    }
    var late = new HashSet<>(slow);
    late.addAll(
        ids((row, at) -> row.state(at) == PeerState.UP && row.questions().areLate(WAIT, nanos)));
    return new Heard(
        byNode, new Recency(slow, late, ids(PeerEvidence::isNewlyDown), Set.of()), unjudged);
  }

  /**
   * A number that stays the same while all other nodes are up, answer in time, and repeat their
   * reports apart from clocks and the use of drives; empty unless the first two hold now.
   */
  public synchronized OptionalLong steadyState() {
    long nanos = nanoTime.getAsLong();
    for (var row : rows.values()) {
      if (row.state(now) != PeerState.UP
          || row.questions().areLate(WAIT, nanos)
          || row.questions().isAnswerOlder(STALLED_AFTER, nanos)) {
        return OptionalLong.empty();
      }
    }
    return OptionalLong.of(changes);
  }

  /** Ids of the other nodes of which this one has no present sign. Takes no lock. */
  public Set<String> unheard() {
    return unheard;
  }

  /**
   * Whether calls have passed in both directions in the last seconds; false for an unknown node.
   */
  public synchronized boolean isLinked(String nodeId) {
    var row = rows.get(nodeId);
    return row != null && row.isLinked(now);
  }

  /** Ids of the nodes that have not both called this one and answered it for seconds, sorted. */
  public synchronized List<String> unlinked() {
    return ids((row, at) -> !row.isLinked(at)).stream().sorted().toList();
  }

  /** Number of other nodes that have reported, and are not down. */
  public synchronized int reached() {
    return ids((row, _) -> row.report().isPresent()).size();
  }

  @GuardedBy("this")
  private PeerEvidence row(String nodeId) {
    var row = rows.get(nodeId);
    if (row == null) {
      row = new PeerEvidence(now);
      rows.put(nodeId, row);
    }
    return row;
  }

  /** Whether the report of any node that is up matches. */
  @GuardedBy("this")
  private boolean anyUp(Predicate<NodeReport> matches) {
    for (var row : rows.values()) {
      if (row.state(now) == PeerState.UP && row.report().filter(matches).isPresent()) {
        return true;
      }
    }
    return false;
  }

  /** The ids of the rows that match at the present time. */
  @GuardedBy("this")
  private Set<String> ids(BiPredicate<PeerEvidence, Duration> matches) {
    var ids = new ArrayList<String>();
    for (var row : rows.entrySet()) {
      if (matches.test(row.getValue(), now)) {
        ids.add(row.getKey());
      }
    }
    return Set.copyOf(ids);
  }
}
