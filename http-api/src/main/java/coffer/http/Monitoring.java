package coffer.http;

import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;

/**
 * Who may read status and metrics, and what probes learn about the whole store.
 *
 * @param token that is accepted in place of a signature
 * @param store answers without blocking; false if it does not know
 */
@NullMarked
public record Monitoring(
    boolean requiresAuthentication,
    Optional<String> token,
    Function<Probe, CompletionStage<Boolean>> store) {
  /** A question about the general purpose buckets of all nodes. */
  public enum Probe {
    READABLE,
    WRITABLE,
    /** Whether reads and writes would go on without this node. */
    NODE_MAY_STOP
  }

  @Override
  public String toString() {
    return "Monitoring[" + requiresAuthentication + "]";
  }
}
