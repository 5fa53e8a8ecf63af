package coffer.node.storage.write;

import static coffer.node.storage.MemoryCluster.REGION;
import static coffer.node.storage.write.Transfers.CHUNK;
import static coffer.node.storage.write.Transfers.get;
import static coffer.node.storage.write.Transfers.refusal;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.kms.envelope.Segments;
import coffer.node.peer.partition.HeldBlob;
import coffer.node.peer.placement.Code;
import coffer.node.peer.placement.PieceId;
import coffer.node.storage.MemoryCluster;
import coffer.store.Failure;
import coffer.store.StoreException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class ShardWritesTest {
  private static final int SEGMENT = Segments.STORED_BYTES;
  private static final long STRIPE = 5L * CHUNK;

  /** The code follows the blob's id, whose random digits may look like it. */
  private static final Predicate<String> OF_SHARD =
      Pattern.compile("[0-9a-f]{32}0504").asPredicate();

  private final MemoryCluster cluster = new MemoryCluster(3, 1, 3).coded("5+4");
  private final MemoryCluster.Node gateway = cluster.node(0);

  @ParameterizedTest
  @ValueSource(strings = {"2+1", "4+2", "5+4"})
  void blobsOfAllLengthsComeBack(String text) {
    var code = Code.parse(text);
    var nodes = new MemoryCluster(1, code.width(), 1).coded(text);
    long stripe = (long) code.data() * CHUNK;
    long row = (long) code.data() * SEGMENT;
    for (long boundary :
        List.of(2L, row, (long) CHUNK, stripe - row, stripe, stripe + CHUNK, 2 * stripe)) {
      for (long length = boundary - 1; length <= boundary + 1; length++) {
        var id = nodes.node(0).disk.newBlobId(OptionalLong.empty());
        var known = nodes.node(0).blobs.restore(REGION, id, length);
        for (var writer : List.of(known, nodes.node(0).blobs.begin(REGION, OptionalLong.empty()))) {
          nodes.transfers.reused.clear();
          var blob = get(nodes.transfers.upload(writer, length));
          assertEquals(code.width(), nodes.shards(blob), length + " bytes");
          assertEquals(Math.ceilDiv(length, CHUNK), nodes.transfers.reused.size());
          get(nodes.transfers.download(nodes.node(1), blob, length));
          nodes.node(0).disk.blobs.clear();
          get(nodes.transfers.download(nodes.node(1), blob, length));
          get(nodes.node(1).blobs.delete(REGION, List.of(blob)));
          assertEquals(Set.of(), nodes.held(blob));
        }
      }
    }
    nodes.transfers.assertIdle();
  }

  @Test
  void sixteenMebibytesTakeLittleMoreThanTheCodeSays() {
    var blob = cluster.transfers.write(16L * CHUNK);
    long raw =
        cluster.nodes.stream()
            .flatMap(node -> get(node.disk.pieces(List.of(blob))).stream())
            .mapToLong(HeldBlob::storedBytes)
            .sum();
    assertEquals(9 * (3L * CHUNK + 4 * SEGMENT), raw);
    assertEquals(6 * 4, cluster.network.paths.size(), "a call for each cell on another node");
  }

  @Test
  void tinyBlobsAndThoseOfBucketsThatKeepCopiesAreNeverCodable() {
    var kept =
        get(
            cluster.transfers.upload(
                gateway.blobs.beginUncoded(REGION, OptionalLong.empty()), STRIPE));
    assertTrue(kept.startsWith("04"), kept);
    assertEquals(3, cluster.copies(kept));
    assertTrue(cluster.transfers.write((128 << 10) - 1).startsWith("01"));
    assertEquals(9, cluster.shards(cluster.transfers.write(128 << 10)));
  }

  @Test
  void largeBlobsStayCodableWithoutALayout() {
    var lone = new MemoryCluster(1, 1, 1);
    assertTrue(lone.transfers.write(CHUNK).startsWith("03"));
    cluster.layout = Optional.empty();
    assertTrue(cluster.transfers.write(CHUNK).startsWith("03"));
  }

  @Test
  void nodeThatFailsWithinTheFirstStripeLeadsToCopies() {
    for (long length : List.of(3L * CHUNK, STRIPE, 2 * STRIPE + 1)) {
      for (boolean known : List.of(true, false)) {
        for (int calls = 0; calls < 2; calls++) {
          var nodes = new MemoryCluster(3, 1, 3).coded("5+4");
          var left = new AtomicInteger(calls);
          nodes.network.beforeCall =
              (node, path) -> node.down |= node == nodes.node(2) && left.getAndDecrement() == 0;
          var announced = known ? OptionalLong.of(length) : OptionalLong.empty();
          var blob =
              get(nodes.transfers.upload(nodes.node(0).blobs.begin(REGION, announced), length));
          assertEquals(2, nodes.copies(blob));
          assertTrue(PieceId.isCodable(blob));
          assertTrue(nodes.shards(blob) <= calls, "only on the node that is down");
          get(nodes.transfers.download(nodes.node(1), blob, length));
          nodes.transfers.assertIdle();
        }
      }
    }
  }

  @Test
  void codingResumesAfterThePause() {
    cluster.node(2).down = true;
    assertEquals(2, cluster.copies(cluster.transfers.write(STRIPE)));
    cluster.node(2).down = false;
    assertEquals(3, cluster.copies(cluster.transfers.write(STRIPE)));
    cluster.pass(AvoidedNodes.PAUSE);
    assertEquals(9, cluster.shards(cluster.transfers.write(STRIPE)));
    cluster.transfers.write(100_000);
    assertEquals(Map.of("shards", 1L, "copies", 2L), gateway.blobs.counts().writes());
  }

  @Test
  void oneDriveMayBeMissingButNotTwo() {
    cluster.node(1).refuses = path -> path.contains("050401/");
    assertEquals(8, cluster.shards(cluster.transfers.write(2 * STRIPE)));
    gateway.disk.drives = 2;
    assertEquals(3, cluster.copies(cluster.transfers.write(2 * STRIPE)));
    cluster.transfers.assertIdle();
  }

  @Test
  void nodeThatHangsDelaysOneUploadBriefly() {
    cluster.node(2).hangs = OF_SHARD;
    var upload = cluster.transfers.upload(gateway, 2 * STRIPE);
    assertFalse(upload.isDone());
    cluster.pass(QuorumWriter.FIRST_STRIPE_WAIT);
    assertEquals(3, cluster.copies(get(upload)));
    assertEquals(3, cluster.copies(cluster.transfers.write(STRIPE)));
    cluster.node(2).resume();
    assertEquals(0, cluster.shards(get(upload)));
    get(cluster.transfers.download(cluster.node(1), get(upload), 2 * STRIPE));
    cluster.transfers.assertIdle();
  }

  @Test
  void busyClusterGetsMoreTimeForTheFirstStripe() {
    cluster.node(1).hangs = path -> true;
    cluster.node(2).hangs = path -> true;
    var upload = cluster.transfers.upload(gateway, STRIPE);
    cluster.pass(Duration.ofSeconds(2));
    cluster.node(1).resume();
    cluster.pass(QuorumWriter.FIRST_STRIPE_WAIT.plusSeconds(3));
    cluster.node(2).resume();
    assertEquals(9, cluster.shards(get(upload)));
  }

  @Test
  void blobIsNotDurableBeforeTheQuorumHasFlushed() {
    cluster.node(2).hangs = path -> path.contains("sums=") && !path.contains("050402/");
    var upload = cluster.transfers.upload(gateway, 2 * STRIPE);
    cluster.pass(Duration.ofMinutes(1));
    assertFalse(upload.isDone(), "seven shards do not survive a zone");
    cluster.node(2).resume();
    assertEquals(9, cluster.shards(get(upload)));
  }

  @Test
  void lastShardIsAwaitedWithPatience() {
    cluster.node(2).hangs = path -> path.contains("050408/");
    var upload = cluster.transfers.upload(gateway, STRIPE);
    assertFalse(upload.isDone());
    cluster.pass(Stragglers.PATIENCE);
    assertEquals(8, cluster.shards(get(upload)));
    cluster.node(2).resume();
    assertEquals(9, cluster.shards(get(upload)), "it is kept although it came late");
    cluster.node(1).down = true;
    get(cluster.transfers.download(gateway, get(upload), STRIPE));
  }

  @Test
  void laggingShardCatchesUpOrIsDropped() {
    cluster.node(1).hangs = path -> path.contains("050401/");
    var awaited = cluster.transfers.upload(gateway, 5 * STRIPE);
    assertFalse(awaited.isDone());
    cluster.node(1).resume();
    assertEquals(9, cluster.shards(get(awaited)));

    cluster.node(1).hangs = path -> path.contains("050401/");
    var upload = cluster.transfers.upload(gateway, 5 * STRIPE);
    cluster.pass(Stragglers.PATIENCE);
    cluster.node(1).resume();
    assertEquals(8, cluster.shards(get(upload)));
    get(cluster.transfers.download(gateway, get(upload), 5 * STRIPE));
    cluster.transfers.assertIdle();
  }

  @Test
  void writerAcceptsNoMoreThanAStripeWhileTheQuorumWaits() {
    cluster.node(2).hangs = path -> path.matches("write/.*/2");
    var writer = gateway.blobs.begin(REGION, OptionalLong.of(8 * STRIPE));
    int accepted = 0;
    while (cluster.transfers.append(writer, accepted, 8 * STRIPE).isDone()) {
      accepted++;
    }
    assertEquals(3 * 5 + 4, accepted);
    writer.abandon();
    cluster.node(2).resume();
    assertEquals(Set.of(), cluster.held(writer.blobId()));
    cluster.transfers.assertIdle();
  }

  @Test
  void abandonDeletesFinishedShardsAndTheCopiesOfAFallback() {
    for (boolean down : List.of(false, true)) {
      cluster.node(2).down = down;
      var writer = gateway.blobs.begin(REGION, OptionalLong.of(STRIPE));
      get(cluster.transfers.append(writer, 0, (int) (STRIPE / CHUNK), STRIPE));
      var blob = writer.blobId();
      assertEquals(down ? 2 : 9, down ? cluster.copies(blob) : cluster.shards(blob));
      writer.abandon();
      assertEquals(Set.of(), cluster.held(blob));
    }
  }

  @Test
  void abandonedBlobDoesNotBecomeCopies() {
    var writer = gateway.blobs.begin(REGION, OptionalLong.of(STRIPE));
    get(cluster.transfers.append(writer, 0, STRIPE));
    writer.abandon();
    assertEquals(
        Failure.UNAVAILABLE, refusal(cluster.transfers.append(writer, 1, STRIPE)).failure());
    assertEquals(Failure.UNAVAILABLE, refusal(writer.finish()).failure());
    cluster.transfers.assertIdle();
  }

  @Test
  void wrongLengthsAreRefused() {
    var tooShort = gateway.blobs.begin(REGION, OptionalLong.of(STRIPE));
    assertEquals(
        Failure.INTERNAL, refusal(cluster.transfers.upload(tooShort, 4L * CHUNK)).failure());
    var cut = gateway.blobs.begin(REGION, OptionalLong.of(STRIPE));
    assertEquals(Failure.INTERNAL, refusal(cluster.transfers.upload(cut, CHUNK + 1)).failure());
    cluster.transfers.assertIdle();
  }

  @Test
  void failedRestoreKeepsThePiecesThatWereThere() {
    var blob = cluster.transfers.write(2 * STRIPE);
    assertEquals(
        blob,
        get(cluster.transfers.upload(gateway.blobs.restore(REGION, blob, 2 * STRIPE), 2 * STRIPE)));
    var again = gateway.blobs.restore(REGION, blob, 2 * STRIPE);
    for (int chunk = 0; chunk < 6; chunk++) {
      get(cluster.transfers.append(again, chunk, 2 * STRIPE));
    }
    again.abandon();
    assertEquals(9, cluster.shards(blob));
  }

  @ParameterizedTest
  @CsvSource({"6, 6, 0, 3", "5, 5, 0, 3", "4, 0, 3, 3", "2, 0, 2, 2", "1, 0, 1, 1"})
  void standaloneNodeUsesTheDrivesThatItHas(int drives, int shards, int copies, int small) {
    var lone = new MemoryCluster(1, 1, drives).coded("4+2");
    var blob = lone.transfers.write(STRIPE);
    assertEquals(shards, lone.shards(blob));
    assertEquals(copies, lone.copies(blob));
    assertEquals(small, lone.copies(lone.transfers.write(100)));
    get(lone.transfers.download(lone.node(0), blob, STRIPE));
    assertEquals(List.of(), lone.network.paths);
  }

  @Test
  void fullDriveOfASingleNodeRefusesWhatAFailedOneAllows() {
    var alone = new MemoryCluster(1, 1, 6).coded("4+2");
    var disk = alone.node(0).disk;
    disk.drives = 5;
    assertEquals(5, alone.shards(alone.transfers.write(2L * CHUNK)));

    disk.fullDrives = List.of("/mnt/5");
    assertEquals(3, alone.copies(alone.transfers.write(2L * CHUNK)));
    disk.drives = 2;
    var refused = assertThrows(StoreException.class, () -> alone.transfers.write(2L * CHUNK));
    assertTrue(
        refused.getMessage().endsWith("These drives are full: /mnt/5."), refused::getMessage);
  }

  @Test
  void driveThatFillsDuringAWriteFailsIt() {
    var alone = new MemoryCluster(1, 1, 6).coded("4+2");
    var disk = alone.node(0).disk;
    disk.fullFor = piece -> PieceId.parse(piece).number() == 2;
    for (long length : List.of(100L, 2L * CHUNK)) {
      assertTrue(alone.transfers.upload(alone.node(0), length).isCompletedExceptionally());
    }
    assertEquals(Map.of(), disk.blobs);
  }
}
