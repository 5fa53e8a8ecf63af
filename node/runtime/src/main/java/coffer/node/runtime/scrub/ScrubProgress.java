package coffer.node.runtime.scrub;

import java.time.Instant;
import java.util.Optional;

/**
 * The state of a scrub.
 *
 * @param pass empty while it rests
 * @param behind whether it has missed its period, or will
 * @param last the start of the last completed pass
 */
public record ScrubProgress(Optional<Pass> pass, boolean behind, Optional<Instant> last) {
  /** Of a scrub that has not been started. */
  public static final ScrubProgress NONE =
      new ScrubProgress(Optional.empty(), false, Optional.empty());

  /**
   * A pass that is under way.
   *
   * @param secondsLeft an estimate
   */
  public record Pass(int percent, long secondsLeft) {}
}
