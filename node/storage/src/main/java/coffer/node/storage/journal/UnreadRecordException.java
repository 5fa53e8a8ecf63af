package coffer.node.storage.journal;

import java.io.IOException;
import java.nio.file.Path;

/**
 * Thrown when a replay has taken an intact record for the torn end of its file. Neither a crash nor
 * damage can cause that. The file is unchanged.
 */
public final class UnreadRecordException extends IOException {
  private static final long serialVersionUID = 1L;

  UnreadRecordException(Path file, int offset) {
    super(file + " would be cut off at byte " + offset + ", where an intact record begins");
  }
}
