package coffer.rig.check;

import static org.junit.jupiter.api.Assertions.assertEquals;

import coffer.rig.history.Outcome;
import java.util.List;
import org.junit.jupiter.api.Test;

final class BusyPeriodsTest {
  private static Finding.Status read(Outcome outcome, long begin) {
    var calls = new HandwrittenHistory().get(HandwrittenHistory.KEY, outcome, 10, 20).operations();
    return BusyPeriods.check(calls, List.of(new BusyPeriods.Window(begin, Long.MAX_VALUE)))
        .status();
  }

  @Test
  void otherErrorsAreReported() {
    for (var outcome :
        List.of(
            new Outcome.Unknown("503 ServiceUnavailable"),
            new Outcome.Unknown("SocketTimeoutException"),
            new Outcome.Refused("500 InternalError"),
            Outcome.Refused.notConnected("ConnectException"))) {
      assertEquals(Finding.Status.VIOLATED, read(outcome, 0), outcome::toString);
      assertEquals(Finding.Status.OK, read(outcome, Long.MAX_VALUE), "before the overload");
    }
  }

  @Test
  void slowDownAndRefusalsForOtherCausesAreAccepted() {
    assertEquals(Finding.Status.OK, read(new Outcome.Unknown("503 SlowDown"), 0));
    assertEquals(Finding.Status.OK, read(new Outcome.Refused("400 KMS.DisabledException"), 0));
    assertEquals(Finding.Status.OK, read(new Outcome.Absent(), 0));
  }
}
