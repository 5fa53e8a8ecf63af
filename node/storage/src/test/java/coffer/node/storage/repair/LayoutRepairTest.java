package coffer.node.storage.repair;

import static coffer.node.storage.MemoryCluster.REGION;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import coffer.node.peer.Member;
import coffer.node.peer.PeerRefusal;
import coffer.node.peer.Responders;
import coffer.node.peer.placement.ClusterMap;
import coffer.node.peer.placement.ClusterView;
import coffer.node.peer.placement.PieceId;
import coffer.node.peer.placement.Slot;
import coffer.node.runtime.pace.PaceLimits;
import coffer.node.runtime.pace.Pacing;
import coffer.node.storage.Invariant;
import coffer.node.storage.MemoryCluster;
import coffer.node.storage.MemoryCluster.Node;
import coffer.node.storage.ShardSums;
import coffer.node.storage.quarantine.Quarantine;
import coffer.node.storage.rebuild.SampleBlob;
import coffer.worker.Workers;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.slf4j.LoggerFactory;

/** Tests of the repair under layouts: rebuilding, moving, converting, and what is deleted then. */
final class LayoutRepairTest {
  private static final int LENGTH = 300_000;
  private static final Duration MINUTE = Duration.ofMinutes(1);

  private final MemoryCluster cluster = new MemoryCluster(1, 4);
  private final List<Node> nodes = cluster.nodes;

  @BeforeEach
  void layOut() {
    nodes.forEach(node -> node.disk.drives = 2);
    cluster.layOut("012", "4+2", "001122");
  }

  private Healing.Progress progress(int node) {
    return cluster.repair.healing(nodes.get(node)).progress();
  }

  private int unmoved(int node) {
    return cluster.repair.healing(nodes.get(node)).unmoved().toCompletableFuture().join();
  }

  @Test
  void blobFollowsEveryChangeOfTheLayout() {
    var blob = cluster.repair.store(LENGTH, true);
    for (var layout :
        List.of("012 4+2 001122", "012 4+2 331122", "012 4+2 113322", "123 5+2 1133220", "023  ")) {
      var fields = layout.split(" ", -1);
      cluster.layOut(fields[0], fields[1], fields[2]);
      assertEquals(Optional.empty(), progress(0).lastFullComparison(), "at once");
      cluster.repair.settle();
      cluster.repair.assertInPlace(blob);
      assertEquals(0, progress(0).missing());
    }
  }

  @Test
  void nodeThatLearnsTheLayoutDuringAComparisonBuildsNoCopyOfACodedBlob() {
    var blob = cluster.repair.store(LENGTH, false);
    nodes.forEach(node -> cluster.stale.put(node, ClusterMap.hashed(cluster.members())));
    for (var node : nodes) {
      cluster.repair.beforeRowsAreRead = () -> cluster.stale.remove(node);
      cluster.repair.healing(node).tick();
    }
    assertEquals(Map.of(), cluster.stale);
    cluster.repair.assertInPlace(blob);
  }

  @Test
  void standaloneNodeConvertsRebuildsAndMends() {
    var alone = new MemoryCluster(1, 1);
    var node = alone.nodes.getFirst();
    var blob = alone.repair.store(LENGTH, true);
    var small = alone.repair.store(1).getFirst();
    node.disk.drives = 6;
    alone.layOut("000", "4+2", "000000");
    alone.repair.settle();
    alone.repair.assertInPlace(blob);
    assertEquals(
        3, node.disk.blobs.keySet().stream().filter(piece -> piece.startsWith(small)).count());

    node.disk.blobs.remove(blob.shard("4+2", 1).text());
    var damaged = blob.shard("4+2", 5).text();
    node.disk.damaged.add(damaged);
    alone.repair.healing(node).copies().record(damaged, new CopyVerdict.Damaged(0));
    alone.repair.healing(node).drivesChanged();
    alone.repair.healing(node).tick();

    alone.repair.assertInPlace(blob);
    assertEquals(Set.of(), node.disk.damaged);
    assertEquals(Set.of(), alone.repair.healing(node).copies().damaged());
  }

  @Test
  void piecesWithoutADriveAreCountedButNotReadForAgainAndAgain() {
    var blobs = Stream.generate(() -> cluster.repair.store(1000, false)).limit(20).toList();
    var node = nodes.getFirst();
    node.disk.drives = 1;
    blobs.forEach(blob -> node.disk.blobs.remove(blob.shard("4+2", 1).text()));
    cluster.repair.tickAfter(node, MINUTE);
    assertEquals(0, cluster.network.calls("read"));

    cluster.network.paths.clear();
    cluster.repair.list.entriesRead = 0;
    for (int minute = 0; minute < 3; minute++) {
      cluster.repair.tickAfter(node, MINUTE);
      assertEquals(20, progress(0).missing());
    }
    assertEquals(List.of(), cluster.network.paths);
    assertEquals(0, cluster.repair.list.entriesRead);
    assertEquals(0, cluster.repair.healing(node).backlog().blobsLeft());

    node.disk.drives = 2;
    cluster.repair.tickAfter(node, Duration.ofSeconds(15));
    blobs.forEach(cluster.repair::assertInPlace);
    assertEquals(0, progress(0).missing());
  }

  @Test
  void copiesAreKeptAndRegainedWhileANodeIsAwayAndConvertedAfterwards() {
    var blob = cluster.repair.store(LENGTH, true);
    nodes.get(2).down = true;
    nodes.get(2).disk.blobs.clear();
    nodes.get(1).disk.blobs.clear();
    cluster.repair.settle();
    assertEquals(
        Set.copyOf(nodes.get(0).map().copies(REGION, blob.id).subList(0, 2)),
        cluster.held(blob.id));
    assertEquals(2, progress(1).missing());

    nodes.get(2).down = false;
    cluster.repair.settle();
    cluster.repair.assertInPlace(blob);
  }

  @Test
  void newBlobIsConvertedWithoutAComparison() {
    cluster.repair.tick();
    var blob = cluster.repair.store(LENGTH, true);
    cluster.repair.list.catchUp();
    nodes.forEach(node -> cluster.repair.healing(node).applied(REGION, blob.id));
    cluster.pass(Duration.ofSeconds(6));
    cluster.repair.tick();

    assertTrue(cluster.held(blob.id).containsAll(nodes.get(0).map().slots(REGION, blob.id)));
  }

  @Test
  void blobsWithTheFewestSpareShardsGoFirst() {
    cluster.layOut("012", "2+4", "011223");
    var blobs = Stream.generate(() -> cluster.repair.store(1000, false)).limit(4).toList();
    nodes.get(0).disk.blobs.clear();
    for (int lost = 1; lost < 4; lost++) {
      for (var blob : blobs.subList(lost, 4)) {
        nodes.get((lost + 1) / 2).disk.blobs.remove(blob.shard("2+4", lost).text());
      }
    }
    cluster.repair.healing(nodes.get(0)).tick();

    assertEquals(
        blobs.reversed().stream().map(blob -> blob.id).toList(),
        cluster.network.paths.stream()
            .filter(path -> path.startsWith("read"))
            .map(path -> PieceId.blobOf(path.split("/", -1)[1]))
            .distinct()
            .toList());
  }

  /** Converts a blob within the quiet period, so that it has copies and all shards. */
  private SampleBlob converted() {
    var blob = cluster.repair.store(LENGTH, true);
    cluster.repair.tick();
    cluster.pass(Duration.ofSeconds(119));
    cluster.repair.tick();
    assertEquals(9, cluster.held(blob.id).size());
    return blob;
  }

  @Test
  void copyStaysWhileAShardIsKnownToBeDamaged() {
    var blob = converted();
    var shard = blob.shard("4+2", 5).text();
    nodes.get(2).disk.full = true;
    cluster.repair.healing(nodes.get(2)).copies().record(shard, new CopyVerdict.Damaged(0));
    cluster.repair.settle();
    assertEquals(9, cluster.held(blob.id).size());

    nodes.get(2).disk.full = false;
    cluster.repair.settle();
    cluster.repair.assertInPlace(blob);
  }

  @Test
  void copyStaysWhileShardsDisagreeOnTheirSums() {
    var blob = converted();
    nodes.get(2).disk.sums.put(blob.shard("4+2", 5).text(), new ShardSums(LENGTH, new int[6]));
    cluster.repair.settle();

    assertEquals(9, cluster.held(blob.id).size());
  }

  @Test
  void copyStaysWhileANodeHasAnotherLayout() {
    var blob = converted();
    var coded = cluster.layout;
    cluster.layOut("012", "", "");
    cluster.stale.put(nodes.get(2), cluster.map());
    cluster.layout = coded;
    cluster.repair.settle();

    assertEquals(9, cluster.held(blob.id).size());
  }

  @Test
  void nodeThatIsOutKeepsWhatItWillGetBack() {
    var blob = cluster.repair.store(LENGTH, false);
    cluster.out.add(nodes.get(0).member.nodeId());
    cluster.layOut("312", "4+2", "331122");
    cluster.repair.settle();

    assertEquals(8, cluster.held(blob.id).size());
  }

  @Test
  void nodesWithDifferentLayoutsDoNotDeleteOnEachOthersWord() {
    var first = nodes.get(0);
    var second = nodes.get(1);
    var atFirst = cluster.layOut("0", "", "");
    var blob = cluster.repair.store(LENGTH, true);
    blob.put(second.disk, blob.copy(0));
    cluster.layOut("1", "", "");
    cluster.repair.tick();
    cluster.pass(MINUTE.multipliedBy(3));
    var during = new AtomicInteger(-1);
    // The first has its answer and stands still, while the layout changes back and time passes.
    cluster.network.answered =
        (node, name) -> {
          cluster.network.answered = (_, _) -> {};
          var own = cluster.layout;
          cluster.layout = Optional.of(atFirst);
          cluster.repair.tickAfter(second, MINUTE);
          cluster.repair.tickAfter(second, MINUTE.multipliedBy(3));
          during.set(cluster.held(blob.id).size());
          cluster.layout = own;
        };
    cluster.repair.healing(first).tick();

    assertEquals(2, during.get());
    assertEquals(Set.of(new Slot(blob.copy(0), second.member.nodeId())), cluster.held(blob.id));
  }

  @Test
  void nodeWithoutAHandlerConfirmsNothing() {
    cluster.layout = Optional.empty();
    var blob = cluster.repair.store(LENGTH, true);
    var surplus =
        nodes.stream().filter(node -> node.disk.blobs.isEmpty()).findFirst().orElseThrow();
    nodes.forEach(node -> node.starting = node != surplus);
    blob.put(surplus.disk, blob.copy(0));
    cluster.repair.settle();

    assertTrue(cluster.held(blob.id).contains(new Slot(blob.copy(0), surplus.member.nodeId())));
  }

  @Test
  void withoutALayoutANodeThatRefusesTheQuestionConfirmsNothing() {
    cluster.layout = Optional.empty();
    var blob = cluster.repair.store(LENGTH, true);
    var surplus =
        nodes.stream().filter(node -> node.disk.blobs.isEmpty()).findFirst().orElseThrow();
    nodes.forEach(node -> node.starting = node != surplus);
    cluster.network.refusal = PeerRefusal.BUSY;
    blob.put(surplus.disk, blob.copy(0));
    cluster.repair.settle();

    assertTrue(cluster.held(blob.id).contains(new Slot(blob.copy(0), surplus.member.nodeId())));
  }

  @Test
  void nodeWhoseOnlyDriveHasAWriteFaultConfirmsNothing() {
    cluster.layout = Optional.empty();
    var blob = cluster.repair.store(LENGTH, true);
    var surplus =
        nodes.stream().filter(node -> node.disk.blobs.isEmpty()).findFirst().orElseThrow();
    nodes.forEach(node -> node.disk.writeFault = node != surplus);
    blob.put(surplus.disk, blob.copy(0));
    cluster.repair.settle();
    assertTrue(cluster.held(blob.id).contains(new Slot(blob.copy(0), surplus.member.nodeId())));

    nodes.forEach(node -> node.disk.writeFault = false);
    cluster.repair.settle();
    cluster.repair.assertInPlace(blob);
  }

  @Test
  @Timeout(30)
  void knownDamageStartsNoFurtherRepair() throws InterruptedException {
    var node = nodes.getFirst();
    var shard = cluster.repair.store(LENGTH, false).shard("4+2", 0).text();
    node.disk.damaged.add(shard);
    var reports = new AtomicInteger();
    try (var copies = new LocalCopies(node.disk, Optional.empty(), new Workers())) {
      copies.reportTo(
          new LocalCopies.Listener() {
            @Override
            public void damaged(String blobId) {
              reports.incrementAndGet();
            }
          });

      for (int doubt = 0; doubt < 3; doubt++) {
        copies.recheck(shard);
        while (copies.hasDoubts()) {
          Thread.sleep(1);
        }
      }

      assertEquals(1, reports.get());
      assertEquals(Set.of(shard), copies.damaged());
    }
  }

  @Test
  void lostBlobsCountOnceAndDoNotKeepANodeFromLeaving() {
    var remains = cluster.repair.store(LENGTH, false);
    var damaged = cluster.repair.store(LENGTH, false);
    nodes.get(1).disk.blobs.clear();
    nodes.get(2).disk.blobs.clear();
    var leaving = nodes.getFirst();
    var shard = damaged.shard("4+2", 0).text();
    leaving.disk.damaged.add(shard);
    SampleBlob.falsify(leaving.disk, damaged.shard("4+2", 0));
    cluster.repair.healing(leaving).copies().record(shard, new CopyVerdict.Damaged(0));
    remains.put(leaving.disk, remains.shard("2+1", 0));

    leaving.state(Member.State.LEAVING);
    assertEquals(5, unmoved(0), "the layout has not followed yet");
    cluster.layOut("312", "4+2", "331122");
    assertEquals(3, unmoved(0));
    cluster.repair.settle();

    assertEquals(0, unmoved(0));
    remains.assertHeld(nodes.get(3).disk, remains.shard("4+2", 0));
    damaged.assertHeld(nodes.get(3).disk, damaged.shard("4+2", 1));
    assertEquals(2, progress(1).lost());
    assertEquals(0, progress(1).missing());

    nodes.get(1).down = true;
    assertEquals(2, unmoved(0), "it may have the rest");
  }

  @Test
  void quarantineTakesAllPiecesAndCountsBlobs() {
    var alone = new MemoryCluster(1, 1);
    var node = alone.nodes.getFirst();
    node.disk.drives = 11;
    alone.layOut("0", "8+3", "0".repeat(11));
    var blobs = Stream.generate(() -> alone.repair.store(100, false)).limit(20).toList();
    alone.repair.rows.remove(blobs.getFirst().id);
    Stream.of(20, 20, 25 * 60, 20)
        .forEach(minutes -> alone.repair.tickAfter(node, Duration.ofMinutes(minutes)));
    assertEquals(Set.of(), alone.held(blobs.getFirst().id));

    alone.repair.rows.clear();
    Stream.of(61, 20, 25 * 60, 20)
        .forEach(minutes -> alone.repair.tickAfter(node, Duration.ofMinutes(minutes)));
    assertEquals(new Quarantine.State(19, true), alone.repair.quarantine(node).state());
    assertEquals(19 * 11, node.disk.blobs.size());
  }

  @Test
  void scrubReadsAllPiecesOfSeveralDrives() throws InterruptedException {
    var disk = nodes.getFirst().disk;
    var blobs = Stream.generate(() -> cluster.repair.store(100, false)).limit(150).toList();
    var damaged =
        blobs.stream().map(blob -> blob.shard("4+2", 1).text()).collect(Collectors.toSet());
    disk.damaged.addAll(damaged);
    var copies = new LocalCopies(disk, Optional.empty(), new Workers());
    var scrub =
        new Scrub(
            disk,
            disk::catalogue,
            copies,
            new Pacing(PaceLimits.USUAL, () -> 0, Pacing.Peers.NONE),
            Optional.empty(),
            InstantSource.system());

    assertEquals(300, scrub.pass());
    assertEquals(damaged, copies.damaged());
  }

  @Test
  void malformedCallsAreRefused() {
    var handler =
        new RepairHandler(
            nodes.get(0).disk,
            ClusterView.hashed(nodes.get(0)),
            cluster.repair.healing(nodes.get(0)).copies());
    var piece = "03" + "0".repeat(30);
    for (var body :
        List.of(
            "region",
            piece,
            "region 03",
            "nowhere " + piece,
            ("region " + piece + "\n").repeat(257))) {
      var answer =
          Responders.handle(
                  handler.responders(),
                  Responders.SOME_NODE,
                  "/repair/confirm",
                  body.getBytes(StandardCharsets.UTF_8))
              .toCompletableFuture()
              .join();
      assertEquals(400, Responders.status(answer));
    }
  }

  @Test
  void nodeWithAViolationDeletesNoSurplus() {
    var blob = converted();
    var _ = nodes.getFirst().disk.violations().report(Invariant.SURPLUS_IS_REPLACED, "a test");
    cluster.repair.settle();
    assertEquals(7, cluster.held(blob.id).size());
    assertEquals(0, progress(0).deleted());
  }

  @Test
  void damageThatTheFullListCannotTakeIsNotConfirmed() {
    var blob = converted();
    var shard = blob.shard("4+2", 5).text();
    var copies = cluster.repair.healing(nodes.get(2)).copies();
    nodes.get(2).disk.full = true;
    nodes.get(2).disk.damaged.add(shard);

    var others =
        IntStream.range(0, DamagedCopies.COPIES_MAX).mapToObj("01%030x"::formatted).toList();
    others.forEach(other -> copies.damageList().add(other, 0));
    copies.record(shard, new CopyVerdict.Damaged(0));
    others.forEach(copies::forget);

    cluster.repair.tickAfter(nodes.getFirst(), MINUTE);
    assertEquals(9, cluster.held(blob.id).size());
    nodes.get(2).disk.full = false;
    nodes.get(2).disk.damaged.clear();
    cluster.repair.settle();
    assertEquals(6, cluster.held(blob.id).size(), "sound pieces are still confirmed");
  }

  @Test
  void lostBlobIsLoggedOnce() {
    var blob = cluster.repair.store(LENGTH, false);
    var node = nodes.getFirst();
    nodes.get(1).disk.blobs.clear();
    node.disk.blobs.clear();
    cluster.repair.list.catchUp();
    var log = (Logger) LoggerFactory.getLogger(Outcomes.class);
    var logged = new ListAppender<ILoggingEvent>();
    logged.start();
    log.addAppender(logged);
    try {
      // A shard that has lost its footer counts as both missing and damaged.
      cluster
          .repair
          .healing(node)
          .copies()
          .record(blob.shard("4+2", 1).text(), new CopyVerdict.Damaged(0));
      for (int round = 0; round < 5; round++) {
        cluster.repair.tickAfter(node, MINUTE);
      }
    } finally {
      log.detachAppender(logged);
    }
    assertEquals(
        1,
        logged.list.stream()
            .filter(line -> line.getFormattedMessage().contains("replica of blob " + blob.id))
            .count());
  }
}
