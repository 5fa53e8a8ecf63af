package coffer.node.cluster.layout;

import coffer.node.index.record.LayoutBasis;
import coffer.node.index.record.NodeCapacity;
import coffer.node.index.record.StoredLayouts;
import coffer.node.peer.Member;
import coffer.node.peer.placement.Code;
import coffer.node.peer.placement.Scope;
import coffer.node.planner.OutPolicy;
import coffer.node.planner.OutPolicy.Presence;
import coffer.node.planner.OutPolicy.Verdict;
import coffer.node.runtime.clock.Intervals;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * For how long nodes have been away or back, and their capacities, on this node's monotonic clock;
 * and the basis of layouts that follows from it. It also counts while another node leads, since
 * frequent elections would otherwise keep every node from going out. For one thread.
 */
final class Observations {
  /** Capacities are stored in steps of this part, so that other people's files move no data. */
  private static final double STEP = 0.05;

  /** A drive may hang for a moment, and a starting node has not counted all its pieces. */
  private static final Duration SETTLED_AFTER_MAX = Intervals.seconds(60);

  /** For so long, a layout waits for a new node that has not told its capacity. */
  private static final Duration NEWCOMER_MAX = Duration.ofMinutes(10);

  /** The time that a node is away does not run under these. */
  private static final Set<Verdict> EXCUSED =
      Set.of(Verdict.MAINTENANCE, Verdict.ZONE_AWAY, Verdict.TOO_MANY_AWAY);

  /** An operator would not guess these, so they are stored for the status. */
  private static final Set<Verdict> STORED =
      Set.of(Verdict.OUT, Verdict.NO_PLACE, Verdict.NO_ROOM, Verdict.TOO_MANY_AWAY);

  private record Seen(boolean up, long sinceNanos) {}

  private final OutPolicy policy;
  private final Duration settledAfter;
  private final Map<String, Seen> seen = new HashMap<>();
  private final Map<String, NodeCapacity> latest = new HashMap<>();
  private final Map<String, Long> differingSinceNanos = new HashMap<>();
  private final Map<String, Long> heirSinceNanos = new HashMap<>();
  private long nowNanos;

  Observations(Duration outAfter) {
    policy = new OutPolicy(outAfter);
    settledAfter = outAfter.compareTo(SETTLED_AFTER_MAX) < 0 ? outAfter : SETTLED_AFTER_MAX;
  }

  /**
   * Takes note of a round as the leader.
   *
   * @param answers the capacities that nodes have just told, by id
   */
  void note(List<Member> members, Set<String> away, Map<String, NodeCapacity> answers, long nanos) {
    latest.putAll(answers);
    notePresence(members, away, nanos);
  }

  /**
   * Takes note of who is away while another node leads, and forgets what only a leader keeps
   * current.
   */
  void follow(List<Member> members, Set<String> away, StoredLayouts stored, long nanos) {
    Stream.of(latest, differingSinceNanos, heirSinceNanos).forEach(Map::clear);
    notePresence(members, away, nanos);
    if (!away.isEmpty()) {
      // This restarts the time of those who are excused, as all are when this node is cut off.
      var _ = absent(members, stored.basis(), codeOf(stored));
    }
  }

  private static Optional<Code> codeOf(StoredLayouts stored) {
    return stored.of(new Scope.Region()).flatMap(layout -> layout.current().code());
  }

  private void notePresence(List<Member> members, Set<String> away, long nanos) {
    nowNanos = nanos;
    var ids = members.stream().map(Member::nodeId).collect(Collectors.toSet());
    Stream.of(seen, latest, differingSinceNanos).forEach(byNode -> byNode.keySet().retainAll(ids));
    for (var id : ids) {
      var now = new Seen(!away.contains(id), nanos);
      seen.merge(id, now, (before, _) -> before.up() == now.up() ? before : now);
    }
  }

  /**
   * The new members whose capacity may be expected soon, and the recent successors that those of
   * other lost nodes may follow.
   */
  Set<String> awaited(LayoutBasis basis) {
    var awaited = new HashSet<String>();
    seen.forEach(
        (id, node) -> {
          if (!basis.capacities().containsKey(id)
              && since(node.sinceNanos()).compareTo(NEWCOMER_MAX) < 0) {
            awaited.add(id);
          }
        });
    heirSinceNanos.forEach(
        (id, nanos) -> {
          if (since(nanos).compareTo(NEWCOMER_MAX) < 0) {
            awaited.add(id);
          }
        });
    return awaited;
  }

  private void noteHeirs(StoredLayouts stored) {
    var ids = seen.keySet();
    if (stored.scopes().values().stream()
        .allMatch(its -> Planning.placed(its.current()).size() <= ids.size())) {
      heirSinceNanos.clear();
    }
    stored.scopes().values().stream()
        .flatMap(its -> Stream.concat(Stream.of(its.current()), its.beforeOut().stream()))
        .filter(before -> Planning.placed(before).size() > ids.size())
        .flatMap(before -> Succession.heirs(before, ids).values().stream())
        .forEach(heir -> heirSinceNanos.putIfAbsent(heir, nowNanos));
  }

  /** The stored basis after the last round. */
  LayoutBasis basis(List<Member> members, StoredLayouts stored, Instant now) {
    noteHeirs(stored);
    var maintenance = new HashMap<>(stored.basis().maintenance());
    maintenance.values().removeIf(end -> !end.isAfter(now));
    maintenance.keySet().removeIf(id -> !id.equals(LayoutBasis.ALL_NODES) && !seen.containsKey(id));
    var basis = stored.basis().withMaintenance(maintenance).withCapacities(settled(stored.basis()));
    return basis.withAbsent(absent(members, basis, codeOf(stored)));
  }

  /** A silent node keeps its last capacity. */
  private Map<String, NodeCapacity> settled(LayoutBasis basis) {
    var capacities = new HashMap<>(basis.capacities());
    capacities.keySet().retainAll(seen.keySet());
    latest.forEach(
        (id, measured) -> {
          var stored = capacities.get(id);
          if (stored == null || stored.drives() != measured.drives()) {
            capacities.put(id, measured);
          } else if (!differ(stored, measured) || !Objects.requireNonNull(seen.get(id)).up()) {
            differingSinceNanos.remove(id);
          } else if (since(differingSinceNanos.computeIfAbsent(id, _ -> nowNanos))
                  .compareTo(settledAfter)
              >= 0) {
            capacities.put(id, measured);
          }
        });
    return capacities;
  }

  private static boolean differ(NodeCapacity stored, NodeCapacity measured) {
    double step = STEP * stored.bytes();
    return stored.workingDrives() != measured.workingDrives()
        || stored.full() != measured.full()
        || Math.abs(stored.bytes() - measured.bytes()) > step
        || Math.abs(stored.usedBytes() - measured.usedBytes()) > step;
  }

  private Map<String, Verdict> absent(
      List<Member> members, LayoutBasis basis, Optional<Code> code) {
    var presence = new HashMap<String, Presence>();
    seen.forEach((id, node) -> presence.put(id, new Presence(node.up(), since(node.sinceNanos()))));
    var maintained =
        basis.maintenance().containsKey(LayoutBasis.ALL_NODES)
            ? seen.keySet()
            : basis.maintenance().keySet();
    var verdicts =
        Topologies.of(new Scope.Region(), members, Topologies.measured(basis, latest))
            .map(topology -> policy.decide(topology, code, presence, maintained))
            .orElse(Map.of());
    var absent = new HashMap<String, Verdict>();
    verdicts.forEach(
        (id, verdict) -> {
          // Else the first node of a zone to return would put the others out.
          if (EXCUSED.contains(verdict)) {
            seen.put(id, new Seen(false, nowNanos));
          }
          if (STORED.contains(verdict)) {
            absent.put(id, verdict);
          }
        });
    return absent;
  }

  private Duration since(long nanos) {
    return Duration.ofNanos(nowNanos - nanos);
  }
}
