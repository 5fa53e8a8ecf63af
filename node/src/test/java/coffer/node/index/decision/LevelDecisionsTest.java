package coffer.node.index.decision;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.node.peer.Member;
import coffer.node.peer.level.Levels;
import coffer.node.peer.level.Sighting;
import coffer.store.StoreException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class LevelDecisionsTest {
  private static final Optional<Integer> UNSTATED = Optional.empty();

  private final MapView view = new MapView();

  private static Member member(String node) {
    return new Member(
        node, "zone1-az1", "10.0.0.1", node.charAt(0), "peer-" + node, Member.State.ACTIVE, "");
  }

  private void announce(String node, Optional<Integer> stated) {
    view.apply(LevelDecisions.announce(view, member(node), stated));
  }

  private void announce(String node, int stated) {
    announce(node, Optional.of(stated));
  }

  /** As a leader of an earlier release does it. */
  private void admit(String... nodes) {
    for (var node : nodes) {
      view.apply(MemberDecisions.announce(view, member(node)));
    }
  }

  private void note(Sighting... sightings) {
    view.apply(LevelDecisions.note(view, List.of(sightings)));
  }

  private Levels stored() {
    return LevelDecisions.stored(view);
  }

  @Test
  void newClusterHasTheLevelOfItsFounder() {
    announce("a", 3);

    assertEquals(new Levels(3, Map.of("a", 3)), stored());
    assertTrue(LevelDecisions.announce(view, member("a"), Optional.of(3)).changes().isEmpty());
  }

  @Test
  void levelRisesWithTheLastMember() {
    admit("a", "b", "c");
    note(new Sighting("a", 1, 3), new Sighting("b", 1, 2));
    assertEquals(1, stored().cluster(), "c is down");

    note(new Sighting("c", 1, 3));
    assertEquals(2, stored().cluster());

    note(new Sighting("b", 2, 3));
    assertEquals(3, stored().cluster());
  }

  @Test
  void nodeThatJoinsBeforeTheRiseHoldsItBackUntilItIsRemoved() {
    admit("a");
    announce("b", UNSTATED);
    note(new Sighting("a", 1, 3));
    assertEquals(List.of("b"), stored().below(3));
    assertEquals(1, stored().cluster());

    view.apply(MemberDecisions.remove(view, "b", false));
    note(new Sighting("b", 1, 2));
    assertEquals(new Levels(3, Map.of("a", 3)), stored());
  }

  @Test
  void earlierReleasesAreRefusedAfterTheRise() {
    announce("a", 3);

    // A new node, one in place of a, and a itself.
    for (var node : List.of("b", "a2", "a")) {
      var refused = assertThrows(StoreException.class, () -> announce(node, UNSTATED));
      assertTrue(String.valueOf(refused.getMessage()).contains("has feature level 3"));
    }
    assertEquals(List.of(member("a")), MemberDecisions.all(view));
  }

  @Test
  void thisReleaseIsRefusedByTheClusterOfALaterOne() {
    announce("a", 4);

    assertThrows(StoreException.class, () -> announce("b", 3));
  }

  @Test
  void replacedNodeHoldsNothingBack() {
    admit("a");
    announce("a2", 3);

    assertEquals(new Levels(3, Map.of("a2", 3)), stored());
  }

  @Test
  void answerFromBeforeAnUpgradeDoesNotCount() {
    admit("a");
    announce("a", 3);
    note(new Sighting("a", 1, 2));

    assertEquals(new Levels(3, Map.of("a", 3)), stored());
  }

  @Test
  void memberThatGoesBackBeforeTheRiseHoldsItBack() {
    admit("a", "b");
    announce("a", 3);
    announce("a", UNSTATED);
    announce("b", 3);

    assertEquals(new Levels(2, Map.of("a", 2, "b", 3)), stored());
  }

  @Test
  void memberBelowTheLevelSuspendsItsFeaturesButDoesNotLowerIt() {
    announce("a", 3);
    announce("b", 3);
    note(new Sighting("b", 3, 2));

    assertEquals(3, stored().cluster());
    assertEquals(2, stored().usable());
  }
}
