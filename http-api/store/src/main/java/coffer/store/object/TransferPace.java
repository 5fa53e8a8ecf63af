package coffer.store.object;

import org.apache.pekko.util.ByteString;

/**
 * What the store knows of the speed of a transfer's client. A fast client is served with buffers of
 * several MiB, for which the node has admitted it. A slow one gives that admission to others, so
 * its transfer must hold next to nothing while it waits for the client.
 */
public interface TransferPace {
  /** For transfers inside the node, such as copies. */
  TransferPace FAST = new TransferPace() {};

  /** Whether the client is slow now. It may become fast again. */
  default boolean isSlow() {
    return false;
  }

  /** Sets what runs each time that the client becomes slow. It must not block. */
  default void onSlow(Runnable releaseBuffers) {}

  /** The most bytes that a download should emit as its next element. */
  default int pieceBytes() {
    return Integer.MAX_VALUE;
  }

  /**
   * Announces a download's next element. The receipt runs once nothing reads this element or an
   * earlier one any more, or never if that is not known. It must not block.
   */
  default void whenSent(ByteString piece, Runnable receipt) {}

  /** Keeps the transfer admitted at any speed, because it holds memory that it cannot release. */
  default void keepAdmitted() {}

  /**
   * Treats the client as slow from now on, because its account has used up its share of the
   * buffers. It must not block.
   */
  default void keepSlow() {}
}
