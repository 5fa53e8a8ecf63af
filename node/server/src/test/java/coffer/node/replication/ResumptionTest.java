package coffer.node.replication;

import static org.junit.jupiter.api.Assertions.assertEquals;

import coffer.store.event.Entry;
import coffer.store.event.Event;
import coffer.store.event.EventType;
import coffer.store.event.Origin;
import coffer.worker.CrashCounts;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ResumptionTest {
  private static final Event EVENT =
      new Event(
          EventType.TEST,
          Instant.EPOCH,
          new Event.Source("", "", "", ""),
          "",
          "",
          Optional.empty(),
          Optional.empty(),
          new Origin("", "", "", ""));

  @TempDir Path folder;

  @ParameterizedTest
  @CsvSource({
    "read first scan, true",
    "read later read scan first, true",
    "empty scan, true",
    "empty read scan, true",
    "scan, false",
    "empty, false",
    "read first, false",
    "read later scan, false",
    "read empty scan, false",
    "read outlived scan, false"
  })
  void crashIsForgottenOnceTheFirstEntryAndTheScanHaveMoved(String steps, boolean forgotten) {
    var _ = new CrashCounts(folder, InstantSource.system()).begin("rule", "it");
    try (var lane =
        new Resumption(new CrashCounts(folder, InstantSource.system()).begin("rule", "it"))) {
      for (var step : steps.split(" ", -1)) {
        switch (step) {
          case "read" -> lane.read(List.of(new Entry(1, EVENT), new Entry(2, EVENT)));
          case "empty" -> lane.read(List.of());
          case "first" -> lane.removed(List.of(1L));
          case "later" -> lane.removed(List.of(2L));
          case "scan" -> lane.scanned();
          default -> lane.outlived();
        }
      }
    }
    assertEquals(forgotten ? 0 : 1, folder.toFile().list().length);
  }
}
