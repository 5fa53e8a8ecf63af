package coffer.node.index.log;

import java.util.Set;

/**
 * The replicas of a group that cannot be relied on, by Raft peer id, as far as one of them knows.
 *
 * @param diverged those that have applied other entries than this one
 * @param rolledBack those that have lost entries and not caught up yet, perhaps this one
 * @param outvoted whether the group goes on with another history than this replica's
 */
public record Doubts(Set<String> diverged, Set<String> rolledBack, boolean outvoted) {
  public static final Doubts NONE = new Doubts(Set.of(), Set.of(), false);

  public Doubts {
    diverged = Set.copyOf(diverged);
    rolledBack = Set.copyOf(rolledBack);
  }

  public boolean concern(String peer) {
    return diverged.contains(peer) || rolledBack.contains(peer);
  }
}
