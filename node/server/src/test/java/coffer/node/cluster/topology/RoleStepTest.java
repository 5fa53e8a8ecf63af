package coffer.node.cluster.topology;

import static org.junit.jupiter.api.Assertions.assertEquals;

import coffer.node.cluster.topology.RoleStep.Own;
import coffer.node.peer.Member;
import coffer.node.peer.placement.ChosenGroup;
import coffer.node.peer.placement.ChosenGroup.Phase;
import coffer.node.peer.placement.ChosenGroup.State;
import coffer.node.peer.placement.Scope;
import java.util.Set;
import org.junit.jupiter.api.Test;

final class RoleStepTest {
  private static final Member SELF = new Member("a", "z", "h", 1, "p", Member.State.ACTIVE, "");
  private static final RoleStep REST = new RoleStep.Rest();

  private static ChosenGroup unseated(State state) {
    return ChosenGroup.planned("objects", new Scope.Region(), Set.of("a")).with(state);
  }

  private static ChosenGroup seated(State state, Phase phase) {
    return unseated(state).with(SELF, phase);
  }

  private static RoleStep step(State state, Phase phase, Own own) {
    return RoleStep.of(seated(state, phase), SELF, own);
  }

  @Test
  void onlyTheFirstSeatFoundsTheGroup() {
    assertEquals(new RoleStep.Open(true), step(State.FOUNDING, Phase.OPENING, Own.ABSENT));
    assertEquals(new RoleStep.Open(false), step(State.FORMING, Phase.OPENING, Own.ABSENT));
    assertEquals(new RoleStep.Open(false), step(State.READY, Phase.OPENING, Own.ABSENT));
    assertEquals(REST, RoleStep.of(unseated(State.FOUNDING), SELF, Own.ABSENT));
  }

  @Test
  void groupExistsOnceItsFounderVotes() {
    assertEquals(REST, step(State.FOUNDING, Phase.OPENING, Own.OPEN));
    assertEquals(
        new RoleStep.Report(seated(State.FORMING, Phase.FILLING)),
        step(State.FOUNDING, Phase.OPENING, Own.VOTING));
  }

  @Test
  void replicaCountsOnlyAfterAVoteAndABarrier() {
    assertEquals(
        new RoleStep.Report(seated(State.READY, Phase.FILLING)),
        step(State.READY, Phase.OPENING, Own.VOTING));
    assertEquals(REST, step(State.READY, Phase.FILLING, Own.OPEN));
    assertEquals(
        new RoleStep.ReportCaughtUp(seated(State.READY, Phase.HOLDING)),
        step(State.READY, Phase.FILLING, Own.VOTING));
  }

  @Test
  void replicaThatHasVanishedNoLongerCounts() {
    assertEquals(
        new RoleStep.Report(seated(State.READY, Phase.OPENING)),
        step(State.READY, Phase.HOLDING, Own.ABSENT));
  }

  @Test
  void replicaIsDeletedOnlyWhenItsSeatIsClosing() {
    for (var state : State.values()) {
      for (var phase : Phase.values()) {
        for (var own : Own.values()) {
          var step = step(state, phase, own);
          boolean deletes =
              step instanceof RoleStep.Close || step instanceof RoleStep.ReportDeleted;
          assertEquals(phase == Phase.CLOSING, deletes, step::toString);
        }
      }
    }
    assertEquals(
        new RoleStep.ReportDeleted(unseated(State.READY)),
        step(State.READY, Phase.CLOSING, Own.ABSENT));
  }

  @Test
  void leaderDecidesAboutAReplicaWithoutASeat() {
    assertEquals(
        new RoleStep.Report(seated(State.READY, Phase.FILLING)),
        RoleStep.of(unseated(State.READY), SELF, Own.VOTING));
    assertEquals(
        new RoleStep.Report(seated(State.CANCELLED, Phase.CLOSING)),
        RoleStep.of(unseated(State.CANCELLED), SELF, Own.OPEN));
  }
}
