package coffer.audit;

import java.util.concurrent.CompletionStage;

/** A node's audit log, to be searched. */
@FunctionalInterface
public interface AuditSource {

  /**
   * Searches a limited part of the log backwards. Fails with {@link AuditBusyException} when too
   * many others wait.
   *
   * @param from where to begin, as an earlier step said; empty for the newest record
   */
  CompletionStage<AuditStep> search(AuditQuery query, String from);
}
