package coffer.node.storage.repair;

import static coffer.node.storage.MemoryCluster.REGION;
import static coffer.node.storage.repair.ManualRepair.GRACE;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.node.peer.Member;
import coffer.node.peer.placement.Partitions;
import coffer.node.runtime.pace.PaceLimits;
import coffer.node.runtime.pace.Pacing;
import coffer.node.storage.MemoryCluster;
import coffer.node.storage.MemoryCluster.Node;
import coffer.worker.Workers;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class HealingTest {
  private final MemoryCluster cluster = new MemoryCluster(3, 2);
  private final Node gateway = cluster.nodes.getFirst();
  private final Set<String> rows = cluster.repair.rows;
  private final Set<String> garbage = cluster.repair.garbage;

  @Test
  void wipedDiskIsRestored() {
    for (int number = 0; number < 30; number++) {
      cluster.repair.addRow(write(100 + number), 100 + number);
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
    cluster.repair.beforeRowsAreRead = () -> rows.add(write(100));
    tick();
    assertTrue(rows.size() >= 6);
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
    cluster.pass(Duration.ofSeconds(61));
    tick();
    assertEquals(0, lost());
  }

  @Test
  void checksOfNewBlobsAreOverdueUntilTheyRun() {
    assertFalse(healing(gateway).areChecksOverdue());
    cluster.pass(Duration.ofSeconds(6));
    assertTrue(healing(gateway).areChecksOverdue());
    tick();
    assertFalse(healing(gateway).areChecksOverdue());
  }

  private long lost() {
    return cluster.nodes.stream().mapToLong(node -> healing(node).progress().lost()).sum();
  }

  @Test
  void garbageIsKeptWhereItIsAndCopiedNowhere() {
    var blob = write(100);
    garbage.add(blob);
    cluster.repair.list.catchUp();
    var target = holder(blob, 0);
    var kept = holder(blob, 1);
    target.disk.blobs.remove(blob);
    healing(target).applied(REGION, blob);
    tick();
    cluster.pass(GRACE.plusSeconds(20));
    healing(target).requestComparison();
    tick();
    assertEquals(0, healing(target).progress().healed());
    assertEquals(0, healing(target).progress().missing());
    assertTrue(kept.disk.blobs.containsKey(blob), "requests may still read it");
  }

  @Test
  void blobThatIsCollectedBeforeItsCheckIsNotLost() {
    var blob = write(100);
    tick();
    cluster.nodes.forEach(node -> node.disk.blobs.remove(blob));
    healing(holder(blob, 0)).applied(REGION, blob);

    for (int second = 0; second < 10; second++) {
      cluster.pass(Duration.ofSeconds(1));
      tick();
      assertEquals(0, lost());
    }
  }

  @Test
  void damageThatTheScrubFindsInGarbageDoesNotCount() {
    var blob = write(100);
    garbage.add(blob);
    cluster.repair.list.catchUp();
    var healing = healing(holder(blob, 0));
    cluster.nodes.stream()
        .filter(node -> !node.equals(holder(blob, 0)))
        .forEach(node -> node.down = true);

    healing.copies().record(blob, new CopyVerdict.Damaged(0));

    assertEquals(Set.of(), healing.copies().damaged());
    assertEquals(0, healing.progress().missing());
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
    assertEquals(0, get(healing(leaving).unmoved()));
  }

  @Test
  void newBlobIsCheckedAfterDelay() {
    tick();
    var blob = write(100);
    rows.add(blob);
    cluster.repair.list.catchUp();
    var target = holder(blob, 0);
    target.disk.blobs.remove(blob);
    healing(target).applied(REGION, blob);
    tick();
    assertFalse(target.disk.blobs.containsKey(blob));
    cluster.pass(Duration.ofSeconds(6));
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
    cluster.pass(Duration.ofSeconds(6));
    tick();
    assertEquals(List.of(blob, blob), told);
    assertEquals(1, healing(target).progress().missing());
    target.disk.open.remove(blob);
    cluster.pass(Duration.ofSeconds(6));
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
    cluster.pass(Duration.ofMinutes(3));
    var target = holder(blob, 0);
    target.down = target != gateway;
    healing(other).requestComparison();
    healing(other).tick();
    assertEquals(target.down, other.disk.blobs.containsKey(blob), "a target did not answer");
    target.down = false;
    cluster.pass(Duration.ofMinutes(1));
    tick();
    assertFalse(other.disk.blobs.containsKey(blob));
    assertEquals(3, holders(blob).size());
  }

  @Test
  void surplusReplicaIsDeletedAlthoughAComparisonSawItBeforeItsCommit() {
    var blob = write(100);
    var other = notHolding(blob);
    // A partition with a single difference is not remembered.
    var orphan =
        Stream.generate(() -> other.disk.newBlobId(OptionalLong.of(100)))
            .filter(id -> Partitions.of(id) == Partitions.of(blob))
            .findFirst()
            .orElseThrow();
    for (var id : List.of(blob, orphan)) {
      other.disk.blobs.put(id, new ArrayList<>(List.of(new byte[100])));
    }
    tick();

    rows.add(blob);
    healing(other).applied(REGION, blob);
    for (int minute = 0; minute < 5; minute++) {
      cluster.pass(Duration.ofMinutes(1));
      tick();
    }
    assertEquals(Set.of(orphan), other.disk.blobs.keySet());
  }

  @Test
  void leavingNodeCanStopWhenBlobsAreReplicated() {
    for (int number = 0; number < 20; number++) {
      rows.add(write(100));
    }
    var leaving = cluster.nodes.get(2);
    leaving.state(Member.State.LEAVING);
    assertNotEquals(0, get(healing(leaving).unmoved()));
    tick();
    assertEquals(0, get(healing(leaving).unmoved()));
    assertFalse(leaving.disk.blobs.isEmpty(), "it goes on serving");
  }

  @Test
  void scrubbingFindsDamagedBlob() throws InterruptedException {
    var blob = write(100);
    var node = holder(blob, 0);
    node.disk.damaged.add(blob);
    var copies = new LocalCopies(node.disk, Optional.empty(), new Workers());
    var scrub =
        new Scrub(
            node.disk,
            node.disk::catalogue,
            copies,
            new Pacing(PaceLimits.USUAL, () -> 0, Pacing.Peers.NONE),
            Optional.empty(),
            InstantSource.system());
    scrub.pass();
    assertEquals(Set.of(blob), copies.damaged());
    healing(node).suspect(blob, holder(blob, 1).member.nodeId());
    scrub.pass();
    assertEquals(Set.of(), copies.damaged());
  }

  @Test
  void failedRepairIsRetried() {
    var blob = write(100);
    var node = holder(blob, 0);
    var other = holder(blob, 1);
    rows.add(blob);
    node.disk.damaged.add(blob);
    other.down = true;
    holder(blob, 2).down = true;
    healing(node).copies().record(blob, new CopyVerdict.Damaged(0));
    healing(node).tick();
    assertEquals(0, healing(node).progress().healed());
    assertEquals(1, healing(node).progress().missing());
    other.down = false;
    cluster.repair.tickAfter(node, Duration.ofSeconds(15));
    assertEquals(1, healing(node).progress().healed());
    cluster.repair.tickAfter(node, Duration.ofMinutes(1));
    assertEquals(1, healing(node).progress().healed());
    assertEquals(0, healing(node).progress().missing());
  }

  @Test
  void blobWithoutSoundReplicaIsKept() {
    var blob = write(100);
    var node = holder(blob, 0);
    holders(blob).forEach(holder -> holder.disk.damaged.add(blob));

    healing(node).suspect(blob, holder(blob, 1).member.nodeId());

    assertTrue(node.disk.blobs.containsKey(blob));
    assertEquals(0, healing(node).progress().healed());
    assertEquals(1, healing(node).progress().lost());
  }

  private void tick() {
    cluster.repair.tick();
  }

  private Healing healing(Node node) {
    return cluster.repair.healing(node);
  }

  private String write(int length) {
    var blob = gateway.blobs.begin(REGION, OptionalLong.of(length));
    get(blob.append(new byte[length], length));
    get(blob.finish());
    return blob.blobId();
  }

  private Set<Node> holders(String blob) {
    return cluster.nodes.stream()
        .filter(node -> node.disk.blobs.containsKey(blob))
        .collect(Collectors.toSet());
  }

  private Node holder(String blob, int number) {
    return cluster.repair.holder(blob, number);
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
