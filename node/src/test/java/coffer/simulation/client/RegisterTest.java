package coffer.simulation.client;

import static coffer.simulation.client.Register.ABSENT;
import static coffer.simulation.client.Register.NEVER;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.simulation.client.Register.Kind;
import coffer.simulation.client.Register.Operation;
import coffer.simulation.cluster.Violation;
import java.util.Arrays;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class RegisterTest {
  private static Operation write(int value, long begun, long ended) {
    return new Operation(Kind.WRITE, value, Register.ANY, begun, ended);
  }

  private static Operation writeIf(int expected, int value, long begun, long ended) {
    return new Operation(Kind.WRITE, value, expected, begun, ended);
  }

  private static Operation refusal(int expected, long begun) {
    return new Operation(Kind.REFUSAL, 99, expected, begun, begun + 1);
  }

  private static Operation read(int value, long begun) {
    return Operation.read(value, begun, begun + 1);
  }

  private static boolean isLinearizable(Operation... history) {
    var register = new Register();
    Stream.of(history).forEach(register::add);
    return register.counterexample().isEmpty();
  }

  @Test
  void overlappingWritesTakeOneOrder() {
    assertTrue(isLinearizable(write(1, 0, 5), write(2, 1, 6), read(1, 7)));
    assertTrue(isLinearizable(write(1, 0, 5), write(2, 1, 6), read(2, 7)));
    assertFalse(isLinearizable(write(1, 0, 5), write(2, 1, 6), read(2, 7), read(1, 9)));
  }

  @Test
  void lostStaleAndEarlyValuesAreFound() {
    assertFalse(isLinearizable(write(1, 0, 1), read(ABSENT, 2)));
    assertFalse(isLinearizable(write(1, 0, 1), write(2, 2, 3), read(1, 4)));
    assertFalse(isLinearizable(read(1, 0), write(1, 2, NEVER)));
  }

  @Test
  void failedWriteTakesEffectLateOrNeverButNotTwice() {
    var failed = write(ABSENT, 0, NEVER);
    assertTrue(isLinearizable(failed, write(1, 1, 2), read(1, 3)));
    assertTrue(isLinearizable(failed, write(1, 1, 2), read(ABSENT, 3)));
    assertFalse(
        isLinearizable(failed, write(1, 1, 2), read(ABSENT, 3), write(2, 5, 6), read(ABSENT, 7)));
  }

  @Test
  void onlyOneConditionalWriteWins() {
    assertTrue(isLinearizable(writeIf(ABSENT, 1, 0, 5), refusal(ABSENT, 1), writeIf(1, 2, 6, 7)));
    assertFalse(isLinearizable(writeIf(ABSENT, 1, 0, 5), writeIf(ABSENT, 2, 0, 5)));
  }

  @Test
  void refusalNeedsAnotherValueAndLeavesNothing() {
    assertFalse(isLinearizable(write(1, 0, 1), refusal(1, 2)));
    assertTrue(isLinearizable(write(2, 0, NEVER), write(1, 0, 1), refusal(1, 2)));
    assertFalse(isLinearizable(write(2, 0, NEVER), write(1, 0, 1), refusal(1, 2), read(1, 4)));
    assertFalse(isLinearizable(write(1, 0, 1), refusal(ABSENT, 2), read(99, 4)));
  }

  @Test
  void changedOrMissingBytesAreFound() {
    var bytes = Content.bytesOf(7, 100);
    assertEquals(7, Content.valueOf(bytes));
    assertThrows(Violation.class, () -> Content.valueOf(Arrays.copyOf(bytes, 99)));
    bytes[50]++;
    assertThrows(Violation.class, () -> Content.valueOf(bytes));
  }
}
