package coffer.node.cluster.status;

import java.util.List;

/**
 * The background work of a node; part of its {@link NodeStatus}.
 *
 * @param scrubBehind whether a scrub has missed its period, or will
 */
public record Background(List<Activity> activities, boolean scrubBehind) {
  public static final Background NONE = new Background(List.of(), false);

  public Background {
    activities = List.copyOf(activities);
  }
}
