package coffer.node.cluster;

import java.util.Locale;

/** Why a node needs a new actor system to be in its zone's Pekko cluster. */
enum RejoinReason {
  /** Also after a quarantine, which the split-brain resolver answers by downing the node. */
  DOWNED("this node was removed from its zone's actor cluster"),
  SECOND_CLUSTER("the zone has two actor clusters, and that of this node gives way"),
  STUCK("this node has not been admitted to its zone's actor cluster");

  private final String clause;

  RejoinReason(String clause) {
    this.clause = clause;
  }

  /** For the log. */
  String clause() {
    return clause;
  }

  /** For the metric. */
  String label() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
