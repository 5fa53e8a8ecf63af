package coffer.node.index;

import coffer.kms.ring.KeyRing.Row;
import java.util.List;

/**
 * The source of the keys that authenticate this node's index rows, and the durable flag that all of
 * them are authenticated. An attacker who holds only the disk can neither derive the keys nor reset
 * the flag.
 */
public interface BindingKey {
  /**
   * Derives a secret for one purpose, the same on each node of the cluster.
   *
   * @param purpose a constant that names the use
   * @param length in bytes
   */
  byte[] derive(String purpose, int length);

  /** The same secrets of the root keys before the present one, the newest first. */
  default List<byte[]> deriveEarlier(String purpose, int length) {
    return List.of();
  }

  /** Which root key all nodes have: 0 for the present one, 1 for the one before, and so on. */
  default int sharedAge() {
    return 0;
  }

  /** A row of the key ring with its secrets moved away from earlier root keys; of equal length. */
  default Row rewrapped(Row row) {
    return row;
  }

  /** Whether all rows were authenticated once, so that rows without a code are refused. */
  boolean allBound();

  /** Sets {@link #allBound} for good. Blocks until that is durable. */
  void keepAllBound();
}
