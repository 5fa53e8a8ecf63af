package coffer.node.cluster.status;

import coffer.node.peer.placement.Scope;
import java.time.Duration;
import java.util.Set;
import java.util.function.LongSupplier;

/**
 * Whether a node can serve any bucket: whether it reaches the leader of the region, or of a zone
 * that has buckets. An election does not count, since a load balancer would take all nodes out for
 * it at once. Safe for use by several threads.
 */
public final class Readiness {
  /** Longer than an election, and shorter than the time for which requests wait for one. */
  static final Duration GRACE = Duration.ofSeconds(5);

  private final LongSupplier nanoTime;
  private boolean served;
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
    if (own != null && own.groups().stream().anyMatch(group -> group.rolledBack().contains(self))) {
      // Its keys, users and policies are outdated.
      return false;
    }
    return reports.scopes().stream()
        .filter(
            scope -> scope instanceof Scope.Region || !reports.emptyGroups().contains(scope.id()))
        .map(Scope::id)
        .anyMatch(
            group ->
                follows(self, group, reports, unasked)
                    || reports.byNode().keySet().stream()
                        .filter(id -> id.equals(self) || !reports.isSlow(id))
                        .anyMatch(id -> reports.leads(id, group)));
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
