package coffer.node.cluster.report;

import coffer.node.cluster.census.BlobCensus;
import coffer.node.peer.Member;
import coffer.node.peer.placement.ClusterMap;
import coffer.node.peer.placement.ClusterView;
import coffer.node.peer.placement.Scope;
import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/**
 * The last reports of all nodes, with what must be remembered of earlier ones. Never blocks; safe
 * for several threads.
 */
public final class RecentReports {
  /** For so long after all blobs were whole, a missed write leaves their counts known. */
  public static final Duration WHOLE_HOLDS = Duration.ofSeconds(20);

  private final ClusterView members;
  private final BooleanSupplier known;
  private final LongSupplier nanoTime;

  @GuardedBy("this")
  private final Set<String> emptyGroups = new HashSet<>();

  @GuardedBy("this")
  private final Map<String, Whole> wholeByScope = new HashMap<>();

  private record Whole(BlobCensus.Basis basis, long atNanos) {}

  /**
   * @param known whether this node's index has reached its own row among the members
   * @param nanoTime a monotonic clock
   */
  public RecentReports(ClusterView members, BooleanSupplier known, LongSupplier nanoTime) {
    this.members = members;
    this.known = known;
    this.nanoTime = nanoTime;
  }

  /**
   * Takes note of the reports.
   *
   * @param byNode also this node's
   */
  public synchronized Reports of(Map<String, NodeReport> byNode, Recency recency) {
    noteEmptyGroups(byNode);
    var reports = new Reports(map(), byNode, emptyGroups, recency);
    for (var scope : reports.scopes()) {
      noteWhole(scope, reports);
    }
    return new Reports(
        reports.map(), byNode, emptyGroups, recency.withWhole(wholeByScope.keySet()));
  }

  @GuardedBy("this")
  private void noteWhole(Scope scope, Reports reports) {
    var ofScope = new ScopeReports(scope, reports);
    var basis = ofScope.basis();
    long now = nanoTime.getAsLong();
    if (ofScope.isWhole()) {
      wholeByScope.put(scope.id(), new Whole(basis, now));
    } else {
      wholeByScope.computeIfPresent(
          scope.id(),
          (_, was) ->
              was.basis().equals(basis)
                      && ofScope.isCompared()
                      && now - was.atNanos() < WHOLE_HOLDS.toNanos()
                  ? was
                  : null);
    }
  }

  /** A group is empty if all its replicas that answer say so; without any, it stays as it was. */
  @GuardedBy("this")
  private void noteEmptyGroups(Map<String, NodeReport> byNode) {
    var empty = new HashMap<String, Boolean>();
    for (var status : byNode.values()) {
      var found = status.findings();
      for (var group : status.groups()) {
        empty.merge(
            group.name(),
            !group.voters().isEmpty() && found.emptyGroups().contains(group.name()),
            Boolean::logicalAnd);
      }
    }
    for (var group : empty.entrySet()) {
      if (group.getValue()) {
        emptyGroups.add(group.getKey());
      } else {
        emptyGroups.remove(group.getKey());
      }
    }
  }

  /** Without its row this node is joining, although the members list it as configured. */
  private ClusterMap map() {
    if (known.getAsBoolean()) {
      return members.map();
    }
    var map = members.map();
    var self = members.self().nodeId();
    return new ClusterMap(
        map.members().stream()
            .map(node -> node.nodeId().equals(self) ? node.in(Member.State.JOINING) : node)
            .toList(),
        map.out(),
        map.layouts(),
        map.directory());
  }
}
