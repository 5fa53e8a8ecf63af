package coffer.node.cluster.trace;

import coffer.stage.Timeline;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.Locale;
import java.util.Optional;

/**
 * All that a trace knows of a request. It has no header and no query, and so none of their secrets.
 * The calls in its timeline may still be in progress.
 *
 * @param error the code of the error that was the answer
 * @param total from the request's head to the last byte of the answer
 */
public record AnsweredRequest(
    String id,
    Instant start,
    String operation,
    Optional<String> bucket,
    Optional<String> key,
    String client,
    int status,
    Optional<String> error,
    long bytesReceived,
    long bytesSent,
    Duration total,
    Timeline timeline) {

  /** The request as it stands now, with the id of the node that has answered it. */
  TraceEvent.Request event(String node) {
    var steps =
        timeline.times().stream()
            .sorted(Comparator.comparing(time -> time.step().kind()))
            .map(time -> step(time, node))
            .toList();
    return new TraceEvent.Request(
        node,
        id,
        start.toString(),
        operation,
        bucket.orElse(null),
        key.orElse(null),
        client,
        status,
        error.orElse(null),
        bytesReceived,
        bytesSent,
        LatencyReport.millis(total.toNanos()),
        steps);
  }

  private static TraceEvent.StepTime step(Timeline.Time time, String self) {
    var step = time.step();
    return new TraceEvent.StepTime(
        word(step.kind()),
        step.node().isEmpty() ? self : step.node(),
        step.drive().isEmpty() ? null : step.drive(),
        step.work().isEmpty() ? null : step.work(),
        time.calls(),
        time.failures(),
        LatencyReport.millis(time.nanos()),
        LatencyReport.millis(time.longestNanos()),
        word(time.state()));
  }

  private static String word(Enum<?> constant) {
    return constant.name().toLowerCase(Locale.ROOT);
  }
}
