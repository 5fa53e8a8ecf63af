package coffer.node.storage.quorum;

import coffer.node.peer.Member;
import coffer.store.StoreException;
import java.util.Set;

/** What can happen to a write. A piece is named by its position in {@link QuorumWrite#pieces}. */
public sealed interface WriteEvent {
  /**
   * Each piece has been handed its cells of so many stripes.
   *
   * @param ended whether it has also been handed the end of the blob
   */
  record Sent(int stripes, boolean ended) implements WriteEvent {}

  /** The client is slow, so the first chunk is no longer kept for a spare node. */
  record Paused() implements WriteEvent {}

  /**
   * A node has so many cells of a piece. The answers for one piece come in the order of its calls.
   *
   * @param flushed whether the piece is complete and on its drive
   */
  record Confirmed(int piece, int cells, boolean flushed) implements WriteEvent {}

  /**
   * A call for a piece has failed.
   *
   * @param last whether that call was to finish the piece
   */
  record CallFailed(int piece, Throwable cause, boolean last) implements WriteEvent {}

  /** The patience for an {@link WriteEffect.Await} is used up. */
  record Overdue(int piece) implements WriteEvent {}

  /** The timer of {@link WriteEffect.TimeFirstStripe} has run out. */
  record FirstStripeOverdue() implements WriteEvent {}

  /** These of the {@linkplain QuorumWrite#nodes blob's nodes} are unreachable now. */
  record Unreachable(Set<Member> nodes) implements WriteEvent {}

  /** The caller has abandoned the blob, or something has failed on this node. */
  record Cancelled(StoreException error) implements WriteEvent {}
}
