package coffer.node.cluster.topology;

import coffer.node.peer.Member;
import coffer.node.peer.placement.ChosenGroup;
import coffer.node.peer.placement.ChosenGroup.Phase;
import coffer.node.peer.placement.ChosenGroup.State;

/** What a node has to do next about its own replica of a group on chosen nodes. Pure. */
sealed interface RoleStep {
  /** Nothing, until something changes. */
  record Rest() implements RoleStep {}

  /** A restart that opens an empty replica, with which it may found the group. */
  record Open(boolean founding) implements RoleStep {}

  /** A restart that deletes the replica. */
  record Close() implements RoleStep {}

  /** A change of its seat in the region's rows. */
  record Report(ChosenGroup group) implements RoleStep {}

  /** The same, once the replica has shown that it has all rows. */
  record ReportCaughtUp(ChosenGroup group) implements RoleStep {}

  /** The same, once no file of the replica is left. */
  record ReportDeleted(ChosenGroup group) implements RoleStep {}

  /** The state of the replica in this run of the node. */
  enum Own {
    ABSENT,
    /** It is empty, listens, or has been removed. */
    OPEN,
    VOTING
  }

  static RoleStep of(ChosenGroup group, Member self, Own own) {
    var phase = group.phaseOf(self);
    if (own == Own.ABSENT) {
      return phase.map(its -> withoutReplica(group, self, its)).orElseGet(Rest::new);
    }
    // Without a seat, the folder or the region's rows went back in time. Only the leader can tell
    // whether the group counts on this replica.
    boolean founded = group.state() == State.FORMING || group.isReady();
    return phase
        .map(its -> withReplica(group, self, its, own))
        .orElseGet(() -> new Report(group.with(self, founded ? Phase.FILLING : Phase.CLOSING)));
  }

  private static RoleStep withoutReplica(ChosenGroup group, Member self, Phase phase) {
    return switch (phase) {
      case OPENING -> new Open(group.state() == State.FOUNDING);
      case FILLING, HOLDING -> new Report(group.with(self, Phase.OPENING));
      case CLOSING -> new ReportDeleted(group.withoutSeat(self.nodeId()));
    };
  }

  private static RoleStep withReplica(ChosenGroup group, Member self, Phase phase, Own own) {
    return switch (phase) {
      case OPENING -> {
        var opened = group.with(self, Phase.FILLING);
        if (group.state() != State.FOUNDING) {
          yield new Report(opened);
        }
        yield own == Own.VOTING ? new Report(opened.with(State.FORMING)) : new Rest();
      }
      case FILLING ->
          own == Own.VOTING ? new ReportCaughtUp(group.with(self, Phase.HOLDING)) : new Rest();
      case HOLDING -> new Rest();
      case CLOSING -> new Close();
    };
  }
}
