package coffer.clients;

import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.node.cluster.status.ClusterStatus;
import coffer.node.cluster.status.HealthCondition;
import coffer.node.cluster.status.StatusPage;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** The pages below {@code /-/} of a node, as a monitoring system reads them. */
record HealthPages(URI node) {
  private static final Duration WAIT_MAX = Duration.ofSeconds(90);

  ClusterStatus status() {
    return StatusPage.ask(node);
  }

  /** The count of each condition above INFO. */
  static Map<String, Long> conditions(ClusterStatus status) {
    return status.conditions().stream()
        .filter(condition -> condition.severity() != HealthCondition.Severity.INFO)
        .collect(Collectors.toMap(HealthCondition::name, HealthCondition::count));
  }

  int ready() {
    return get("/-/ready").statusCode();
  }

  /** The value of a series; empty if there is none. */
  Optional<Long> metric(String series) {
    return get("/-/metrics")
        .body()
        .lines()
        .filter(line -> line.startsWith(series + " "))
        .map(line -> Long.valueOf(line.substring(series.length() + 1)))
        .findFirst();
  }

  ClusterStatus await(Predicate<ClusterStatus> wished) {
    return await(this::status, wished);
  }

  static <T> T await(Supplier<T> ask, Predicate<T> wished) {
    return await(ask, wished, WAIT_MAX);
  }

  static <T> T await(Supplier<T> ask, Predicate<T> wished, Duration limit) {
    long deadline = System.nanoTime() + limit.toNanos();
    while (true) {
      var seen = ask.get();
      if (wished.test(seen)) {
        return seen;
      }
      assertTrue(System.nanoTime() < deadline, () -> "it stays at " + seen);
      LockSupport.parkNanos(Duration.ofMillis(200).toNanos());
    }
  }

  private HttpResponse<String> get(String path) {
    try (var http = HttpClient.newHttpClient()) {
      var request = HttpRequest.newBuilder(node.resolve(path)).build();
      return http.sendAsync(request, HttpResponse.BodyHandlers.ofString()).join();
    }
  }
}
