package coffer.node.storage.store;

import coffer.node.peer.Member;
import coffer.node.runtime.dispatch.SerialExecutor;
import coffer.node.storage.piece.PlacedPiece;
import coffer.stage.StageFailure;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The questions of one search for the pieces of a blob: to the likely nodes, then to all, and then
 * once more to those that answered, since a piece that moves can be missed at both of its ends.
 * Last, the slots that seem empty are read: only a read tells that a drive is away. Used in the
 * serial executor of the search.
 */
final class Lookups {
  private enum Round {
    NONE,
    LIKELY,
    ALL,
    AGAIN,
    SLOTS
  }

  private final Whereabouts whereabouts;
  private final SerialExecutor serial;
  private final Runnable changed;
  private final List<Member> reached = new ArrayList<>();
  private final List<Throwable> failures = new ArrayList<>();
  private Round round = Round.NONE;
  private int pending;

  /**
   * @param changed runs after each answer or failure
   */
  Lookups(Whereabouts whereabouts, SerialExecutor serial, Runnable changed) {
    this.whereabouts = whereabouts;
    this.serial = serial;
    this.changed = changed;
  }

  /** Asks further nodes unless answers are pending; false when there is nothing left to learn. */
  boolean goOn() {
    while (pending == 0) {
      switch (round) {
        case NONE -> ask(Round.LIKELY, whereabouts.likelyNodes());
        case LIKELY -> widen();
        case ALL -> ask(Round.AGAIN, List.copyOf(reached));
        case AGAIN -> probe();
        case SLOTS -> {
          return false;
        }
      }
    }
    return true;
  }

  /** Asks all nodes, without waiting any longer for the likely ones. */
  void widen() {
    if (round == Round.LIKELY) {
      ask(Round.ALL, whereabouts.allNodes());
    }
  }

  /** Whether the piece's node has answered when all were asked. */
  boolean hasReached(PlacedPiece piece) {
    return reached.stream().anyMatch(piece::isOn);
  }

  /** Why nodes that may have pieces did not say so. */
  List<Throwable> failures() {
    return failures;
  }

  private void ask(Round next, List<Member> nodes) {
    round = next;
    pending += nodes.size();
    for (var node : nodes) {
      (next == Round.LIKELY ? whereabouts.askOnce(node) : whereabouts.ask(node))
          .whenComplete((nothing, failed) -> serial.execute(() -> answered(next, node, failed)));
    }
  }

  private void probe() {
    round = Round.SLOTS;
    // A node that has failed already is not waited for again.
    var slots = failures.isEmpty() ? whereabouts.emptySlots() : List.<PlacedPiece>of();
    pending += slots.size();
    for (var slot : slots) {
      whereabouts
          .probe(slot)
          .whenComplete(
              (nothing, failed) ->
                  serial.execute(() -> answered(Round.SLOTS, slot.node(), failed)));
    }
  }

  private void answered(Round asked, Member node, @Nullable Throwable failed) {
    pending--;
    if (failed != null && asked != Round.LIKELY) {
      failures.add(StageFailure.cause(failed));
    } else if (asked == Round.ALL) {
      reached.add(node);
    }
    changed.run();
  }
}
