package coffer.node.start;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

final class StopOrderTest {
  private final StopOrder stops = new StopOrder();
  private final List<String> stopped = new ArrayList<>();

  private void add(String name) {
    stops.addStep(name, () -> stopped.add(name));
  }

  @Test
  void partsStopOnceAndInReverseOrder() {
    add("folder");
    stops.addStepAfterAll("lock", () -> stopped.add("lock"));
    add("port");
    stops.stopAll();
    stops.stopAll();
    assertEquals(List.of("port", "lock", "folder"), stopped);
  }

  @Test
  void partThatFailsKeepsNoOtherFromStopping() {
    add("folder");
    stops.addStep(
        "index",
        () -> {
          throw new IOException("the disk has gone");
        });
    stops.stopAll();
    assertEquals(List.of("folder"), stopped);
  }

  @Test
  void lockOutlastsAPartThatHangsOnAFailedDrive() throws InterruptedException {
    var unlocked = new CountDownLatch(1);
    var driveAnswers = new CountDownLatch(1);
    stops.addStepAfterAll("lock", unlocked::countDown);
    stops.addStep("index", driveAnswers::await);
    stops.expectFailedDrive(true);
    stops.stopAll();
    assertEquals(1, unlocked.getCount());

    driveAnswers.countDown();
    assertTrue(unlocked.await(30, TimeUnit.SECONDS));
  }
}
