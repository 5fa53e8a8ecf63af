package coffer.node.cluster.census;

import coffer.node.peer.placement.Slot;
import java.util.List;
import java.util.stream.Stream;

/**
 * The pieces of one blob, as the nodes have reported them.
 *
 * @param slots the pieces that it should have, and their nodes
 * @param sound the complete pieces without known damage, on nodes that answer
 * @param readOnly the sound pieces on drives that serve only reads, if the blob is readable only
 *     with these
 * @param state see {@link BlobVerdict}
 */
public record Holding(
    List<Slot> slots, List<Slot> sound, List<Slot> damaged, List<Slot> readOnly, State state) {

  /** The states of a blob, from good to bad. */
  public enum State {
    WHOLE,
    /** It waits for a move or a conversion, and is safe meanwhile. */
    MOVING,
    /** It has enough pieces, but they may share more nodes or zones than they should. */
    MISPLACED,
    /** It can be read, and has fewer spare pieces than it should. */
    DEGRADED,
    /** It can be read, and has no spare piece although it should. */
    AT_RISK,
    /** It cannot be read until a node or a drive is back. */
    UNAVAILABLE,
    /** All nodes and drives answer, and their sound pieces do not make up the blob. */
    LOST;

    public boolean isReadable() {
      return this != UNAVAILABLE && this != LOST;
    }

    boolean hasFullRedundancy() {
      return this == WHOLE || this == MOVING;
    }
  }

  public Holding {
    slots = List.copyOf(slots);
    sound = List.copyOf(sound);
    damaged = List.copyOf(damaged);
    readOnly = List.copyOf(readOnly);
  }

  /** The pieces that a download can use. */
  public List<Slot> readable() {
    return Stream.concat(sound.stream(), readOnly.stream()).toList();
  }

  /** The slots without a sound piece. */
  public List<Slot> lacking() {
    return slots.stream().filter(slot -> !sound.contains(slot)).toList();
  }
}
