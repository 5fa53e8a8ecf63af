package coffer.node.index;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.node.index.call.IndexCall;
import coffer.node.index.call.IndexReply;
import coffer.node.index.call.NotLeadingException;
import coffer.node.index.group.IndexGroup;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests of a leader that takes writes only while its key ring is recent. */
final class RecentKeysTest {
  private static final IndexCall CREATE = new IndexCall.CreateBucket(TwoGroups.bucket("name", 1));
  private static final ActorSystem<Void> SYSTEM = ActorSystem.create(Behaviors.empty(), "keys");

  private FakeCluster cluster;
  private IndexGroup group;
  private volatile CompletableFuture<Void> region = CompletableFuture.completedFuture(null);

  @BeforeEach
  void open(@TempDir Path folder) {
    cluster = new FakeCluster(SYSTEM, folder, 1);
    cluster.lead(0);
    group = cluster.nodes.getFirst().group;
    group.requireRecentKeys(() -> region);
  }

  @AfterEach
  void close() {
    cluster.close();
  }

  @AfterAll
  static void terminate() {
    SYSTEM.terminate();
  }

  private CompletableFuture<IndexReply> carryOut(IndexCall call) {
    return group.carryOut(call, Optional.empty()).toCompletableFuture();
  }

  @Test
  void newLeaderWritesNothingWithoutTheRegionButReads() {
    region = CompletableFuture.failedFuture(new IllegalStateException("no quorum"));
    var refused = assertThrows(CompletionException.class, carryOut(CREATE)::join);
    assertInstanceOf(NotLeadingException.class, refused.getCause());
    var none = new IndexReply.OneBucket(Optional.empty());
    assertEquals(none, carryOut(new IndexCall.FindBucket("name")).join());

    region = CompletableFuture.completedFuture(null);
    assertEquals(none, carryOut(CREATE).join());
  }

  @Test
  void barrierWaitsForTheKeyRingAlsoDuringALease() {
    carryOut(CREATE).join();
    long before = cluster.nodes.getFirst().rows.applied().index();
    region = new CompletableFuture<>();
    var barrier = RowCatchUp.newEntry("any", (_, call, _) -> carryOut(call)).toCompletableFuture();
    assertEquals(1, region.getNumberOfDependents());
    assertFalse(barrier.isDone());

    region.complete(null);
    barrier.join();
    assertTrue(cluster.nodes.getFirst().rows.applied().index() > before);
  }
}
