package coffer.manual;

import java.io.IOException;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** The tables of {@code docs/reference/metrics.md}. */
public final class MetricsPage {
  private MetricsPage() {}

  /**
   * @param type as in Prometheus' text format
   */
  public record Metric(String type, Set<String> labels) {}

  /** Returns the metrics by name. */
  public static Map<String, Metric> read() throws IOException {
    var metrics = new TreeMap<String, Metric>();
    for (var row : Page.reference("metrics.md").rows("Metric", "Type", "Labels")) {
      var name = Page.code(row.getFirst()).getFirst();
      if (metrics.put(name, new Metric(row.get(1), Set.copyOf(Page.code(row.get(2))))) != null) {
        throw new IllegalArgumentException(name + " is listed twice");
      }
    }
    return metrics;
  }
}
