package coffer.node.index.quota;

import coffer.metrics.Metrics;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;

/**
 * The metrics of use against quota: the fullest of each kind, and the fullest by name if the
 * operator wants names. Everybody who reaches the port can read them.
 */
public final class QuotaMetrics {
  private static final String BYTES = "bytes";
  private static final String OBJECTS = "objects";

  /** One limit of a quota. */
  private record Limit(QuotaState of, String resource, long limit, long used) {
    /** A limit of 0 closes a bucket on purpose, and is not one that fills. */
    long percent() {
      return limit == 0 ? 0 : (long) (100.0 * used / limit);
    }

    List<String> labels() {
      return List.of(of.scope() + "/" + of.name(), resource);
    }
  }

  private QuotaMetrics() {}

  /**
   * @param refusals by scope
   * @param named number of limits that are shown with the name of their bucket or account
   */
  public static void register(
      Metrics metrics,
      Supplier<List<QuotaState>> states,
      Supplier<Map<String, Long>> refusals,
      int named) {
    metrics.gauge(
        "coffer_quota_used_percent",
        "Use of the fullest quota.",
        "scope",
        "resource",
        () -> greatest(limits(states.get())));
    metrics.counter(
        "coffer_quota_refused_total",
        "Writes that this node refused as a leader because of a quota.",
        "scope",
        refusals);
    if (named > 0) {
      metrics.gauge(
          "coffer_quota_limit",
          "Limits of the fullest quotas.",
          "quota",
          "resource",
          () -> fullest(states.get(), named, Limit::limit));
      metrics.gauge(
          "coffer_quota_used",
          "Use of the fullest quotas.",
          "quota",
          "resource",
          () -> fullest(states.get(), named, Limit::used));
    }
  }

  private static List<Limit> limits(List<QuotaState> states) {
    var limits = new ArrayList<Limit>();
    for (var state : states) {
      var use = state.use();
      state.quota().bytes().ifPresent(max -> limits.add(new Limit(state, BYTES, max, use.bytes())));
      state
          .quota()
          .objects()
          .ifPresent(max -> limits.add(new Limit(state, OBJECTS, max, use.objects())));
    }
    return limits;
  }

  private static Map<List<String>, Long> greatest(List<Limit> limits) {
    var percents = new HashMap<List<String>, Long>();
    for (var scope : QuotaState.SCOPES) {
      percents.put(List.of(scope, BYTES), 0L);
      percents.put(List.of(scope, OBJECTS), 0L);
    }
    limits.forEach(
        one -> percents.merge(List.of(one.of.scope(), one.resource), one.percent(), Math::max));
    return percents;
  }

  private static Map<List<String>, Long> fullest(
      List<QuotaState> states, int named, ToLongFunction<Limit> value) {
    return limits(states).stream()
        .sorted(
            Comparator.comparingLong(Limit::percent).reversed().thenComparing(one -> one.of.name()))
        .limit(named)
        .collect(Collectors.toMap(Limit::labels, value::applyAsLong, Math::max));
  }
}
