package coffer.node.cluster.census;

import coffer.node.peer.Member;
import java.util.List;

/**
 * The copies of one blob, as the nodes have reported them. Pure.
 *
 * @param targets the nodes that should have a copy
 * @param wanted the number of copies that it should have; more than the targets while nodes join
 * @param sound the nodes that answer and have a complete copy without known damage
 * @param damaged the nodes that answer and have a damaged copy
 * @param unasked whether a node that may have a copy does not answer
 */
public record Holding(
    List<Member> targets, int wanted, List<Member> sound, List<Member> damaged, boolean unasked) {

  /** The states of a blob, from good to bad. */
  public enum State {
    WHOLE,
    /** It has enough copies, but not all on the nodes that should have them. */
    MISPLACED,
    /** It can be read, from fewer copies than it should have. */
    DEGRADED,
    /** It cannot be read until a node is back. */
    UNAVAILABLE,
    /** All nodes answer, and none has a sound copy. */
    LOST
  }

  public Holding {
    targets = List.copyOf(targets);
    sound = List.copyOf(sound);
    damaged = List.copyOf(damaged);
  }

  public State state() {
    if (sound.isEmpty()) {
      return unasked ? State.UNAVAILABLE : State.LOST;
    }
    if (sound.size() < wanted) {
      return State.DEGRADED;
    }
    return lacking().isEmpty() ? State.WHOLE : State.MISPLACED;
  }

  /** The targets without a sound copy. */
  public List<Member> lacking() {
    return targets.stream().filter(target -> !sound.contains(target)).toList();
  }
}
