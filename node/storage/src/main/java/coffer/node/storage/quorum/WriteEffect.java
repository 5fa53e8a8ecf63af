package coffer.node.storage.quorum;

import coffer.node.peer.Member;

/** What a {@link Transition} asks the writer to do. */
public sealed interface WriteEffect {
  /** Send the piece nothing more, and delete it once its calls have ended. May be repeated. */
  record Delete(int piece) implements WriteEffect {}

  /** Begin a further copy on this node, as the last of the pieces, and send it the blob so far. */
  record AddCopy(Member node) implements WriteEffect {}

  /**
   * Report {@link WriteEvent.Overdue} unless the piece's node answers in time.
   *
   * @param last whether the blob waits for nothing but slower pieces
   */
  record Await(int piece, boolean last) implements WriteEffect {}

  /** Report {@link WriteEvent.FirstStripeOverdue} after a while. */
  record TimeFirstStripe() implements WriteEffect {}

  /** Give this node no shards of new blobs for a while. */
  record Avoid(Member node) implements WriteEffect {}
}
