package coffer.node.cluster;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.fixture.FreePorts;
import coffer.kms.envelope.SealedKey;
import coffer.node.bucket.BucketActor;
import coffer.node.bucket.BucketActor.Held;
import coffer.node.bucket.BucketActor.Known;
import coffer.node.bucket.BucketActor.Refused;
import coffer.node.bucket.BucketActor.Reply;
import coffer.node.bucket.BucketActor.Shown;
import coffer.node.peer.Member;
import coffer.node.peer.PeerNode;
import coffer.node.peer.tls.ClusterAuthority;
import coffer.store.Failure;
import coffer.store.bucket.Bucket;
import java.lang.ref.WeakReference;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.actor.Props;
import org.apache.pekko.actor.SystemGuardian;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.actor.typed.javadsl.AskPattern;
import org.apache.pekko.cluster.sharding.ShardRegion.CurrentShardRegionState;
import org.apache.pekko.cluster.sharding.typed.GetShardRegionState;
import org.apache.pekko.cluster.sharding.typed.javadsl.ClusterSharding;
import org.apache.pekko.cluster.typed.Cluster;
import org.apache.pekko.cluster.typed.Down;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests with real actor systems in one zone, over TLS. */
@Tag("slow")
final class ZoneClusterTest {
  private static final Duration ASK = Duration.ofSeconds(5);
  private static final int REJOINS = Boolean.getBoolean("coffer.long") ? 12 : 2;

  /** Those of one actor system: two pools, the scheduler and the selector. */
  private static final int THREADS_MAX = 8;

  @TempDir private Path folder;

  @SuppressWarnings("NullAway.Init") // by JUnit
  private ClusterAuthority authority;

  @BeforeEach
  void openTheAuthority() {
    authority = PeerNode.authority(folder);
  }

  @Test
  void bucketActorsAreReachableAndMoveOnLeave() throws Exception {
    try (var one = new ZoneNode(authority, "n1");
        var two = new ZoneNode(authority, "n2")) {
      var zone = List.of(one.member, two.member);
      two.joinZone(zone);
      one.joinZone(zone);
      await(() -> one.cluster.member() && two.cluster.member());
      await(() -> members(one) == 2 && members(two) == 2);
      var there = nameOf("n2", one);
      assertEquals(ZoneNode.bucket(there, "n2"), find(there, one));
      assertInstanceOf(Shown.class, asked(there, two), "on the actor's own node");
      keysTravel(there, one);
      changesTravel(there, one);
      await(() -> isSettled(one) && isSettled(two));

      long began = System.nanoTime();
      two.cluster.close();
      var took = Duration.ofNanos(System.nanoTime() - began);
      assertTrue(took.compareTo(Duration.ofSeconds(6)) < 0, took.toString());
      assertFalse(isSettled(one));
      assertEquals("n1", find(there, one).region());
      assertEquals(0, one.rejoins(RejoinReason.DOWNED) + two.rejoins(RejoinReason.DOWNED));
    }
  }

  private static boolean isSettled(ZoneNode node) {
    return node.cluster.current().orElseThrow().view().isSettled();
  }

  @Test
  void idleBucketActorRestarts() throws Exception {
    var idle = Duration.ofSeconds(1);
    var member = PeerNode.member("n1", FreePorts.inARow(3));
    try (var one = new ZoneNode(authority, member, idle)) {
      one.joinZone(List.of(member));
      await(one.cluster::member);
      assertInstanceOf(Known.class, asked("b", one), "by an actor that has to read it");
      assertInstanceOf(Shown.class, asked("b", one));
      await(() -> activeBuckets(one).isEmpty());
      assertInstanceOf(Known.class, asked("b", one), "by the next actor");
    }
  }

  private static Set<String> activeBuckets(ZoneNode node) {
    var system = node.system();
    CompletionStage<CurrentShardRegionState> asked =
        AskPattern.ask(
            ClusterSharding.get(system).shardState(),
            replyTo -> new GetShardRegionState(BucketActor.TYPE, replyTo),
            ASK,
            system.scheduler());
    return asked.toCompletableFuture().join().getShards().stream()
        .flatMap(shard -> shard.getEntityIds().stream())
        .collect(Collectors.toSet());
  }

  private static void keysTravel(String bucket, ZoneNode from) {
    var key =
        new SealedKey(
            SealedKey.Purpose.BUCKET_KEY,
            "arn:aws:kms:k",
            Map.of("aws:s3:arn", "arn:b"),
            new byte[] {0, -1, 127});
    var held =
        assertInstanceOf(
            Held.class,
            from.cluster
                .ask(bucket, replyTo -> new BucketActor.OfferKey("id", "arn:u", key, replyTo), ASK)
                .toCompletableFuture()
                .join());
    var back = held.key().orElseThrow();
    assertEquals(key.purpose(), back.purpose());
    assertEquals(key.keyArn(), back.keyArn());
    assertEquals(key.context(), back.context());
    assertArrayEquals(key.blob(), back.blob());
    var current =
        from.cluster
            .ask(
                bucket,
                replyTo ->
                    new BucketActor.CurrentKey("id", key.keyArn(), "arn:u", key.context(), replyTo),
                ASK)
            .toCompletableFuture()
            .join();
    assertArrayEquals(key.blob(), assertInstanceOf(Held.class, current).key().orElseThrow().blob());
  }

  /** The index of the other node rejects changes, and the error must be transferred, too. */
  private static void changesTravel(String bucket, ZoneNode from) {
    var changed = ZoneNode.bucket(bucket, "x");
    var lent = known(bucket, from).leaseMillis();
    assertTrue(lent > 0);
    long lentAt = System.nanoTime();
    from.cluster.tell(bucket, new BucketActor.Forget());
    var reply =
        from.cluster
            .ask(bucket, replyTo -> new BucketActor.Replace(changed, replyTo), ASK)
            .toCompletableFuture()
            .join();
    assertEquals(Failure.BUSY, assertInstanceOf(Refused.class, reply).exception().failure());
    // The response is delayed until all leases have expired, regardless of the result.
    long millis = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - lentAt);
    assertTrue(millis > lent - 50, () -> millis + " ms");
  }

  @Test
  void singleNodeFormsClusterImmediately() throws Exception {
    try (var one = new ZoneNode(authority, "n1")) {
      long began = System.nanoTime();
      one.joinZone(List.of(one.member));
      await(one.cluster::member);
      assertEquals("n1", find("any", one).region());
      var took = Duration.ofNanos(System.nanoTime() - began);
      assertTrue(took.compareTo(Duration.ofSeconds(5)) < 0, took.toString());
    }
  }

  @Test
  void closeWaitsOnlyOnceForStreamsThatHang() throws Exception {
    try (var one = new ZoneNode(authority, "n1")) {
      var system = (ExtendedActorSystem) Adapter.toClassic(one.system());
      // The guardian waits for this silent actor just as it waits for Artery's streams.
      var silent = system.systemActorOf(Props.empty(), "silent");
      system.systemGuardian().tell(SystemGuardian.RegisterTerminationHook$.MODULE$, silent);

      long began = System.nanoTime();
      one.cluster.close();
      var took = Duration.ofNanos(System.nanoTime() - began);
      assertTrue(system.whenTerminated().isCompleted());
      assertTrue(took.compareTo(Duration.ofSeconds(5)) < 0, took.toString());
    }
  }

  @Test
  void downedNodeRejoinsAndLeavesNothingBehind() throws Exception {
    try (var one = new ZoneNode(authority, "n1");
        var two = new ZoneNode(authority, "n2")) {
      var zone = List.of(one.member, two.member);
      one.joinZone(zone);
      two.joinZone(zone);
      await(() -> united(one) && united(two));
      var former = new ArrayList<WeakReference<Object>>();
      for (int rejoins = 1; rejoins <= REJOINS; rejoins++) {
        former.add(new WeakReference<>(Adapter.toClassic(two.system())));
        var address = Cluster.get(two.system()).selfMember().address();
        Cluster.get(one.system()).manager().tell(Down.apply(address));
        long expected = rejoins;
        await(() -> two.rejoins(RejoinReason.DOWNED) == expected);
        await(() -> united(one) && united(two));
        find("any", two);
      }
      assertEquals(0, one.rejoins(RejoinReason.DOWNED));
      await(() -> actorThreads() <= 2 * THREADS_MAX);
      await(
          () -> {
            System.gc();
            return former.stream().allMatch(system -> system.refersTo(null));
          });
    }
    await(() -> threadNames().isEmpty());
  }

  /** Without the pool for TLS handshakes, which starts a thread for each and keeps it a minute. */
  private static long actorThreads() {
    return threadNames().stream().filter(name -> !name.contains("blocking-io")).count();
  }

  private static List<String> threadNames() {
    return Thread.getAllStackTraces().keySet().stream()
        .map(Thread::getName)
        .filter(name -> name.startsWith("coffer-" + PeerNode.ZONE))
        .toList();
  }

  @Test
  void actorsAreUnavailableAtOnceWithoutACluster() throws Exception {
    try (var one = new ZoneNode(authority, "n1")) {
      var asked = one.cluster.ask("any", BucketActor.Find::new, ASK).toCompletableFuture();
      assertTrue(asked.isDone());
      assertEquals(
          Failure.UNAVAILABLE, assertInstanceOf(Refused.class, asked.join()).exception().failure());
      assertFalse(united(one));
    }
  }

  @Test
  void rejoinWaitsForItsPort() throws Exception {
    try (var one = new ZoneNode(authority, "n1")) {
      one.cluster.current().orElseThrow().close();
      try (var _ = new ServerSocket(one.member.arteryPort(), 1, InetAddress.getLoopbackAddress())) {
        one.joinZone(List.of(one.member));
        await(() -> one.rejoins(RejoinReason.DOWNED) == 1);
        TimeUnit.SECONDS.sleep(1);
        assertFalse(one.cluster.member());
      }
      await(one.cluster::member);
      assertEquals("n1", find("any", one).region());
      await(() -> actorThreads() <= THREADS_MAX);
    }
  }

  @Test
  void twoClustersBecomeOne() throws Exception {
    try (var one = new ZoneNode(authority, "n1");
        var two = new ZoneNode(authority, "n2")) {
      one.joinSelf();
      two.joinSelf();
      await(() -> one.cluster.member() && two.cluster.member());
      var zone = List.of(one.member, two.member);
      one.joinZone(zone);
      two.joinZone(zone);
      assertFalse(united(one));
      await(() -> united(one) && united(two));
      assertEquals(
          1, one.rejoins(RejoinReason.SECOND_CLUSTER) + two.rejoins(RejoinReason.SECOND_CLUSTER));
    }
  }

  private static boolean united(ZoneNode node) {
    return node.cluster.exclusive().toCompletableFuture().join();
  }

  @Test
  void nodeOfOtherZoneCannotJoin() throws Exception {
    var elsewhere =
        new Member(
            "n2", "zone1-az2", "127.0.0.1", FreePorts.inARow(3), "r2", Member.State.ACTIVE, "");
    try (var one = new ZoneNode(authority, "n1");
        var two = new ZoneNode(authority, elsewhere)) {
      one.joinSelf();
      await(one.cluster::member);
      new ZoneView(two.system(), "n2").join(one.member);
      TimeUnit.SECONDS.sleep(3);
      assertFalse(two.cluster.member());
      assertEquals(1, members(one));
    }
  }

  private static int members(ZoneNode node) {
    return new ZoneView(node.system(), "").state().members();
  }

  /** Finds a bucket whose actor is on the given node. */
  private static String nameOf(String nodeId, ZoneNode asked) throws InterruptedException {
    for (int index = 0; index < 2_000; index++) {
      var name = "bucket-" + index;
      if (find(name, asked).region().equals(nodeId)) {
        return name;
      }
      // Shards are moved to a node that has joined.
      TimeUnit.MILLISECONDS.sleep(5);
    }
    throw new AssertionError("no bucket is on " + nodeId);
  }

  private static Bucket find(String name, ZoneNode from) {
    var reply = asked(name, from);
    return reply instanceof Shown(var bucket, var loan, var lifeMillis)
        ? bucket
        : assertInstanceOf(Known.class, reply).bucket().orElseThrow();
  }

  private static Known known(String name, ZoneNode from) {
    return assertInstanceOf(Known.class, asked(name, from));
  }

  private static Reply asked(String name, ZoneNode from) {
    return from.cluster.ask(name, BucketActor.Find::new, ASK).toCompletableFuture().join();
  }

  private static void await(BooleanSupplier condition) throws InterruptedException {
    long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(20);
    while (!condition.getAsBoolean()) {
      assertTrue(System.nanoTime() < deadline, "not in time");
      TimeUnit.MILLISECONDS.sleep(20);
    }
  }
}
