package coffer.node.cluster.report;

import java.time.Duration;
import java.util.HashSet;
import java.util.Set;

/**
 * What a node knows of the age of the {@link Reports}, and of the moments before them.
 *
 * @param slow ids of the nodes that are not down, but whose report is seconds old or yet to come
 * @param late ids of those that are slow, or have not answered the latest question in time
 * @param newlyDown ids of the nodes that have been down for seconds only
 * @param wholeScopes ids of the scopes whose blobs were all whole seconds ago, on the same nodes
 *     and drives
 */
public record Recency(
    Set<String> slow, Set<String> late, Set<String> newlyDown, Set<String> wholeScopes) {
  /** The age of its last report from which a node is slow. It is asked every second. */
  public static final Duration SLOW_AFTER = Duration.ofSeconds(3);

  /** All reports are new, and nothing is known of the past. */
  public static final Recency NONE = new Recency(Set.of(), Set.of(), Set.of(), Set.of());

  public Recency {
    slow = Set.copyOf(slow);
    late = Set.copyOf(late);
    newlyDown = Set.copyOf(newlyDown);
    wholeScopes = Set.copyOf(wholeScopes);
  }

  /** A copy in which one more node is slow. */
  public Recency withSlow(String nodeId) {
    return new Recency(with(slow, nodeId), with(late, nodeId), newlyDown, wholeScopes);
  }

  private static Set<String> with(Set<String> ids, String more) {
    var all = new HashSet<>(ids);
    all.add(more);
    return all;
  }

  Recency withWhole(Set<String> scopes) {
    return new Recency(slow, late, newlyDown, scopes);
  }
}
