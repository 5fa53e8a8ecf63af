package coffer.node.cluster.check;

import coffer.node.runtime.pace.PaceLimits;
import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** What a command asks the node of a data folder: one line of JSON, answered by further lines. */
@JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "question")
@JsonSubTypes({
  @JsonSubTypes.Type(value = Question.Status.class, name = "status"),
  @JsonSubTypes.Type(value = Question.Check.class, name = "check"),
  @JsonSubTypes.Type(value = Question.ShowLayout.class, name = "show-layout"),
  @JsonSubTypes.Type(value = Question.Layout.class, name = "layout"),
  @JsonSubTypes.Type(value = Question.Maintenance.class, name = "maintenance"),
  @JsonSubTypes.Type(value = Question.Drive.class, name = "drive"),
  @JsonSubTypes.Type(value = Question.Pace.class, name = "pace"),
  @JsonSubTypes.Type(value = Question.RotateRootCredentials.class, name = "rotate-root-credentials")
})
public sealed interface Question {
  /** Answered by the JSON of {@code /-/status}. */
  record Status() implements Question {}

  /**
   * Answered by {@link CheckEvent}s.
   *
   * @param bucket null for all
   * @param deep whether to read all data
   */
  record Check(@Nullable String bucket, boolean deep) implements Question {}

  /**
   * Answered by a {@link DriveAnswer}.
   *
   * @param drive the id or the absolute path of one of the node's
   * @param folder the absolute path of a new one
   * @param force whether to give up a drive that blobs may depend on
   */
  record Drive(Action action, @Nullable String drive, @Nullable String folder, boolean force)
      implements Question {
    public enum Action {
      LIST,
      ADD,
      DRAIN,
      REPLACE,
      REMOVE
    }
  }

  /**
   * Answered by {@link NodePace.All}. Rates are in bytes per second; null leaves a limit as it is.
   *
   * @param reset whether to return to the settings first
   * @param all whether it goes to all nodes of the cluster
   */
  record Pace(
      @Nullable Long repairFloor,
      @Nullable Long repairCap,
      @Nullable Long scrubFloor,
      @Nullable Long scrubCap,
      @Nullable Long scrubPeriodSeconds,
      boolean reset,
      boolean all)
      implements Question {
    /**
     * The limits that result.
     *
     * @throws IllegalArgumentException with a sentence that names the setting
     */
    public PaceLimits applyTo(PaceLimits now, PaceLimits configured) {
      return (reset ? configured : now)
          .with(
              new PaceLimits.Change(
                  Optional.ofNullable(repairFloor),
                  Optional.ofNullable(repairCap),
                  Optional.ofNullable(scrubFloor),
                  Optional.ofNullable(scrubCap),
                  Optional.ofNullable(scrubPeriodSeconds).map(Duration::ofSeconds)));
    }
  }

  /** Answered by a {@link LayoutReport}. */
  sealed interface OfLayouts extends Question {}

  /** For the layouts as they are stored. */
  record ShowLayout() implements OfLayouts {}

  /**
   * For the layouts after a change.
   *
   * @param apply whether to store them
   * @param code {@code auto}, {@code off} or a code; null leaves it as it is
   * @param without nodes to plan without
   */
  record Layout(boolean apply, @Nullable String code, List<String> without, List<NewNode> added)
      implements OfLayouts {
    /** A node to plan with, which does not exist. */
    public record NewNode(String zone, long bytes, int drives) {}
  }

  /**
   * Starts or ends maintenance.
   *
   * @param node null for all
   * @param seconds from now on; 0 ends it
   */
  record Maintenance(@Nullable String node, long seconds) implements OfLayouts {}

  /** Answered by a {@link coffer.node.cluster.credentials.Rotation}. */
  record RotateRootCredentials() implements Question {}
}
