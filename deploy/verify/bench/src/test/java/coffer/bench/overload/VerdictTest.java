package coffer.bench.overload;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class VerdictTest {
  private static final Verdict VERDICT = new Verdict(2048);

  private static final Map<Figure, Double> AT_THE_LIMITS =
      Map.of(
          Figure.SHARE_OF_BEST, 0.9,
          Figure.OTHER_ERRORS, 0.0,
          Figure.ELECTIONS, 0.0,
          Figure.RESTARTS, 0.0,
          Figure.FALSE_CONDITIONS, 0.0,
          Figure.READY_SECONDS, 1.0,
          Figure.STATUS_SECONDS, 1.0,
          Figure.RESIDENT_MIB, 2048.0,
          Figure.RECOVERY_SECONDS, 10.0);

  private static Run run(Run.Kind kind, Map<Figure, Double> changed) {
    var figures = new EnumMap<>(AT_THE_LIMITS);
    figures.putAll(changed);
    return new Run("coffer", "20x", kind, figures, List.of());
  }

  @Test
  void holdsAtTheLimitsWithAnyNumberOfSlowDowns() {
    assertEquals(List.of(), VERDICT.missed(run(Run.Kind.OVERLOAD, Map.of(Figure.SLOW_DOWNS, 1e6))));
  }

  @Test
  void failsForEachFigureBeyondItsLimit() {
    AT_THE_LIMITS.forEach(
        (figure, limit) -> {
          double beyond = limit + (figure == Figure.SHARE_OF_BEST ? -0.01 : 0.01);
          assertEquals(
              List.of(figure), VERDICT.missed(run(Run.Kind.OVERLOAD, Map.of(figure, beyond))));
        });
  }

  @Test
  void failsForEachFigureThatWasNotMeasured() {
    for (var figure : AT_THE_LIMITS.keySet()) {
      var figures = new EnumMap<>(AT_THE_LIMITS);
      figures.remove(figure);
      var run = new Run("coffer", "20x", Run.Kind.OVERLOAD, figures, List.of());
      assertEquals(List.of(figure), VERDICT.missed(run));
      assertEquals("-", run.text(figure));
    }
  }

  @Test
  void judgesTheSdkByItsTransfersAndNotByItsRate() {
    var slow = Map.of(Figure.SHARE_OF_BEST, 0.1, Figure.FAILED_TRANSFERS, 0.0);
    assertEquals(List.of(), VERDICT.missed(run(Run.Kind.SDK, slow)));
    assertEquals(
        List.of(Figure.FAILED_TRANSFERS),
        VERDICT.missed(run(Run.Kind.SDK, Map.of(Figure.FAILED_TRANSFERS, 1.0))));
  }

  @Test
  void judgesRunsWithAFailedNodeByTheirOwnFigures() {
    assertEquals(List.of(), VERDICT.missed(run(Run.Kind.FROZEN, Map.of(Figure.P99_RATIO, 2.0))));
    assertEquals(
        List.of(Figure.P99_RATIO),
        VERDICT.missed(run(Run.Kind.FROZEN, Map.of(Figure.P99_RATIO, 2.1))));
    assertEquals(
        List.of(Figure.WRITE_PAUSE_SECONDS),
        VERDICT.missed(run(Run.Kind.KILLED, Map.of(Figure.WRITE_PAUSE_SECONDS, 3.1))));
  }

  @Test
  void acceptsOnlyConditionsOfABusyStore() {
    assertFalse(Verdict.isFalse("OVERLOADED"));
    assertFalse(Verdict.isFalse("NODES_SLOW"));
    assertFalse(Verdict.isFalse("DRIVES_SHARE_FILE_SYSTEM"));
    assertTrue(Verdict.isFalse("NODES_DOWN"));
    assertTrue(Verdict.isFalse("BLOBS_MOVING"));
  }

  @Test
  void tableMarksTheMissesOfTheJudgedStore() {
    var stuck = run(Run.Kind.OVERLOAD, Map.of(Figure.RECOVERY_SECONDS, Double.POSITIVE_INFINITY));
    var other = new Run("minio", "20x", Run.Kind.OVERLOAD, Map.of(), List.of());
    var table = Table.of(List.of(stuck, other), VERDICT, "coffer").replaceAll(" +", " ");
    assertTrue(table.contains("normal latency after, s <= 10.0 never! -\n"), table);
    assertTrue(table.contains("elections 0 0 -\n"), table);
  }
}
