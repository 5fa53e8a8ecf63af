package coffer.node.cluster.trace;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A line of a trace. Nodes are named by their ids. */
@JsonTypeInfo(
    use = JsonTypeInfo.Id.NAME,
    property = "event",
    defaultImpl = TraceEvent.Unknown.class)
@JsonSubTypes({
  @JsonSubTypes.Type(value = TraceEvent.Start.class, name = "start"),
  @JsonSubTypes.Type(value = TraceEvent.Request.class, name = "request"),
  @JsonSubTypes.Type(value = TraceEvent.Dropped.class, name = "dropped"),
  @JsonSubTypes.Type(value = TraceEvent.Untraced.class, name = "untraced"),
  @JsonSubTypes.Type(value = TraceEvent.Traced.class, name = "traced")
})
public sealed interface TraceEvent {
  /**
   * The first line. Requests that begin after it are traced.
   *
   * @param nodes those that are to be traced
   */
  record Start(List<String> nodes, LatencyReport latency) implements TraceEvent {}

  /**
   * A request that a node has answered.
   *
   * @param id as in {@code x-amz-request-id}
   * @param time when its head arrived, in ISO 8601
   * @param bytesReceived the length that it declared; 0 for none
   * @param ms until the last byte of the answer
   */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  record Request(
      String node,
      String id,
      String time,
      String operation,
      @Nullable String bucket,
      @Nullable String key,
      String client,
      int status,
      @Nullable String error,
      long bytesReceived,
      long bytesSent,
      double ms,
      List<StepTime> steps)
      implements TraceEvent {

    /**
     * The step that took longest; empty if none took a quarter of the request's time. A peer's time
     * for chunks includes that of its drives, so it gives way to a drive that took half of it.
     */
    public Optional<StepTime> slowest() {
      return steps.stream()
          .filter(step -> step.ms() >= ms / 4 && steps.stream().noneMatch(step::waitsFor))
          .max(Comparator.comparingDouble(StepTime::ms));
    }
  }

  /**
   * The time that a request spent in one step.
   *
   * @param step {@code queue}, {@code auth}, {@code kms}, {@code index}, {@code peer} or {@code
   *     drive}
   * @param node the peer, or the node of the drive; else that of the request
   * @param ms during which at least one of its calls was in progress
   * @param state {@code done}, {@code overtaken} by the answer, or {@code unfinished}
   */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  record StepTime(
      String step,
      String node,
      @Nullable String drive,
      @Nullable String work,
      int calls,
      int failures,
      double ms,
      double longestMs,
      String state) {

    private boolean waitsFor(StepTime other) {
      return "chunks".equals(work)
          && other.drive != null
          && other.node.equals(node)
          && other.ms >= ms / 2;
    }
  }

  /** Requests of a node that were left out since the last such line, as the reader was too slow. */
  record Dropped(String node, long requests) implements TraceEvent {}

  /**
   * A node whose requests are missing from now on. It is tried again.
   *
   * @param reason a clause
   */
  record Untraced(String node, String reason) implements TraceEvent {}

  /** A node whose requests are included from now on. */
  record Traced(String node) implements TraceEvent {}

  /** A line of a later release. */
  record Unknown() implements TraceEvent {}
}
