package coffer.node.runtime.mark;

import java.io.IOException;
import java.nio.file.Path;

/** Thrown for a file that a later release wrote, in a format that this one does not know. */
public final class LaterVersionException extends IOException {
  private static final long serialVersionUID = 1L;

  LaterVersionException(Path file, int found, int known) {
    super(
        "%s has format version %d, but this release supports version %d at most: use the release"
                .formatted(file, found, known)
            + " that wrote it, or a later one");
  }
}
