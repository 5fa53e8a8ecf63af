package coffer.rig.check;

import static org.junit.jupiter.api.Assertions.assertEquals;

import coffer.rig.history.Condition;
import coffer.rig.history.Operation;
import coffer.rig.history.OperationKind;
import coffer.rig.history.Outcome;
import coffer.rig.history.Subject;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class DisabledKeysTest {
  private static final long SECOND = 1_000_000_000;
  private static final DisabledKeys.Window WINDOW =
      new DisabledKeys.Window(10 * SECOND, 20 * SECOND);

  private static Finding.Status check(String bucket, OperationKind kind, long at, Outcome outcome) {
    var operation =
        new Operation(
            1,
            0,
            kind,
            new Subject(bucket, "k"),
            Optional.empty(),
            Condition.NONE,
            at * SECOND,
            (at + 1) * SECOND,
            0,
            0,
            outcome);
    return DisabledKeys.check(List.of(operation), List.of(WINDOW)).status();
  }

  private static Finding.Status read(String bucket, long at) {
    return check(bucket, OperationKind.GET, at, new Outcome.Found(1, "e"));
  }

  @Test
  void successWithDisabledKeyIsReported() {
    assertEquals(Finding.Status.VIOLATED, read("rig-kms", 16));
    var written = new Outcome.Written(Optional.of("e"));
    assertEquals(Finding.Status.VIOLATED, check("rig-kms", OperationKind.PUT, 16, written));
  }

  @Test
  void delayAndReenablingAreTolerated() {
    assertEquals(Finding.Status.OK, read("rig-kms", 14));
    assertEquals(Finding.Status.OK, read("rig-kms", 19));
    assertEquals(Finding.Status.OK, read("rig-kms", 30));
  }

  @Test
  void operationsWithoutKeyAndFailuresAreAccepted() {
    assertEquals(Finding.Status.OK, read("rig-aes", 16));
    assertEquals(
        Finding.Status.OK, check("rig-kms", OperationKind.HEAD, 16, new Outcome.Found(1, "e")));
    assertEquals(
        Finding.Status.OK,
        check("rig-kms", OperationKind.GET, 16, new Outcome.Refused("400 Disabled")));
  }

  @Test
  void isInconclusiveWithoutDisabledKey() {
    assertEquals(Finding.Status.NOT_CHECKED, DisabledKeys.check(List.of(), List.of()).status());
  }
}
