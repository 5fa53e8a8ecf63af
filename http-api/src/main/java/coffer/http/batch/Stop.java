package coffer.http.batch;

import coffer.http.error.S3Error;
import coffer.http.error.S3Exception;
import org.apache.pekko.stream.FlowShape;
import org.apache.pekko.stream.Graph;
import org.apache.pekko.stream.KillSwitches;
import org.apache.pekko.stream.SharedKillSwitch;

/** The request to a step that it ends. Safe for use by several threads. */
final class Stop {
  private final SharedKillSwitch transfers = KillSwitches.shared("job");
  private volatile boolean asked;
  private volatile boolean cancelled;

  /** No more tasks start. Those that run are finished and counted. */
  void ask() {
    asked = true;
  }

  /** As {@link #ask}, but long transfers fail and nothing is tried again. */
  void cancel() {
    cancelled = true;
    asked = true;
    transfers.abort(cancellation());
  }

  boolean isAsked() {
    return asked;
  }

  boolean isCancelled() {
    return cancelled;
  }

  /** Fails if the job is cancelled. */
  void requireWanted() {
    if (cancelled) {
      throw cancellation();
    }
  }

  /** A stage that fails at the cancellation, even while a rate limit holds its stream up. */
  <T> Graph<FlowShape<T, T>, SharedKillSwitch> untilCancelled() {
    return transfers.flow();
  }

  private static S3Exception cancellation() {
    return new S3Exception(S3Error.InvalidRequest, "The job was cancelled during the transfer.");
  }
}
