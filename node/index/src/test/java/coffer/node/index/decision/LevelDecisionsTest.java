package coffer.node.index.decision;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.node.peer.Member;
import coffer.node.peer.level.FeatureLevel;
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

  /** Members without a level, as the first releases stored them. */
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
    announce("a", 6);

    assertEquals(new Levels(6, Map.of("a", 6)), stored());
    assertTrue(LevelDecisions.announce(view, member("a"), Optional.of(6)).changes().isEmpty());
  }

  @Test
  void levelRisesWithTheLastMember() {
    admit("a", "b", "c");
    note(new Sighting("a", 1, 6), new Sighting("b", 1, 5));
    assertEquals(1, stored().cluster(), "c is down");

    note(new Sighting("c", 1, 6));
    assertEquals(5, stored().cluster());

    note(new Sighting("b", 5, 6));
    assertEquals(6, stored().cluster());
  }

  @Test
  void nodeThatJoinsBeforeTheRiseHoldsItBackUntilItIsRemoved() {
    admit("a");
    announce("b", 5);
    note(new Sighting("a", 1, 6));
    assertEquals(List.of("b"), stored().below(6));
    assertEquals(5, stored().cluster());

    view.apply(MemberDecisions.remove(view, "b", false));
    note(new Sighting("b", 5, 5));
    assertEquals(new Levels(6, Map.of("a", 6)), stored());
  }

  @Test
  void earlierReleasesAreRefusedAfterTheRise() {
    announce("a", 6);

    // A new node, one in place of a, and a itself.
    for (var node : List.of("b", "a2", "a")) {
      var refused = assertThrows(StoreException.class, () -> announce(node, 5));
      assertTrue(String.valueOf(refused.getMessage()).contains("needs feature level 6"));
    }
    assertEquals(List.of(member("a")), MemberDecisions.all(view));
  }

  @Test
  void releaseThatIsTooOldIsRefusedWhateverTheStoredLevel() {
    admit("a");

    assertThrows(StoreException.class, () -> announce("b", FeatureLevel.OLDEST.number() - 1));
    assertThrows(StoreException.class, () -> announce("b", UNSTATED));
  }

  @Test
  void thisReleaseIsRefusedByTheClusterOfALaterOne() {
    announce("a", 7);

    assertThrows(StoreException.class, () -> announce("b", 6));
  }

  @Test
  void replacedNodeHoldsNothingBack() {
    admit("a");
    announce("a2", 6);

    assertEquals(new Levels(6, Map.of("a2", 6)), stored());
  }

  @Test
  void answerFromBeforeAnUpgradeDoesNotCount() {
    admit("a");
    announce("a", 6);
    note(new Sighting("a", 1, 5));

    assertEquals(new Levels(6, Map.of("a", 6)), stored());
  }

  @Test
  void memberThatGoesBackBeforeTheRiseHoldsItBack() {
    admit("a", "b");
    announce("a", 6);
    announce("a", 5);
    announce("b", 6);

    assertEquals(new Levels(5, Map.of("a", 5, "b", 6)), stored());
  }

  @Test
  void memberBelowTheLevelSuspendsItsFeaturesButDoesNotLowerIt() {
    announce("a", 6);
    announce("b", 6);
    note(new Sighting("b", 6, 5));

    assertEquals(6, stored().cluster());
    assertEquals(5, stored().usable());
  }
}
