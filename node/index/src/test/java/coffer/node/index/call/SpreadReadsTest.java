package coffer.node.index.call;

import static coffer.node.index.call.SpreadReads.LEADER_FIRST;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;

import coffer.node.index.FakeCluster;
import coffer.node.index.record.Samples;
import coffer.node.peer.FakePeerCalls;
import coffer.node.peer.PeerException;
import coffer.node.peer.PeerHandler.Answer;
import coffer.node.peer.PeerPath;
import coffer.node.peer.Responders;
import coffer.node.peer.placement.GroupDirectory;
import coffer.store.Failure;
import coffer.store.StoreException;
import coffer.store.bucket.Bucket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node without a replica reads from three real ones, of which the first leads. */
final class SpreadReadsTest {
  private static final String GROUP = GroupDirectory.OBJECTS;

  /** The one group of the fake cluster, which stands in for it. */
  private static final String FAKED = "region";

  private static final Bucket BUCKET = Samples.bucket("general", 1);
  private static final IndexCall FIND = new IndexCall.FindBucket(BUCKET.name());

  private static ActorSystem<Void> system;

  private final AtomicLong nanos = new AtomicLong();
  private final AtomicInteger toLeader = new AtomicInteger();
  private final Map<Integer, Integer> toFollowers = new TreeMap<>();
  private CompletableFuture<Void> leaderAnswers = CompletableFuture.completedFuture(null);
  private CompletableFuture<Void> followersAnswer = CompletableFuture.completedFuture(null);
  private FakeCluster cluster;
  private SpreadReads reads;

  @BeforeAll
  static void startSystem() {
    system = ActorSystem.create(Behaviors.empty(), "spread-reads-test");
  }

  @AfterAll
  static void stopSystem() {
    system.terminate();
    system.getWhenTerminated().toCompletableFuture().join();
  }

  @BeforeEach
  void start(@TempDir Path folder) {
    cluster = new FakeCluster(system, folder, 3);
    cluster.lead(0);
    write(new IndexCall.CreateBucket(BUCKET));
    IndexCalls leader =
        (group, call, deadline) -> {
          toLeader.incrementAndGet();
          return leaderAnswers.thenCompose(
              _ -> cluster.nodes.getFirst().client.call(FAKED, call, deadline));
        };
    var followers = List.of(FakeCluster.member(1), FakeCluster.member(2));
    FakePeerCalls peers =
        (to, path, body, _) -> {
          int node = followers.indexOf(to) + 1;
          toFollowers.merge(node, 1, Integer::sum);
          return followersAnswer
              .thenCompose(_ -> handle(node, path, body))
              .thenApply(Responders::body);
        };
    reads = new SpreadReads(leader, () -> followers, peers, nanos::get);
  }

  @AfterEach
  void stop() {
    cluster.close();
  }

  private CompletionStage<Answer> handle(int node, String path, byte[] body) {
    var replica = cluster.nodes.get(node);
    var follower = new SpreadReadHandler(read -> replica.client.readFollowing(FAKED, read));
    return Responders.handle(List.of(follower.responder()), Responders.SOME_NODE, path, body);
  }

  private void write(IndexCall call) {
    cluster
        .nodes
        .getFirst()
        .client
        .call(FAKED, call, IndexCalls.DEADLINE)
        .toCompletableFuture()
        .join();
  }

  private CompletableFuture<IndexReply> send(IndexCall call) {
    return reads.call(GROUP, call, IndexCalls.DEADLINE).toCompletableFuture();
  }

  private List<CompletableFuture<IndexReply>> find(int times) {
    var sent = new ArrayList<CompletableFuture<IndexReply>>();
    while (sent.size() < times) {
      sent.add(send(FIND));
    }
    return sent;
  }

  private void occupyLeader() {
    leaderAnswers = new CompletableFuture<>();
    find(LEADER_FIRST);
    leaderAnswers = CompletableFuture.completedFuture(null);
    toLeader.set(0);
  }

  @Test
  void leaderAnswersWhileItKeepsUp() {
    for (int read = 0; read < 3 * LEADER_FIRST; read++) {
      send(FIND).join();
    }
    assertEquals(Map.of(), toFollowers);
  }

  @Test
  void waitingReadsAreSharedEvenly() {
    leaderAnswers = new CompletableFuture<>();
    followersAnswer = new CompletableFuture<>();
    var sent = find(6 * LEADER_FIRST);
    assertEquals(2 * LEADER_FIRST, toLeader.get());
    assertEquals(Map.of(1, 2 * LEADER_FIRST, 2, 2 * LEADER_FIRST), toFollowers);

    leaderAnswers.complete(null);
    followersAnswer.complete(null);
    sent.forEach(read -> assertEquals(new IndexReply.OneBucket(Optional.of(BUCKET)), read.join()));
    assertEquals(2 * LEADER_FIRST, toLeader.get());
  }

  @Test
  void followerThatIsBehindGivesNoOldAnswer() {
    occupyLeader();
    cluster.behind.addAll(List.of(1, 2));
    write(new IndexCall.DeleteBucket(BUCKET));

    for (int read = 0; read < 3; read++) {
      assertEquals(new IndexReply.OneBucket(Optional.empty()), send(FIND).join());
    }
    assertEquals(3, toLeader.get());
    assertEquals(Map.of(1, 1, 2, 1), toFollowers);
  }

  @Test
  void followerThatFailsIsAskedAgainAfterARest() {
    occupyLeader();
    followersAnswer = CompletableFuture.failedFuture(new PeerException.Unanswered("silent"));
    find(4).forEach(CompletableFuture::join);
    assertEquals(Map.of(1, 1, 2, 1), toFollowers);

    followersAnswer = CompletableFuture.completedFuture(null);
    nanos.addAndGet(SpreadReads.REST.toNanos());
    send(FIND).join();
    assertEquals(4, toLeader.get());
  }

  @Test
  void refusalByTheRowsIsAnAnswer() {
    occupyLeader();
    var read = send(new IndexCall.FindUpload(Samples.bucket("absent", 9), "key", "id"));
    var why = assertThrows(CompletionException.class, read::join).getCause();
    assertEquals(Failure.NO_SUCH_BUCKET, assertInstanceOf(StoreException.class, why).failure());
    assertEquals(0, toLeader.get());
  }

  @Test
  void onlyTheLeaderTakesWritesBarriersQuotasAndHastyReads() {
    occupyLeader();
    var calls =
        List.of(
            new IndexCall.CreateBucket(Samples.bucket("other", 2)),
            new IndexCall.Barrier(Optional.empty()),
            new IndexCall.CountUse(Optional.of(BUCKET)),
            new IndexCall.CheckRoom(BUCKET, 1));
    for (var call : calls) {
      send(call).join();
      var body = IndexCodec.encode(call, Optional.empty());
      var answer = handle(1, PeerPath.FOLLOWER_READ.text(), body).toCompletableFuture().join();
      assertFalse(answer instanceof Answer.Whole, call::toString);
    }
    reads.call(GROUP, FIND, Duration.ofSeconds(9)).toCompletableFuture().join();
    assertEquals(Map.of(), toFollowers);
  }
}
