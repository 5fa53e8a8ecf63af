package coffer.audit;

import java.util.List;
import java.util.concurrent.CompletionStage;

/** A node or a mirror, with the audit log that it has written and its copies of others. */
public interface AuditHolder {
  /** Limit of one {@link #read}. */
  int READ_BYTES_MAX = 1 << 20;

  CompletionStage<List<HeldLog>> logs();

  /** Reads a part of a file; fails if the file does not have all of it. */
  CompletionStage<byte[]> read(String log, long file, long offset, int length);

  /**
   * Searches a limited part of a log backwards. Fails with {@link AuditBusyException} when too many
   * others wait.
   *
   * @param from where to begin, as an earlier step said; empty for the newest record
   */
  CompletionStage<AuditStep> search(String log, AuditQuery query, String from);
}
