package coffer.node.peer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.node.runtime.clock.AwakeTime;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

final class LivenessTest {
  private static final Duration TICK = Duration.ofMillis(200);

  private final AtomicLong nanos = new AtomicLong();
  private final AwakeTime awake = new AwakeTime(nanos::get, TICK);
  private final Liveness liveness = new Liveness();

  @Test
  void nodeThatOwesNothingIsNotProbed() {
    liveness.awaitAnswer();
    liveness.answered();
    assertEquals(0, probesIn(Duration.ofMinutes(1)));
    assertEquals(Contact.ANSWERING, liveness.contact());
  }

  @Test
  void nodeIsSilentAfterSeveralProbesAndUntilItAnswers() {
    liveness.awaitAnswer();
    assertEquals(3, probesIn(Liveness.SILENT_AFTER.minus(TICK)));
    assertEquals(Contact.ANSWERING, liveness.contact());
    probesIn(TICK);
    assertEquals(Contact.SILENT, liveness.contact());
    assertTrue(probesIn(Duration.ofMinutes(1)) >= 60);
    assertEquals(Contact.SILENT, liveness.contact());
    liveness.answered();
    assertEquals(Contact.ANSWERING, liveness.contact());
  }

  @Test
  void absenceIsRememberedAfterTheNodeAnswersAgain() {
    long never = liveness.lastAbsence();
    liveness.refused();
    liveness.answered();
    long refused = liveness.lastAbsence();
    assertNotEquals(never, refused);
    probesIn(TICK);
    liveness.awaitAnswer();
    probesIn(Liveness.SILENT_AFTER);
    liveness.answered();
    assertNotEquals(refused, liveness.lastAbsence());
  }

  @Test
  void anyAnswerOutweighsCallsThatHang() {
    for (int second = 0; second < 60; second++) {
      liveness.awaitAnswer();
      probesIn(Duration.ofSeconds(1));
      assertEquals(Contact.ANSWERING, liveness.contact());
      liveness.answered();
    }
  }

  @Test
  void ownPauseIsNotHeldAgainstTheOther() {
    liveness.awaitAnswer();
    nanos.addAndGet(Duration.ofSeconds(15).toNanos());
    probesIn(TICK.multipliedBy(2));
    assertEquals(Contact.ANSWERING, liveness.contact());
  }

  @Test
  void refusalCountsAtOnceAndLasts() {
    liveness.refused();
    assertEquals(Contact.REFUSING, liveness.contact());
    assertEquals(50, probesIn(TICK.multipliedBy(50)));
    assertEquals(Contact.REFUSING, liveness.contact());
  }

  private int probesIn(Duration time) {
    int probes = 0;
    for (long tick = 0; tick < time.dividedBy(TICK); tick++) {
      nanos.addAndGet(TICK.toNanos());
      probes += liveness.tick(awake.tick(), false) ? 1 : 0;
    }
    return probes;
  }
}
