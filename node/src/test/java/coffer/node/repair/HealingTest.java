package coffer.node.repair;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.node.blob.disk.LocalBlobs;
import coffer.node.blob.replica.MemoryCluster;
import coffer.node.blob.replica.MemoryCluster.Node;
import coffer.node.peer.Member;
import coffer.node.placement.Placement;
import coffer.node.placement.Scope;
import coffer.node.quarantine.Quarantine;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

final class HealingTest {
  private static final Scope REGION = new Scope.Region();
  private static final Duration GRACE = Duration.ofMinutes(10);

  private Instant now = Instant.parse("2026-01-01T00:00:00Z");
  private final Clock clock =
      new Clock() {
        @Override
        public ZoneId getZone() {
          return ZoneOffset.UTC;
        }

        @Override
        public Clock withZone(ZoneId zone) {
          return this;
        }

        @Override
        public Instant instant() {
          return now;
        }
      };
  private final MemoryCluster cluster = new MemoryCluster(3, 2, clock);
  private final Node gateway = cluster.nodes.getFirst();
  private final Set<String> rows = new TreeSet<>();
  private final Set<String> garbage = new TreeSet<>();
  private final Map<Node, Healing> healing = new HashMap<>();
  private final BlobReferences references =
      new BlobReferences() {
        @Override
        public void forEachBlob(Visitor visitor) {
          rows.forEach(blob -> visitor.visit(REGION, blob));
          garbage.forEach(blob -> visitor.visit(REGION, blob));
        }

        @Override
        public boolean isGarbage(Scope scope, String blobId) {
          return garbage.contains(blobId);
        }
      };

  /** The time at which the local blobs have been listed. */
  private Runnable beforeRowsAreRead = () -> {};

  @Test
  void wipedDiskIsRestored() {
    for (int number = 0; number < 30; number++) {
      rows.add(write(100 + number));
    }
    var wiped = cluster.nodes.get(3);
    var before = Map.copyOf(wiped.disk.blobs);
    assertFalse(before.isEmpty());
    wiped.disk.blobs.clear();
    tick();
    assertEquals(before.keySet(), wiped.disk.blobs.keySet());
    before.forEach(
        (blob, chunks) ->
            assertArrayEquals(
                chunks.getFirst(), wiped.disk.blobs.getOrDefault(blob, List.of()).getFirst()));
    assertEquals(before.size(), healing(wiped).progress().healed());
  }

  @Test
  void blobFinishedMeanwhileIsNotFetched() {
    beforeRowsAreRead = () -> rows.add(write(100));
    tick();
    assertEquals(6, rows.size());
    for (var node : cluster.nodes) {
      assertEquals(0, healing(node).progress().healed());
      assertEquals(0, healing(node).progress().lost());
    }
  }

  @Test
  void missingBlobIsRetriedSoon() {
    var blob = write(100);
    rows.add(blob);
    cluster.nodes.forEach(node -> node.disk.blobs.remove(blob));
    tick();
    assertEquals(3, lost());
    rows.remove(blob);
    now = now.plusSeconds(61);
    tick();
    assertEquals(0, lost());
  }

  private long lost() {
    return cluster.nodes.stream().mapToLong(node -> healing(node).progress().lost()).sum();
  }

  @Test
  void garbageIsKeptWhereItIsAndCopiedNowhere() {
    var blob = write(100);
    garbage.add(blob);
    var target = holder(blob, 0);
    var kept = holder(blob, 1);
    target.disk.blobs.remove(blob);
    healing(target).applied(REGION, blob);
    tick();
    now = now.plus(GRACE).plusSeconds(20);
    healing(target).requestComparison();
    tick();
    assertEquals(0, healing(target).progress().healed());
    assertEquals(0, healing(target).progress().missing());
    assertTrue(kept.disk.blobs.containsKey(blob), "requests may still read it");
  }

  @Test
  void garbageDoesNotKeepANodeFromLeaving() {
    for (int number = 0; number < 20; number++) {
      garbage.add(write(100));
    }
    var leaving = cluster.nodes.get(2);
    leaving.state(Member.State.LEAVING);
    tick();
    assertFalse(leaving.disk.blobs.isEmpty());
    assertTrue(get(healing(leaving).moved()));
  }

  @Test
  void newBlobIsCheckedAfterDelay() {
    tick();
    var blob = write(100);
    rows.add(blob);
    var target = holder(blob, 0);
    target.disk.blobs.remove(blob);
    healing(target).applied(REGION, blob);
    tick();
    assertFalse(target.disk.blobs.containsKey(blob));
    now = now.plusSeconds(6);
    tick();
    assertTrue(target.disk.blobs.containsKey(blob));
  }

  @Test
  void blobBeingWrittenIsSkipped() {
    var blob = write(100);
    rows.add(blob);
    var target = holder(blob, 0);
    target.disk.blobs.remove(blob);
    target.disk.open.add(blob);
    var told = new ArrayList<String>();
    healing(target).onOpenBlobs(told::add);
    tick();
    assertFalse(target.disk.blobs.containsKey(blob));
    assertEquals(List.of(blob), told);
    assertEquals(1, healing(target).progress().missing(), "it must not pass for whole");
    now = now.plusSeconds(6);
    tick();
    assertEquals(List.of(blob, blob), told);
    assertEquals(1, healing(target).progress().missing());
    target.disk.open.remove(blob);
    now = now.plusSeconds(6);
    tick();
    assertTrue(target.disk.blobs.containsKey(blob));
    assertEquals(0, healing(target).progress().missing());
  }

  @Test
  void unreferencedBlobIsForgotten() {
    var blob = write(100);
    rows.add(blob);
    var target = holder(blob, 0);
    target.disk.blobs.remove(blob);
    target.disk.open.add(blob);
    tick();
    assertEquals(1, healing(target).progress().missing());
    rows.remove(blob);
    healing(target).requestComparison();
    tick();
    assertEquals(0, healing(target).progress().missing());
  }

  @Test
  void damagedReplicaIsReplaced() {
    var blob = write(100);
    rows.add(blob);
    var bad = holder(blob, 0);
    var good = holder(blob, 1);
    var bytes = bad.disk.blobs.getOrDefault(blob, List.of()).getFirst();
    bytes[50] ^= 1;
    holder(blob, 2).disk.damaged.add(blob);
    healing(bad).suspect(blob, good.member.nodeId());
    assertArrayEquals(new byte[100], bad.disk.blobs.getOrDefault(blob, List.of()).getFirst());
  }

  @Test
  void replicaBeingWrittenIsNotChecked() {
    var blob = write(100);
    var good = holder(blob, 0).member.nodeId();
    var late = holder(blob, 1);
    late.disk.blobs.remove(blob);
    late.disk.open.add(blob);
    healing(late).suspect(blob, good);
    assertFalse(late.disk.blobs.containsKey(blob));
    late.disk.open.remove(blob);
    healing(late).suspect(blob, good);
    assertTrue(late.disk.blobs.containsKey(blob));
  }

  @Test
  void surplusReplicaIsDeletedOnlyWhenFullyReplicated() {
    var blob = write(100);
    rows.add(blob);
    var other = notHolding(blob);
    other.disk.blobs.put(blob, new ArrayList<>(List.of(new byte[100])));
    tick();
    assertTrue(other.disk.blobs.containsKey(blob), "the members are new");
    now = now.plus(Duration.ofMinutes(3));
    var target = holder(blob, 0);
    target.down = target != gateway;
    healing(other).requestComparison();
    healing(other).tick();
    assertEquals(target.down, other.disk.blobs.containsKey(blob), "a target did not answer");
    target.down = false;
    now = now.plus(Duration.ofMinutes(1));
    tick();
    assertFalse(other.disk.blobs.containsKey(blob));
    assertEquals(3, holders(blob).size());
  }

  @Test
  void unreferencedBlobIsDeletedAfterGracePeriodAndQuarantine() {
    var blob = write(100);
    var node = holder(blob, 0);
    now = now.plus(Duration.ofHours(5));
    node.disk.open.add(blob);
    healing(node).tick();
    node.disk.open.remove(blob);
    now = now.plus(Duration.ofHours(1));
    healing(node).requestComparison();
    healing(node).tick();
    assertTrue(node.disk.blobs.containsKey(blob), "old, and closed a moment ago");
    now = now.plus(GRACE).plusSeconds(20);
    healing(node).tick();
    now = now.plus(Quarantine.USUAL_PERIOD).minusSeconds(1);
    healing(node).tick();
    assertTrue(node.disk.blobs.containsKey(blob), "in quarantine");
    now = now.plusSeconds(1);
    healing(node).tick();
    now = now.plusSeconds(20);
    healing(node).tick();
    assertFalse(node.disk.blobs.containsKey(blob));
  }

  @Test
  void leavingNodeCanStopWhenBlobsAreReplicated() {
    for (int number = 0; number < 20; number++) {
      rows.add(write(100));
    }
    var leaving = cluster.nodes.get(2);
    leaving.state(Member.State.LEAVING);
    assertFalse(get(healing(leaving).moved()));
    tick();
    assertTrue(get(healing(leaving).moved()));
    assertFalse(leaving.disk.blobs.isEmpty(), "it goes on serving");
  }

  @Test
  void scrubbingFindsDamagedBlob() throws InterruptedException {
    var blob = write(100);
    var node = holder(blob, 0);
    node.disk.damaged.add(blob);
    var found = new ArrayList<String>();
    var scrub = new Scrub(node.disk, unlimited(), found::add, InstantSource.system());
    scrub.pass();
    assertEquals(List.of(blob), found);
    var outcome =
        new BlobCopier(node.disk, node.calls, unlimited())
            .copy(blob, List.of(holder(blob, 1).member));
    assertEquals(new BlobCopier.Copied(100), outcome);
    found.clear();
    scrub.pass();
    assertEquals(List.of(), found);
  }

  @Test
  void failedRepairIsRetried() {
    var blob = write(100);
    var node = holder(blob, 0);
    var other = holder(blob, 1);
    node.disk.damaged.add(blob);
    var copier = new BlobCopier(node.disk, node.calls, unlimited());
    var repairs = new Repairs(copier, Runnable::run, () -> {}, () -> {});
    other.down = true;
    repairs.addDamaged(blob, List.of(other.member));
    assertEquals(0, repairs.healed.get());
    other.down = false;
    repairs.retryDamaged();
    assertEquals(1, repairs.healed.get());
    repairs.retryDamaged();
    assertEquals(1, repairs.healed.get());
  }

  @Test
  void blobWithoutCompleteReplicaIsKept() throws InterruptedException {
    var blob = write(100);
    var node = holder(blob, 0);
    var other = holder(blob, 1);
    other.disk.damaged.add(blob);
    var copier = new BlobCopier(node.disk, node.calls, unlimited());
    assertInstanceOf(BlobCopier.Later.class, copier.copy(blob, List.of(other.member)));
    assertTrue(node.disk.blobs.containsKey(blob));
    assertEquals(new BlobCopier.Nowhere(), copier.copy(blob, List.of(notHolding(blob).member)));
    other.down = true;
    assertInstanceOf(BlobCopier.Later.class, copier.copy(blob, List.of(other.member)));
    assertTrue(node.disk.blobs.containsKey(blob));
  }

  @Test
  void repairRateIsLimited() throws InterruptedException {
    long[] time = {0};
    var limit = new RateLimit(1000, () -> time[0], nanos -> time[0] += nanos);
    for (int taken = 0; taken < 11; taken++) {
      limit.take(100);
    }
    assertEquals(1_000_000_000L, time[0]);
  }

  private static RateLimit unlimited() {
    return new RateLimit(Long.MAX_VALUE, () -> 0, nanos -> {});
  }

  private void tick() {
    cluster.nodes.forEach(node -> healing(node).tick());
  }

  private Healing healing(Node node) {
    return healing.computeIfAbsent(
        node,
        made ->
            new Healing(
                made.disk,
                made.calls,
                made,
                references,
                () -> {
                  beforeRowsAreRead.run();
                  return CompletableFuture.completedFuture(null);
                },
                Deletions.quarantine(
                    made.disk, references, () -> CompletableFuture.completedFuture(null), clock),
                Optional.empty(),
                HealingSettings.usual(GRACE),
                clock,
                Runnable::run));
  }

  private String write(int length) {
    var blob = gateway.blobs.begin(REGION, OptionalLong.of(length));
    get(blob.append(new byte[length], length));
    get(blob.finish());
    assertTrue(LocalBlobs.millisOf(blob.blobId()) == now.toEpochMilli());
    return blob.blobId();
  }

  private Set<Node> holders(String blob) {
    return cluster.nodes.stream()
        .filter(node -> node.disk.blobs.containsKey(blob))
        .collect(Collectors.toSet());
  }

  private Node holder(String blob, int number) {
    var target = Placement.targets(REGION, blob, gateway.all()).get(number);
    return cluster.node(target.nodeId());
  }

  private Node notHolding(String blob) {
    return cluster.nodes.stream()
        .filter(node -> !node.disk.blobs.containsKey(blob))
        .findFirst()
        .orElseThrow();
  }

  private static <T> T get(CompletionStage<T> stage) {
    return stage.toCompletableFuture().join();
  }
}
