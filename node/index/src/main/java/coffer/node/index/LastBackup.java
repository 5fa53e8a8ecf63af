package coffer.node.index;

import coffer.kms.ring.Bookmarks;
import coffer.kms.ring.KeyRing;
import java.util.Optional;

/**
 * The newest backup that saved everything. It is a row of the key ring, so every node knows it.
 *
 * @param millis when it began, since 1970
 */
public record LastBackup(String id, long millis) {
  static final String ROW = "progress/backup/last";

  /** Does not block. */
  public static Optional<LastBackup> in(KeyRing ring) {
    return bookmarks(ring).find("last");
  }

  /** Blocks. */
  public void save(KeyRing ring) {
    bookmarks(ring).save("last", this);
  }

  private static Bookmarks<LastBackup> bookmarks(KeyRing ring) {
    return new Bookmarks<>(Optional.of(ring), "backup", LastBackup.class);
  }
}
