package coffer.rig.check;

import coffer.rig.history.Operation;
import coffer.rig.history.OperationKind;
import coffer.rig.history.Outcome;
import java.util.List;
import java.util.function.LongUnaryOperator;

/** The check that the usual clients of an overloaded cluster get no other error than SlowDown. */
public final class BusyPeriods {
  private BusyPeriods() {}

  /** A period of overload in which all nodes ran, in ns of the history's clock. */
  public record Window(long from, long to) {
    /** Converts the times to another clock. */
    public Window by(LongUnaryOperator clock) {
      return new Window(clock.applyAsLong(from), clock.applyAsLong(to));
    }
  }

  /** Checks the calls that began and ended in one of the periods. */
  public static Finding check(List<Operation> operations, List<Window> windows) {
    var name = "under overload the only error is SlowDown";
    if (windows.isEmpty()) {
      return Finding.notChecked(name, "no overload");
    }
    var calls =
        operations.stream()
            .filter(
                call ->
                    windows.stream()
                        .anyMatch(in -> call.invoked() >= in.from && call.returned() <= in.to))
            .toList();
    var offences = calls.stream().filter(BusyPeriods::hasOtherError).map(Operation::toString);
    return Finding.of(name, calls.size() + " calls", offences.toList());
  }

  private static boolean hasOtherError(Operation call) {
    var error =
        switch (call.outcome()) {
          case Outcome.Unknown(var unknown) -> unknown;
          // A status of 4xx has other causes, such as a disabled key.
          case Outcome.Refused(var refusal) when !refusal.matches("4\\d\\d .*|Conditional.*") ->
              refusal;
          default -> "";
        };
    // The response to a HEAD has no error code.
    return !error.isEmpty()
        && !error.endsWith(" SlowDown")
        && !(call.kind() == OperationKind.HEAD && error.startsWith("503 "));
  }
}
