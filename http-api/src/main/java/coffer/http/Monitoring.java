package coffer.http;

import coffer.http.wire.S3Request;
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
    OpenTo openTo, Optional<String> token, Function<Probe, CompletionStage<Boolean>> store) {
  /** Who may read status and metrics without authentication. */
  public enum OpenTo {
    NOBODY,
    THIS_MACHINE,
    EVERYBODY
  }

  boolean requiresAuthentication(S3Request request) {
    return switch (openTo) {
      case NOBODY -> true;
      case THIS_MACHINE -> !request.isFromThisMachine();
      case EVERYBODY -> false;
    };
  }

  /** A question about the general purpose buckets of all nodes. */
  public enum Probe {
    READABLE,
    WRITABLE,
    /** Whether reads and writes would go on without this node. */
    NODE_MAY_STOP,
    /** The same, but the directory buckets of a zone that can never spare a node may pause. */
    NODE_MAY_RESTART
  }

  @Override
  public String toString() {
    return "Monitoring[" + openTo + "]";
  }
}
