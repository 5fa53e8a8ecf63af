package coffer.node.replication;

import coffer.store.replication.Omission;
import coffer.store.replication.Progress;
import java.util.EnumMap;
import java.util.Map;
import java.util.function.UnaryOperator;

/**
 * The refusals and omissions of a rule that its {@link Progress} lacks. A new resync counts them
 * again, so those from before it are dropped. Thread-safe.
 */
final class UnsavedCounts {
  private static final int REASON_CHARS_MAX = 1500;

  private final Map<Omission, Long> omissions = new EnumMap<>(Omission.class);
  private long since;
  private long refusals;
  private String lastRefusal = "";

  /**
   * @param countedSince see {@link Progress#countedSince}
   * @return whether it is the only refusal that is unsaved
   */
  synchronized boolean refused(long countedSince, String text) {
    from(countedSince);
    lastRefusal = text.substring(0, Math.min(text.length(), REASON_CHARS_MAX));
    return ++refusals == 1;
  }

  synchronized void leftOut(long countedSince, Omission omission) {
    from(countedSince);
    omissions.merge(omission, 1L, Long::sum);
  }

  synchronized boolean isEmpty() {
    return refusals == 0 && omissions.isEmpty();
  }

  /** Hands the counts over, as the change that adds them. */
  synchronized UnaryOperator<Progress> take() {
    long from = since;
    long refused = refusals;
    var last = lastRefusal;
    var omitted = Map.copyOf(omissions);
    clear();
    return stored ->
        stored.countedSince() > from
            ? stored
            : (refused > 0 ? stored.withRefusals(refused, last) : stored).withOmissions(omitted);
  }

  private void from(long countedSince) {
    if (countedSince > since) {
      since = countedSince;
      clear();
    }
  }

  private void clear() {
    refusals = 0;
    omissions.clear();
  }
}
