package coffer.node.index;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.node.peer.FakePeerCalls;
import coffer.node.peer.Member;
import coffer.node.peer.PeerCalls;
import coffer.node.peer.PeerException;
import coffer.node.peer.PeerHandler;
import coffer.node.peer.level.ClusterLevel;
import coffer.node.peer.level.Levels;
import coffer.node.peer.tls.NodeName;
import coffer.store.Failure;
import coffer.store.StoreException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;

final class FeatureCheckTest {
  private static final Member UPGRADED = FakeCluster.member(1);
  private static final Member EARLIER = FakeCluster.member(2);
  private static final Member DOWN = FakeCluster.member(3);

  private static final Member SECOND = FakeCluster.member(4);

  private final ClusterLevel level = new ClusterLevel();

  /** Nodes that answer as theirs would. */
  private static final PeerCalls CALLS =
      new FakePeerCalls() {
        @Override
        public CompletionStage<byte[]> call(Member to, String path, byte[] body, Duration time) {
          if (to.equals(DOWN)) {
            return failed(PeerException.Kind.UNREACHED, 0);
          }
          var name = new NodeName("cluster", to.zone(), to.nodeId());
          var feature = path.substring(FeatureCheck.PATH.length());
          if (to.equals(SECOND) && List.of("blob-files", "access-points").contains(feature)) {
            return CompletableFuture.completedFuture(new byte[0]);
          }
          var answer =
              new FeatureCheck()
                  .handle(new PeerHandler.Call(name, feature, body))
                  .toCompletableFuture()
                  .join();
          return to.equals(UPGRADED) && answer instanceof PeerHandler.Answer.Whole(var bytes)
              ? CompletableFuture.completedFuture(bytes)
              : failed(PeerException.Kind.REFUSED, 404);
        }

        private static CompletionStage<byte[]> failed(PeerException.Kind kind, int status) {
          return CompletableFuture.failedFuture(new PeerException(kind, status, "failed"));
        }
      };

  private static void require(String feature, Member... others) {
    FeatureCheck.require(List.of(others), CALLS, feature).toCompletableFuture().join();
  }

  private static void assertRefused(Failure error, Member named, Member... others) {
    var failure =
        assertThrows(
            CompletionException.class, () -> require(FeatureCheck.BUCKET_DOCUMENTS, others));
    var refusal = assertInstanceOf(StoreException.class, failure.getCause());
    assertEquals(error, refusal.failure());
    assertTrue(String.valueOf(refusal.getMessage()).contains(named.nodeId()));
  }

  @Test
  void allNodesMustKnowTheFeature() {
    require(FeatureCheck.BUCKET_DOCUMENTS);
    require(FeatureCheck.BUCKET_DOCUMENTS, UPGRADED, UPGRADED);
    assertRefused(Failure.NOT_SUPPORTED, EARLIER, UPGRADED, EARLIER);
    assertRefused(Failure.UNAVAILABLE, DOWN, DOWN, UPGRADED);
    assertThrows(CompletionException.class, () -> require("of-a-later-release", UPGRADED));
  }

  private String outcome(String feature, Member... others) {
    return FeatureCheck.require(feature, level, List.of(others), CALLS, Duration.ZERO)
        .handle(
            (done, failure) ->
                failure == null
                    ? "allowed"
                    : assertInstanceOf(StoreException.class, failure.getCause())
                        .failure()
                        .wireName())
        .toCompletableFuture()
        .join();
  }

  @Test
  void storedLevelAllowsFeaturesWhileANodeIsDown() {
    level.become(new Levels(3, Map.of(DOWN.nodeId(), 3)));

    assertEquals("allowed", outcome(FeatureCheck.BUCKET_GUARDS, DOWN));
  }

  @Test
  void nodeOfTheThirdReleaseHoldsBackOnlyTheFourthLevel() {
    level.become(new Levels(3, Map.of(DOWN.nodeId(), 4, EARLIER.nodeId(), 3)));
    var fourth =
        List.of(FeatureCheck.JOBS, FeatureCheck.ENDED_SESSIONS, FeatureCheck.REPLICATION_GUARDS);
    assertEquals("allowed", outcome(FeatureCheck.QUOTAS, DOWN, EARLIER));
    fourth.forEach(feature -> assertEquals("NotImplemented", outcome(feature, DOWN, EARLIER)));

    level.become(new Levels(4, Map.of(DOWN.nodeId(), 4)));
    fourth.forEach(feature -> assertEquals("allowed", outcome(feature, DOWN)));
  }

  @Test
  void buildThatHasTheLevelButNoEventsHoldsThemBack() {
    level.become(new Levels(3, Map.of(DOWN.nodeId(), 3, EARLIER.nodeId(), 3)));

    assertEquals("NotImplemented", outcome(FeatureCheck.EVENTS, DOWN, EARLIER));
    assertEquals("allowed", outcome(FeatureCheck.EVENTS, DOWN, UPGRADED));
  }

  @Test
  void featuresOfTheSecondReleaseNeedNoStoredLevel() {
    assertEquals("allowed", outcome(FeatureCheck.ACCESS_POINTS, UPGRADED, SECOND));
    assertEquals("NotImplemented", outcome(FeatureCheck.ACCESS_POINTS, SECOND, EARLIER));
  }

  @Test
  void answersAloneAllowNoLaterFeature() {
    assertEquals("ServiceUnavailable", outcome(FeatureCheck.BUCKET_GUARDS, UPGRADED));
  }

  @Test
  void onlyNodesThatHoldTheLevelBackAreAsked() {
    level.become(new Levels(2, Map.of(DOWN.nodeId(), 3, SECOND.nodeId(), 2)));

    assertEquals("NotImplemented", outcome(FeatureCheck.ROOT_CREDENTIALS, DOWN, SECOND));
  }

  @Test
  void nodeThatAnEarlierLeaderHasAdmittedSuspendsTheLevel() {
    level.become(new Levels(2, Map.of()).among(List.of(EARLIER.nodeId())));

    assertEquals("NotImplemented", outcome(FeatureCheck.ACCESS_POINTS, EARLIER));
  }

  @Test
  void levelsFollowFromAnswers() {
    assertEquals(6, FeatureCheck.levelOf(UPGRADED, CALLS).toCompletableFuture().join());
    assertEquals(2, FeatureCheck.levelOf(SECOND, CALLS).toCompletableFuture().join());
    for (var silent : List.of(EARLIER, DOWN)) {
      assertTrue(
          FeatureCheck.levelOf(silent, CALLS).toCompletableFuture().isCompletedExceptionally());
    }
  }
}
