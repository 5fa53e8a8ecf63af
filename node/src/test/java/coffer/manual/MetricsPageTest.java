package coffer.manual;

import static org.junit.jupiter.api.Assertions.assertEquals;

import coffer.house.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The names of metrics. {@code MetricsPageIT} compares their types and labels with a node's. */
final class MetricsPageTest {
  private static final String NAME = "(?:coffer|jvm|process)_[a-z_]+";
  private static final Pattern LITERAL = Pattern.compile("(?<=\")" + NAME + "(?=\")");
  private static final Pattern SELECTOR = Pattern.compile("\\b(" + NAME + ")(\\{[^}]*})?");
  private static final Pattern LABEL = Pattern.compile("\\w+(?=!?[=~]+\\\\?\")");
  private static final Set<String> ADDED_BY_PROMETHEUS = Set.of("job", "instance");

  /** A scrape does not show a metric that has no series yet, but the sources do. */
  @Test
  void pageListsTheMetricsInTheSources() throws IOException {
    var named = new TreeSet<String>();
    for (var source : Checkout.OWN.productSources()) {
      LITERAL.matcher(Files.readString(source)).results().forEach(at -> named.add(at.group()));
    }
    assertEquals(named, MetricsPage.read().keySet());
  }

  @ParameterizedTest
  @ValueSource(strings = {"alerts.yaml", "alerts-test.yaml", "dashboard.json"})
  void queriesUseDocumentedMetricsAndLabels(String name) throws IOException {
    var file = Page.CHECKOUT.resolve("deploy/monitoring").resolve(name);
    assertEquals(Set.of(), undocumented(Files.readString(file)));
  }

  @Test
  void unknownMetricsAndLabelsAreFound() throws IOException {
    assertEquals(
        Set.of("coffer_up", "coffer_ready_count", "coffer_requests_total{code}"),
        undocumented(
            """
            coffer_up + coffer_ready_count + coffer_request_seconds_count{operation="GetObject"}
            coffer_requests_total{job=~\\"$job\\", code!~\\"5..\\"}
            """));
  }

  private static Set<String> undocumented(String queries) throws IOException {
    var metrics = MetricsPage.read();
    var unknown = new TreeSet<String>();
    for (var selector : SELECTOR.matcher(queries).results().toList()) {
      var name = selector.group(1);
      var whole = metrics.get(name.replaceFirst("_(bucket|sum|count)$", ""));
      boolean isPart = whole != null && whole.type().matches("histogram|summary");
      var metric = isPart ? whole : metrics.get(name);
      if (metric == null) {
        unknown.add(name);
        continue;
      }
      LABEL
          .matcher(Objects.toString(selector.group(2), ""))
          .results()
          .map(MatchResult::group)
          .filter(label -> !metric.labels().contains(label) && !ADDED_BY_PROMETHEUS.contains(label))
          .forEach(label -> unknown.add(name + "{" + label + "}"));
    }
    return unknown;
  }
}
