package coffer.node.cluster.status;

import static org.junit.jupiter.api.Assertions.assertEquals;

import coffer.node.index.erasure.Erasures;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

final class ErasureConditionsTest {
  private static List<String> conditions(Duration age, Erasures.Pending... pending) {
    var status = new Erasures.Status(1, 0, pending.length == 0, List.of(pending));
    return ErasureConditions.of(status, new ReportingNodes().reports(), Instant.EPOCH.plus(age))
        .map(HealthCondition::name)
        .toList();
  }

  @Test
  void erasureThatIsNotDoneAfterADayIsAWarning() {
    var node = new Erasures.Pending("a", "");
    assertEquals(List.of("ERASURE_PENDING"), conditions(Duration.ofHours(23), node));
    assertEquals(List.of("ERASURE_OVERDUE"), conditions(Duration.ofHours(25), node));
    assertEquals(List.of(), conditions(Duration.ofHours(25)));
  }
}
