package coffer.node.storage.write;

import coffer.node.peer.placement.Code;
import java.util.Optional;
import java.util.OptionalLong;

/** How a new blob is stored wherever there is a code. Its id says so for good. */
public enum BlobForm {
  /** As copies. */
  NEVER,
  /** As shards of one cell, packed with others. */
  SMALL,
  /** As shards with a file each. */
  LARGE;

  /** Below this, the reads and flushes of all shards cost more than the room that they save. */
  public static final long SMALL_BYTES_MIN = 128L << 10;

  /** Below this, a cell and the sums of any code fit into one chunk. */
  public static final long LARGE_BYTES_MIN = 2L << 20;

  /**
   * @param code without one, large blobs remain codable for a later one
   */
  public static BlobForm of(Optional<Code> code, OptionalLong storedBytes) {
    long bytes = storedBytes.orElse(Long.MAX_VALUE);
    if (bytes >= LARGE_BYTES_MIN) {
      return LARGE;
    }
    return code.isPresent() && bytes >= SMALL_BYTES_MIN ? SMALL : NEVER;
  }
}
