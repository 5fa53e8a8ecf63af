package coffer.node.cluster.check;

import coffer.node.runtime.pace.PaceLimits;
import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** What one node asks another for an operator, as JSON. */
@JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "question")
@JsonSubTypes({
  @JsonSubTypes.Type(value = Question.Check.class, name = "check"),
  @JsonSubTypes.Type(value = Question.Pace.class, name = "pace")
})
public sealed interface Question {
  /**
   * Answered by {@link CheckEvent}s.
   *
   * @param bucket null for all
   * @param deep whether to read all data
   */
  record Check(@Nullable String bucket, boolean deep) implements Question {}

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
}
