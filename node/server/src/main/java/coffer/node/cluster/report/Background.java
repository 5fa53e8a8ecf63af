package coffer.node.cluster.report;

import java.util.List;

/**
 * The background work of a node; part of its {@link NodeReport}.
 *
 * @param scrubBehind whether a scrub has missed its period, or will
 * @param violatedInvariants the names of those that have stopped some of its work
 */
public record Background(
    List<Activity> activities, boolean scrubBehind, List<String> violatedInvariants) {
  public static final Background NONE = new Background(List.of(), false);

  public Background {
    activities = List.copyOf(activities);
    violatedInvariants = List.copyOf(violatedInvariants);
  }

  /** The work of a node that has found no invariant violated. */
  public Background(List<Activity> activities, boolean scrubBehind) {
    this(activities, scrubBehind, List.of());
  }
}
