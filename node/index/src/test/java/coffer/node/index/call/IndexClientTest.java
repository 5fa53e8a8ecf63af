package coffer.node.index.call;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.node.index.Announcement;
import coffer.node.index.FakeCluster;
import coffer.node.index.decision.MemberDecisions;
import coffer.node.index.record.Samples;
import coffer.node.peer.Member;
import coffer.node.peer.Responders;
import coffer.node.peer.placement.PlacedBlob;
import coffer.store.Failure;
import coffer.store.StoreException;
import coffer.store.bucket.Bucket;
import coffer.store.event.Origin;
import coffer.store.object.WriteCondition;
import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.IntStream;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests of calls between three nodes with real actors and RocksDB, and an unreliable log and
 * network.
 */
@SuppressWarnings("SynchronizeOnNonFinalField") // set once for each test
final class IndexClientTest {
  private static final Bucket BUCKET = Samples.bucket("general", 1);

  private static ActorSystem<Void> system;

  @TempDir Path folder;
  private FakeCluster cluster;

  @BeforeAll
  static void startSystem() {
    system = ActorSystem.create(Behaviors.empty(), "index-client-test");
  }

  @AfterAll
  static void stopSystem() {
    system.terminate();
    system.getWhenTerminated().toCompletableFuture().join();
  }

  @BeforeEach
  void startCluster() {
    cluster = new FakeCluster(system, folder, 3);
    cluster.lead(0);
  }

  @AfterEach
  void stopCluster() {
    cluster.close();
  }

  private static <R> R get(CompletionStage<R> stage) {
    return stage.toCompletableFuture().join();
  }

  private IndexReply call(int from, IndexCall call) {
    return get(send(from, call));
  }

  private CompletionStage<IndexReply> send(int from, IndexCall call) {
    return cluster.nodes.get(from).client.call("region", call, Duration.ofSeconds(10));
  }

  private static IndexCall append(long offset) {
    var draft =
        Samples.object("log", "e" + offset, Samples.extent(1, 1 + (int) offset, 1, Samples.run(1)));
    return new IndexCall.Append(BUCKET, draft, offset, WriteCondition.NONE);
  }

  private long size() {
    var found = (IndexReply.Found) call(1, find(BUCKET, "log"));
    return found.object().orElseThrow().info().size();
  }

  private static IndexCall.Find find(Bucket bucket, String key) {
    return new IndexCall.Find(
        bucket, key, Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty());
  }

  @Test
  void everyNodeCanCallLeader() {
    assertEquals(
        new IndexReply.OneBucket(Optional.empty()), call(2, new IndexCall.CreateBucket(BUCKET)));
    for (var node = 0; node < 3; node++) {
      assertEquals(
          new IndexReply.OneBucket(Optional.of(BUCKET)),
          call(node, new IndexCall.FindBucket("general")));
    }
    assertRefused(Failure.NO_SUCH_BUCKET, send(1, find(Samples.bucket("no", 9), "k")));
  }

  @Test
  void deposedLeaderAnswersNoWriteFromItsOldRows() {
    call(0, new IndexCall.CreateBucket(BUCKET));
    cluster.lead(1);
    cluster.behind.add(0);
    cluster.deposed = 0;
    call(1, append(0));

    // By the old rows, the first has nothing to delete, and the second has a wrong offset.
    for (var write : List.of(delete("log"), append(1))) {
      assertNotLeading(cluster.nodes.getFirst().group.carryOut(write, Optional.empty()));
    }
    assertEquals(1, size());
  }

  @Test
  void writeWithoutChangesIsNotConfirmedByALaterTerm() {
    call(0, new IndexCall.CreateBucket(BUCKET));
    var leader = cluster.nodes.getFirst().group;
    get(leader.carryOut(delete("absent"), Optional.empty()));

    cluster.beforeBarrier = () -> cluster.lead(0);
    assertNotLeading(leader.carryOut(delete("absent"), Optional.empty()));
  }

  private static IndexCall delete(String key) {
    return new IndexCall.Delete(BUCKET, key, WriteCondition.NONE, Optional.empty());
  }

  private static void assertNotLeading(CompletionStage<IndexReply> answer) {
    var thrown = assertThrows(CompletionException.class, () -> get(answer));
    assertInstanceOf(NotLeadingException.class, thrown.getCause());
  }

  @Test
  void longRowOfABucketIsNotReadOnTheCallersThread() {
    int length = 500_000;
    call(0, new IndexCall.CreateBucket(BUCKET.withLifecycle(Optional.of(" ".repeat(length)))));
    var group = cluster.nodes.getFirst().group;
    var find = new IndexCall.FindBucket(BUCKET.name(), Optional.empty());
    get(group.carryOut(find, Optional.empty()));
    var threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();

    long before = threads.getCurrentThreadAllocatedBytes();
    var found =
        assertInstanceOf(IndexReply.OneBucket.class, get(group.carryOut(find, Optional.empty())));
    long allocated = threads.getCurrentThreadAllocatedBytes() - before;

    assertEquals(length, found.bucket().orElseThrow().documentLength());
    assertTrue(allocated < length, allocated + " bytes");
  }

  @Test
  void leaderRefusesBlobsThatLackTheirRedundancy() {
    call(0, new IndexCall.CreateBucket(BUCKET));
    cluster.nodes.getFirst().group.requireOfNewBlobs(blob -> !blob.holders().contains("removed"));
    var uncommitted = new UncommittedBlobs();
    var calls = uncommitted.attachedTo(cluster.nodes.get(1).client);
    var extent = Samples.extent(1, 1, 1, Samples.run(1));
    var put = new IndexCall.Put(BUCKET, Samples.object("log", "e", extent), WriteCondition.NONE);
    uncommitted.add(new PlacedBlob("region", Samples.id(1), List.of("removed"), 1, 0));
    for (var commit :
        List.of(
            put,
            append(0),
            new IndexCall.Attributed(Origin.STORE, put),
            new IndexCall.PutPart(BUCKET, "log", Samples.id(7), extent, List.of()),
            new IndexCall.ReplaceBlob(new byte[] {1}, Samples.id(2), Samples.id(1)))) {
      assertRefused(Failure.UNAVAILABLE, calls.call("region", commit, IndexCalls.DEADLINE));
    }
    assertEquals(new IndexReply.Found(Optional.empty()), call(0, find(BUCKET, "log")));
    uncommitted.add(new PlacedBlob("region", Samples.id(1), List.of("node0", "node1"), 1, 0));
    get(calls.call("region", put, IndexCalls.DEADLINE));
    assertEquals(1, size());
  }

  @Test
  void followerServesReadsUnlessBehind() {
    var find = new IndexCall.FindBucket("general");
    var there = new IndexReply.OneBucket(Optional.of(BUCKET));
    call(0, new IndexCall.CreateBucket(BUCKET));
    assertEquals(there, call(1, find));
    // Only to get the leader's position.
    assertEquals(1, cluster.sent);
    cluster.behind.add(1);
    call(0, new IndexCall.DeleteBucket(BUCKET));
    assertEquals(new IndexReply.OneBucket(Optional.empty()), call(1, find));
    assertEquals(3, cluster.sent);
    assertEquals(Map.of("follower", 1L, "leader", 1L), cluster.nodes.get(1).client.followerReads());
  }

  @Test
  void writeDuringLeaderChangeIsAppliedOnce() {
    call(0, new IndexCall.CreateBucket(BUCKET));
    cluster.acknowledgementsToLose = 1;
    cluster.nextLeader = 2;
    assertInstanceOf(IndexReply.Info.class, call(0, append(0)));
    cluster.acknowledgementsToLose = 1;
    cluster.nextLeader = 1;
    assertInstanceOf(IndexReply.Info.class, call(0, append(1)));
    assertEquals(2, size());
  }

  @Test
  void writeWithLostResponseIsAppliedOnce() {
    call(0, new IndexCall.CreateBucket(BUCKET));
    cluster.answersToLose = 2;
    var reply = assertInstanceOf(IndexReply.Info.class, call(1, append(0)));
    assertEquals(1, reply.info().size());
    assertEquals(1, size());
  }

  @Test
  void slowLeaderIsWaitedForUntilAnotherLeads() {
    call(0, new IndexCall.CreateBucket(BUCKET));
    cluster.sent = 0;
    cluster.firstNodeAnswers = new CompletableFuture<>();
    var write = send(1, append(0)).toCompletableFuture();
    assertThrows(TimeoutException.class, () -> write.get(2, TimeUnit.SECONDS));
    assertEquals(1, cluster.sent);
    cluster.lead(2);
    assertInstanceOf(IndexReply.Info.class, get(write));
    assertEquals(1, size());
  }

  @Test
  void concurrentWritesDuringLeaderChangesAreAppliedOnce() {
    call(0, new IndexCall.CreateBucket(BUCKET));
    var done = new ArrayList<CompletableFuture<IndexReply>>();
    for (var round = 0; round < 60; round++) {
      synchronized (cluster) {
        cluster.nextLeader = round % 3;
        cluster.acknowledgementsToLose = round % 5 == 0 ? 1 : 0;
        cluster.answersToLose = round % 7 == 0 ? 1 : 0;
      }
      var write = send(round % 3, append(round)).toCompletableFuture();
      write.join();
      done.add(write);
    }
    assertEquals(60, done.stream().filter(CompletableFuture::isDone).count());
    assertEquals(60, size());
  }

  @Test
  void followerReturnsLeaderHint() {
    cluster.sent = 0;
    var seeds = List.of(FakeCluster.member(2));
    var founder =
        get(
            Announcement.send(
                cluster.nodes.get(1), FakeCluster.member(1), seeds, Duration.ofSeconds(10)));
    assertEquals("node1", founder);
    assertEquals(2, cluster.sent);
    assertEquals(
        List.of(FakeCluster.member(1)), cluster.nodes.get(2).rows.read(MemberDecisions::all));
  }

  @Test
  void nodeCannotAnnounceOtherNode() {
    var other = FakeCluster.member(2);
    assertRefused(Failure.INTERNAL, send(1, new IndexCall.Announce(other, Optional.empty())));
  }

  @Test
  void callWithoutLeaderFailsAtDeadline() {
    cluster.lead(-1);
    assertRefused(
        Failure.UNAVAILABLE,
        cluster
            .nodes
            .get(0)
            .client
            .call("region", new IndexCall.FindBucket("b"), Duration.ofMillis(100)));
  }

  @Test
  void callsWithoutLeaderKeepToTheRetryBudgetAndAllReachTheNextOne() throws InterruptedException {
    cluster.lead(-1);
    long began = System.nanoTime();
    int count = 300;
    var calls =
        IntStream.range(0, count)
            .mapToObj(_ -> send(1, new IndexCall.CreateBucket(BUCKET)))
            .toList();
    Thread.sleep(300);
    synchronized (cluster) {
      double seconds = (System.nanoTime() - began) / 1e9;
      double allowed =
          count * (1 + RetryBudget.PER_FIRST_ATTEMPT)
              + RetryBudget.SAVED_MAX
              + seconds * RetryBudget.PER_SECOND;
      assertTrue(cluster.sent <= allowed, cluster.sent + " calls in " + seconds + " s");
    }
    cluster.lead(2);
    calls.forEach(call -> assertInstanceOf(IndexReply.OneBucket.class, get(call)));
  }

  @Test
  void callWaitsForLeader() {
    cluster.lead(-1);
    var waiting = send(0, new IndexCall.CreateBucket(BUCKET)).toCompletableFuture();
    cluster.lead(2);
    assertEquals(new IndexReply.OneBucket(Optional.empty()), waiting.join());
  }

  @Test
  void unreachableLeaderIsRetried() {
    cluster.unreachable.add(0);
    var waiting = send(1, new IndexCall.CreateBucket(BUCKET)).toCompletableFuture();
    synchronized (cluster) {
      cluster.unreachable.clear();
    }
    assertEquals(new IndexReply.OneBucket(Optional.empty()), waiting.join());
  }

  @Test
  void malformedCallsAreRejectedByHandler() {
    var answer =
        get(
            Responders.handle(
                cluster.nodes.get(0).responders,
                Responders.SOME_NODE,
                "/index/region",
                new byte[] {1, 2}));
    assertEquals(400, Responders.status(answer));
  }

  @Test
  void leaderHintRoundTrips() {
    var member = FakeCluster.member(1);
    var parsed = LeaderHint.parse(LeaderHint.of(Optional.of(member))).orElseThrow();
    assertEquals(
        List.of(member.nodeId(), member.zone(), member.host(), member.port()),
        List.of(parsed.nodeId(), parsed.zone(), parsed.host(), parsed.port()));
    assertEquals(Optional.<Member>empty(), LeaderHint.parse(LeaderHint.of(Optional.empty())));
    assertEquals(Optional.<Member>empty(), LeaderHint.parse("leader=x/y/99999999/z"));
  }

  private static void assertRefused(Failure error, CompletionStage<?> stage) {
    var thrown = assertThrows(CompletionException.class, () -> get(stage));
    assertEquals(error, assertInstanceOf(StoreException.class, thrown.getCause()).failure());
  }
}
