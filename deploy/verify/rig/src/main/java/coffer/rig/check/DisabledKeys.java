package coffer.rig.check;

import coffer.rig.history.Operation;
import coffer.rig.history.OperationKind;
import coffer.rig.history.Outcome;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongUnaryOperator;

/**
 * The check that requests which need a disabled KMS key are refused, after the time that the change
 * may take to reach every node.
 */
public final class DisabledKeys {
  /** Limit of the time from the response to DisableKey until no connected node uses the key. */
  private static final Duration PROPAGATION_MAX = Duration.ofSeconds(5);

  private DisabledKeys() {}

  /**
   * A period in which the key of a bucket was disabled.
   *
   * @param from time of the response to DisableKey, in ns of the history's clock
   * @param to time of the call of EnableKey, in ns of the history's clock
   */
  public record Window(long from, long to) {
    /** Converts the times to another clock. */
    public Window by(LongUnaryOperator clock) {
      return new Window(clock.applyAsLong(from), clock.applyAsLong(to));
    }
  }

  /** Checks the operations on buckets with {@code -kms} in their names. */
  public static Finding check(List<Operation> operations, List<Window> windows) {
    var name = "a disabled KMS key opens and makes nothing";
    if (windows.isEmpty()) {
      return Finding.notChecked(name, "no key was disabled");
    }
    var offences = new ArrayList<String>();
    int refused = 0;
    for (var operation : operations) {
      if (operation.subject().bucket().contains("-kms") && needsKey(operation.kind())) {
        for (var window : windows) {
          if (operation.invoked() > window.from() + PROPAGATION_MAX.toNanos()
              && operation.returned() < window.to()) {
            if (succeeded(operation.outcome())) {
              offences.add(operation.toString());
            } else {
              refused++;
            }
          }
        }
      }
    }
    return Finding.of(name, windows.size() + " times, " + refused + " refusals", offences);
  }

  private static boolean needsKey(OperationKind kind) {
    return switch (kind) {
      case GET, PUT, COPY -> true;
      case HEAD, DELETE, RENAME, MULTIPART, LIST -> false;
    };
  }

  private static boolean succeeded(Outcome outcome) {
    return outcome instanceof Outcome.Found || outcome instanceof Outcome.Written;
  }
}
