package coffer.node.storage.quorum;

import coffer.store.StoreException;

/**
 * The state of a blob that is being written. A stripe is <i>settled</i> when a quorum has confirmed
 * it and no slower piece is awaited for it.
 *
 * <pre>
 * Starting ──▶ Streaming ──▶ Closing ──▶ Durable
 *    │             │
 *    ▼             ▼
 *  Lost        Salvaging ──▶ Salvaged                 any state ──▶ Failed
 * </pre>
 *
 * <p>A write passes through a state in the same transition if it has nothing to wait for there. A
 * blob of one stripe goes from starting to closing. It can still be lost from there, if a drive of
 * a single node turns out to be full.
 */
public sealed interface WriteState {
  /** The blob may still become durable. */
  sealed interface Open extends WriteState {}

  /** The blob will never be durable. Its appends and its end fail with this error. */
  sealed interface Broken extends WriteState {
    StoreException error();
  }

  /**
   * No stripe is settled, so this node still has every chunk that it has accepted.
   *
   * @param timed whether the timer for the first stripe runs
   */
  record Starting(boolean timed) implements Open {}

  /** The settled stripes exist only in the pieces. */
  record Streaming() implements Open {}

  /** A quorum is flushed. Slower pieces are awaited for a limited time. */
  record Closing() implements Open {}

  /** The blob may be acknowledged. Slower pieces go on in the background. */
  record Durable() implements WriteState {}

  /** The quorum was lost before a stripe was settled. The pieces are being deleted. */
  record Lost(StoreException error) implements Broken {}

  /** The quorum was lost later. The pieces that are left are being finished where they are. */
  record Salvaging(StoreException error) implements Broken {}

  /** k pieces are finished, so the accepted chunks can be read back for a new blob. */
  record Salvaged(StoreException error) implements Broken {}

  /**
   * The blob was abandoned, or cannot start again. All pieces are being deleted, also flushed ones,
   * so a caller must not abandon a blob that a row may name.
   */
  record Failed(StoreException error) implements Broken {}
}
