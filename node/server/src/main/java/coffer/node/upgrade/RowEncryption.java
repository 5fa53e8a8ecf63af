package coffer.node.upgrade;

import coffer.node.index.BindingKey;
import coffer.node.index.IndexNode;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Encrypts the index rows that releases before 0.6.0 wrote in the clear. Those of 0.1.0 also lack
 * an authentication code: once none of them is left, the folder records that such rows are refused.
 */
public final class RowEncryption {
  private static final Logger LOG = LoggerFactory.getLogger(RowEncryption.class);

  private RowEncryption() {}

  /**
   * Starts the worker, which ends with the index.
   *
   * @param key the one with which the index was opened
   * @param room whether the disk has room for the rewritten rows
   */
  public static void start(IndexNode index, BindingKey key, BooleanSupplier room) {
    index.encryptPlainRows(
        "encrypting index rows of an older release",
        // A store that only reads would convert its rows into a temporary folder.
        () -> !index.isReadOnly() && room.getAsBoolean(),
        () -> requireAuthentication(key));
  }

  private static void requireAuthentication(BindingKey key) {
    if (!key.allBound()) {
      key.keepAllBound();
      LOG.info("all index rows are authenticated; rows without a code are refused from now on");
    }
  }
}
