package coffer.node.index;

import coffer.kms.ring.Bookmarks;
import coffer.kms.ring.KeyRing;
import java.util.Optional;

/**
 * The root key of which the operator has a copy. It is a row of the key ring, so every node knows
 * it.
 */
public record ExportedKey(String fingerprint) {
  static final String ROW = "progress/backup/exported-key";

  private static final String NAME = "exported-key";

  /** Does not block. */
  public boolean isIn(KeyRing ring) {
    return bookmarks(ring).find(NAME).equals(Optional.of(this));
  }

  /** Returns whether the store has the row. Blocks. */
  public boolean save(KeyRing ring) {
    if (!isIn(ring)) {
      bookmarks(ring).save(NAME, this);
    }
    return isIn(ring);
  }

  private static Bookmarks<ExportedKey> bookmarks(KeyRing ring) {
    return new Bookmarks<>(Optional.of(ring), "backup", ExportedKey.class);
  }
}
