package coffer.node.storage.journal;

import java.io.IOException;

/** Thrown when a journal is damaged or has lost acknowledged records. */
public final class DamagedJournalException extends IOException {
  private static final long serialVersionUID = 1L;

  DamagedJournalException(String message) {
    super(message);
  }
}
