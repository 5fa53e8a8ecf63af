package coffer.node.index.quota;

import static org.junit.jupiter.api.Assertions.assertEquals;

import coffer.metrics.Metrics;
import coffer.node.index.call.IndexReply;
import coffer.store.Failure;
import coffer.store.StoreException;
import coffer.store.bucket.Quota;
import coffer.store.bucket.QuotaUse;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** Tests of the use of accounts in other zones, and of the metrics. */
final class QuotasTest {
  private final List<String> zones = new ArrayList<>(List.of("a", "b"));
  private final Map<String, Long> reachable = new HashMap<>();
  private final Quotas quotas =
      new Quotas(
          (group, call, deadline) ->
              reachable.containsKey(group)
                  ? CompletableFuture.completedStage(
                      new IndexReply.Uses(
                          Optional.of(Map.of("1", new QuotaUse(reachable.get(group), 1)))))
                  : CompletableFuture.failedStage(new StoreException(Failure.UNAVAILABLE)),
          Map.of(),
          bucket -> "region",
          () -> zones);

  private static Quota bytes(long limit) {
    return new Quota(Optional.of(limit), Optional.empty());
  }

  @Test
  void silentZoneKeepsItsLastFigureAndAnUnheardOneCountsAsEmpty() {
    quotas.start(() -> Map.of("1", bytes(100)));
    reachable.put("a", 10L);
    quotas.askZones();
    assertEquals(Optional.empty(), quotas.useOfAccount("1"));
    assertEquals(new QuotaUse(10, 1), quotas.states().getFirst().use());

    reachable.clear();
    reachable.put("b", 5L);
    quotas.askZones();
    assertEquals(new QuotaUse(15, 2), quotas.states().getFirst().use());
    assertEquals(Optional.empty(), quotas.useOfAccount("1"), "an old figure is not shown");

    zones.remove("a");
    quotas.askZones();
    assertEquals(Optional.of(new QuotaUse(5, 1)), quotas.useOfAccount("1"));
  }

  @Test
  void metricsShowTheFullestAndOnlyAsManyNamesAsWanted() {
    var states =
        List.of(
            new QuotaState("bucket", "large", bytes(1000), new QuotaUse(500, 1)),
            new QuotaState("bucket", "small", bytes(10), new QuotaUse(9, 1)),
            new QuotaState("bucket", "closed", bytes(0), new QuotaUse(9, 1)));
    var metrics = new Metrics();
    QuotaMetrics.register(metrics, () -> states, Map::of, 1);
    assertEquals(
        List.of(
            "coffer_quota_limit{quota=\"bucket/small\",resource=\"bytes\"} 10",
            "coffer_quota_used{quota=\"bucket/small\",resource=\"bytes\"} 9",
            "coffer_quota_used_percent{resource=\"bytes\",scope=\"bucket\"} 90"),
        metrics
            .render()
            .lines()
            .filter(line -> line.startsWith("coffer_quota") && !line.endsWith(" 0"))
            .toList());
  }
}
