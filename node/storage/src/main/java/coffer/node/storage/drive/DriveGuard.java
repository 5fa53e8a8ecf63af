package coffer.node.storage.drive;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;

/**
 * The checks of a drive that go beyond its identity. A copy or snapshot of a drive has the same
 * identity as the original, so that alone does not show whether a folder is safe to use.
 */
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
