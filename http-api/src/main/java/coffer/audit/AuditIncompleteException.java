package coffer.audit;

import java.util.Collection;
import java.util.TreeSet;

/** Thrown by a search of the audit log that would lack the records of some nodes. */
public final class AuditIncompleteException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  AuditIncompleteException(Collection<String> nodes) {
    super(
        "The audit log cannot be searched without the records of node %s."
            .formatted(String.join(" and node ", new TreeSet<>(nodes))),
        null,
        false,
        false);
  }
}
