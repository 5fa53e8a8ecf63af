package coffer.bench.slow;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class ResultsTest {
  /** Returns what is missed if one figure differs from a run that just meets every target. */
  private static List<String> missed(Scenario scenario, Figure changed, double by) {
    var limits =
        Map.of(
            Figure.COMPLETE,
            1.0,
            Figure.HEAP_MIB,
            2048.0,
            Figure.RESIDENT_MIB,
            2048.0,
            Figure.READ_PER_BYTE,
            2.0,
            Figure.PUT_SHARE,
            0.9,
            Figure.GET_SHARE,
            0.9);
    var measured = new Measurement();
    scenario.rows().forEach(figure -> measured.add(figure, limits.getOrDefault(figure, 0.0)));
    measured.add(changed, by);
    var results = new Results(Optional.of(2048L));
    results.add(scenario, "coffer", measured);
    results.add(scenario, "not judged", new Measurement());
    assertEquals(!results.missed().isEmpty(), results.table(scenario).contains("!"));
    return results.missed();
  }

  private static void fails(Scenario scenario, Figure figure, double by) {
    var expected = List.of(scenario.word() + ": " + figure.label);
    assertEquals(List.of(), missed(scenario, figure, 0));
    assertEquals(expected, missed(scenario, figure, by));
    assertEquals(expected, missed(scenario, figure, Double.NaN));
  }

  @Test
  void eachTargetFailsIfItIsMissedOrNotMeasured() {
    for (var scenario : Scenario.values()) {
      fails(scenario, Figure.COMPLETE, -1);
      fails(scenario, Figure.REFUSED, 1);
      fails(scenario, Figure.CUT, 1);
      fails(scenario, Figure.WRONG, 1);
      if (scenario != Scenario.READS) {
        fails(scenario, Figure.HEAP_MIB, 1);
        fails(scenario, Figure.RESIDENT_MIB, 1);
      }
    }
    fails(Scenario.READS, Figure.READ_PER_BYTE, 0.01);
    fails(Scenario.PAUSED, Figure.PUT_SHARE, -0.01);
    fails(Scenario.PAUSED, Figure.GET_SHARE, -0.01);
    fails(Scenario.PAUSED, Figure.NOT_PAUSED, 1);
    fails(Scenario.PAUSED, Figure.FAST_FAILURES, 1);
  }

  @Test
  void aNodeThatWarmsUpDoesNotHideALoss() {
    assertEquals(0.8, PausedTurns.share(List.of(100.0, 200.0, 300.0), List.of(120.0, 200.0)), 1e-9);
  }
}
