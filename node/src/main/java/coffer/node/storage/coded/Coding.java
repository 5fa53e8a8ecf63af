package coffer.node.storage.coded;

import coffer.node.peer.placement.Code;
import java.util.Optional;
import java.util.OptionalLong;

/** How a new blob is stored wherever there is a code. Its id says so for good. */
enum Coding {
  /** As copies. */
  NEVER,
  /** As shards of one cell, packed with others. */
  SMALL,
  /** As shards with a file each. */
  LARGE;

  /** Below this, the reads and flushes of all shards cost more than the room that they save. */
  static final long SMALL_BYTES_MIN = 128L << 10;

  /** Below this, a cell and the sums of any code fit into one chunk. */
  static final long LARGE_BYTES_MIN = 2L << 20;

  /** Until all nodes pack shards, each must have this much, and so merit a file. */
  private static final long FILE_BYTES_MIN = 512L << 10;

  /**
   * @param code without one, large blobs remain codable for a later one
   * @param packs whether all nodes can store packed shards
   */
  static Coding of(Optional<Code> code, OptionalLong storedBytes, boolean packs) {
    long bytes = storedBytes.orElse(Long.MAX_VALUE);
    if (code.isPresent() && !packs) {
      return bytes >= code.get().data() * FILE_BYTES_MIN ? LARGE : NEVER;
    }
    if (bytes >= LARGE_BYTES_MIN) {
      return LARGE;
    }
    return code.isPresent() && bytes >= SMALL_BYTES_MIN ? SMALL : NEVER;
  }
}
