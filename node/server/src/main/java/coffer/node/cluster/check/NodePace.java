package coffer.node.cluster.check;

import coffer.node.runtime.pace.Pacing;
import coffer.node.runtime.pace.Rates;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The answer of one node to {@link Question.Pace}: its pace, or why it has not told or changed it.
 *
 * @param node as the status names it
 */
public record NodePace(String node, @Nullable Current pace, @Nullable String failure) {
  /** The answers of all nodes that were asked. */
  public record All(List<NodePace> nodes) {}

  /**
   * The limits and rates of a node.
   *
   * @param changed whether the limits differ from its settings, which apply again after a restart
   */
  public record Current(
      Rates repair,
      Pacing.Speed repairSpeed,
      Rates scrub,
      Pacing.Speed scrubSpeed,
      long scrubPeriodSeconds,
      boolean changed) {}
}
