package coffer.node.peer.level;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.node.peer.Member;
import coffer.node.peer.Members;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class LevelKeeperTest implements Members, LevelKeeper.Region {
  private static final int OWN = FeatureLevel.OWN.number();

  private static final int OLDEST = FeatureLevel.OLDEST.number();

  private final ClusterLevel level = new ClusterLevel();

  /** Of the nodes that are up. */
  private final Map<String, Integer> answers = new HashMap<>(Map.of("b", OWN, "c", OWN - 1));

  private final List<List<Sighting>> noted = new ArrayList<>();
  private boolean leads = true;
  private int questions;
  private int restarts;
  private final LevelKeeper keeper = new LevelKeeper(level, this, this, () -> restarts++);

  @Override
  public Member self() {
    return all().getFirst();
  }

  @Override
  public List<Member> all() {
    return Stream.of("a", "b", "c")
        .map(id -> new Member(id, "zone1-az1", "h", 1, id, Member.State.ACTIVE, ""))
        .toList();
  }

  @Override
  public boolean leads() {
    return leads;
  }

  @Override
  public CompletionStage<Integer> ask(Member member) {
    questions++;
    var answer = answers.get(member.nodeId());
    return answer == null
        ? CompletableFuture.failedStage(new IllegalStateException("down"))
        : CompletableFuture.completedStage(answer);
  }

  @Override
  public CompletionStage<?> note(List<Sighting> sightings) {
    noted.add(sightings);
    return CompletableFuture.completedStage(true);
  }

  private void store(int cluster, int ofEach) {
    level.become(new Levels(cluster, Map.of("a", ofEach, "b", ofEach, "c", ofEach)));
  }

  @Test
  void leaderNotesThoseThatAnswer() {
    store(1, 1);
    answers.remove("c");
    keeper.check();

    assertEquals(List.of(List.of(new Sighting("a", 1, OWN), new Sighting("b", 1, OWN))), noted);
  }

  @Test
  void followerAsksNobodyWhoMayTakePart() {
    store(OLDEST, OLDEST);
    leads = false;
    keeper.check();

    assertEquals(0, questions);
    assertEquals(List.of(), noted);
  }

  @Test
  void nodesThatWereUpgradedAtOnceAdmitEachOtherWithoutALeader() {
    store(OLDEST - 1, OLDEST - 1);
    leads = false;
    answers.put("c", OLDEST - 1);
    assertTrue(level.isOutdated("b") && level.isOutdated("c"));

    keeper.check();

    assertFalse(level.isOutdated("a") || level.isOutdated("b"));
    assertTrue(level.isOutdated("c"));
    assertFalse(level.isOutdated("joining"), "the leader judges it by its announcement");
    assertEquals(List.of(), noted);
  }

  @Test
  void earlierAnswerDoesNotAdmitANodeThatWasPutBack() {
    store(OLDEST - 1, OLDEST - 1);
    keeper.check();
    store(OWN, OWN);

    level.become(level.levels().with("b", OLDEST));

    assertTrue(level.isOutdated("b"));
  }

  @Test
  void levelRisesWhenTheLastEarlierNodeHasBeenRemoved() {
    store(OWN - 1, OWN);
    keeper.check();

    assertEquals(List.of(List.of()), noted);
  }

  @Test
  void nodeThatWasPutBackIsFoundInOneTurnOfAll() {
    store(OWN, OWN);
    all().forEach(each -> keeper.check());

    assertEquals(2, questions);
    assertEquals(List.of(List.of(new Sighting("c", OWN, OWN - 1))), noted);
  }

  @Test
  void nodeRestartsAtALevelThatItDoesNotKnow() {
    store(OWN, OWN + 1);
    keeper.check();
    assertEquals(0, restarts);

    store(OWN + 1, OWN + 1);
    keeper.check();
    assertEquals(1, restarts);
  }
}
