package coffer.node.storage.drive;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;

/** What the node knows of a drive beyond its identity, which copies and snapshots share. */
public interface DriveGuard {
  /** Objects to nothing. */
  DriveGuard NONE = new DriveGuard() {};

  /** Why a folder with an identity of this node must not be opened, as a clause. Blocks. */
  default Optional<String> objection(Path folder) throws IOException {
    return Optional.empty();
  }

  /** Called before a folder gets its identity. Blocks. */
  default void adopt(Path folder) throws IOException {}

  /** Whether no piece may be written, moved or deleted. Never blocks. */
  default boolean isFrozen() {
    return false;
  }
}
