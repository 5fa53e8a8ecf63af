package coffer.node.cluster.report;

import coffer.node.peer.placement.GroupDirectory;
import coffer.node.peer.placement.Scope;
import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.time.Duration;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Whether a node can serve any bucket: whether it reaches the leader of the region, or of a zone
 * that has buckets, and is not {@linkplain #isCutOff cut off} from another. An election does not
 * count, since a load balancer would take all nodes out for it at once. Safe for use by several
 * threads.
 */
public final class Readiness {
  /** Longer than an election, and shorter than the time for which requests wait for one. */
  static final Duration GRACE = Duration.ofSeconds(5);

  private final LongSupplier nanoTime;

  @GuardedBy("this")
  private boolean served;

  @GuardedBy("this")
  private long servedAt;

  /**
   * @param nanoTime a monotonic clock
   */
  public Readiness(LongSupplier nanoTime) {
    this.nanoTime = nanoTime;
  }

  /**
   * Decides by {@link #serves}, now and at the calls before; to be called every second at least.
   */
  public synchronized boolean ready(boolean serves) {
    if (serves) {
      served = true;
      servedAt = nanoTime.getAsLong();
    }
    return served && nanoTime.getAsLong() - servedAt < GRACE.toNanos();
  }

  /**
   * Whether the node can serve a bucket at this moment. Pure.
   *
   * @param unasked ids of the nodes that have neither reported nor been found down yet
   */
  public static boolean serves(String self, Reports reports, Set<String> unasked) {
    var own = reports.byNode().get(self);
    // The other index nodes answer for a replica of theirs that went back in time.
    if (own != null
        && own.groups().stream()
            .filter(group -> !group.name().equals(GroupDirectory.OBJECTS))
            .anyMatch(group -> group.rolledBack().contains(self))) {
      // Its keys, users and policies are outdated.
      return false;
    }
    return groupsInUse(reports)
        .anyMatch(
            group ->
                follows(self, group, reports, unasked)
                    || reports.byNode().keySet().stream()
                        .filter(id -> id.equals(self) || !reports.isSlow(id))
                        .anyMatch(id -> reports.leads(id, group)));
  }

  /**
   * Whether one of the node's groups, or that of the index nodes, has a leader, but writes through
   * this node fail: it cannot call that leader, or it leads and can send copies to no other voter.
   * Raft has a port of its own, so its heartbeats prove neither. Pure.
   *
   * @param reachable whether the node with this id answers calls
   */
  public static boolean isCutOff(String self, Reports reports, Predicate<String> reachable) {
    Predicate<String> isReachablePeer = id -> !id.equals(self) && reachable.test(id);
    Predicate<NodeReport.Group> canWrite =
        replica ->
            replica.leader().equals(self)
                ? replica.voters().size() == 1
                    || replica.voters().stream().anyMatch(isReachablePeer)
                : isReachablePeer.test(replica.leader());
    return groupsInUse(reports)
        .filter(
            group ->
                group.equals(GroupDirectory.OBJECTS) || reports.replica(self, group).isPresent())
        .map(reports::ledVoters)
        .anyMatch(voters -> !voters.isEmpty() && voters.stream().noneMatch(canWrite));
  }

  private static Stream<String> groupsInUse(Reports reports) {
    return reports.directory().groups().stream()
        .filter(
            group ->
                group.scope() instanceof Scope.Region
                    || !reports.emptyGroups().contains(group.name()))
        .map(GroupDirectory.Group::name);
  }

  /** A voter forgets a leader that it does not hear from; a listener does not. */
  private static boolean follows(String self, String group, Reports reports, Set<String> unasked) {
    return reports
        .replica(self, group)
        .filter(own -> !own.leader().isEmpty())
        .filter(own -> own.voters().contains(self) || unasked.contains(own.leader()))
        .isPresent();
  }
}
