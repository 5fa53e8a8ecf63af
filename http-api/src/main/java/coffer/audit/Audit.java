package coffer.audit;

import java.util.Map;

/** The destination of audit records. */
@FunctionalInterface
public interface Audit {

  /**
   * Writes a record.
   *
   * @param record JSON values: strings, numbers, booleans, maps, lists; never a secret
   */
  void record(Map<String, Object> record);
}
