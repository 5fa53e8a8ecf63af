package coffer.node.peer.level;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.node.peer.Member;
import coffer.node.peer.Members;
import java.time.Duration;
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
  void followerAsksNobody() {
    store(1, 1);
    leads = false;
    keeper.check();

    assertEquals(0, questions);
    assertEquals(List.of(), noted);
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

  @Test
  void waitingEndsWithTheRise() {
    var later = level.reachedWithin(FeatureLevel.JOBS, Duration.ofMinutes(1)).toCompletableFuture();
    var waiting =
        level.reachedWithin(FeatureLevel.PARTITIONS, Duration.ofMinutes(1)).toCompletableFuture();
    store(2, 2);
    assertFalse(waiting.isDone());

    store(3, 3);
    assertTrue(waiting.join(), "although nodes of release 0.3.0 remain");
    assertFalse(later.isDone());

    store(3, 2);
    assertFalse(
        level.reachedWithin(FeatureLevel.PARTITIONS, Duration.ZERO).toCompletableFuture().join());
  }
}
