package coffer.node.storage.store;

import static coffer.node.storage.MemoryCluster.REGION;
import static coffer.node.storage.write.Transfers.CHUNK;
import static coffer.node.storage.write.Transfers.get;
import static coffer.node.storage.write.Transfers.refusal;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.kms.envelope.Segments;
import coffer.node.peer.placement.Code;
import coffer.node.peer.placement.Layout;
import coffer.node.storage.MemoryCluster;
import coffer.node.storage.StorageFailures;
import coffer.node.storage.StoredRange;
import coffer.node.storage.write.Transfers;
import coffer.store.Failure;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class PieceReaderTest {
  private static final long LENGTH = 12L * CHUNK + 77;

  /** Nine nodes with a shard each, and a gateway without any, so that every read is a call. */
  private final MemoryCluster cluster = new MemoryCluster(1, 10, 1).coded("5+4");

  private final MemoryCluster.Node gateway = cluster.node(9);

  private String written(long length) {
    var blob = get(cluster.transfers.upload(gateway, length));
    cluster.network.paths.clear();
    return blob;
  }

  private CompletableFuture<Void> download(String blob) {
    return cluster.transfers.download(gateway, blob, LENGTH);
  }

  private void remove(String piece) {
    cluster.holder(piece).disk.blobs.remove(piece);
  }

  /** Changes a byte of a cell; the disk's checksums notice it unless they are forged too. */
  private void damage(MemoryCluster.Node node, String piece, int cell, boolean forged) {
    Objects.requireNonNull(node.disk.blobs.get(piece)).get(cell)[9] ^= 1;
    if (!forged) {
      node.disk.damaged.add(piece);
    }
  }

  private List<String> suspected() {
    return cluster.nodes.stream().flatMap(node -> node.suspected.stream()).toList();
  }

  @Test
  void soundBlobIsReadWithoutLookupsAndEachCellOnce() {
    get(download(written(LENGTH)));
    assertEquals(3 * 5, cluster.network.paths.size());
    assertEquals(
        3 * 5,
        cluster.network.paths.stream().filter(path -> path.startsWith("read")).distinct().count());
    cluster.transfers.assertIdle();
  }

  @Test
  void shortRangeReadsOneCell() {
    var blob = written(LENGTH);
    for (long from : List.of(0L, 7L * CHUNK + 5, 10L * CHUNK, 11L * CHUNK + 1, LENGTH - 10)) {
      cluster.network.paths.clear();
      get(
          cluster.transfers.download(
              gateway.blobs.open(REGION, blob, LENGTH), new StoredRange(from, from + 10)));
      assertEquals(1, cluster.network.paths.size(), "from " + from);
    }
  }

  @Test
  void anyRangeIsDecoded() {
    var blob = written(LENGTH);
    List.of(0, 3, 4, 6).forEach(node -> cluster.node(node).down = true);
    var random = new Random(1);
    for (int round = 0; round < 40; round++) {
      long from = random.nextLong(LENGTH);
      var range = new StoredRange(from, Math.min(LENGTH, from + 1 + random.nextLong(4L * CHUNK)));
      get(cluster.transfers.download(gateway.blobs.open(REGION, blob, LENGTH), range));
    }
    cluster.transfers.assertIdle();
  }

  @ParameterizedTest
  @ValueSource(strings = {"2+1", "2+2", "3+2", "4+2", "5+4", "8+3"})
  void everyPatternOfUpToMLostShardsIsReadAndNoOther(String text) {
    var code = Code.parse(text);
    var lone = new MemoryCluster(1, 1, code.width()).coded(text);
    var node = lone.node(0);
    long length = (long) code.data() * Segments.STORED_BYTES - 3;
    var blob = get(lone.transfers.upload(node.blobs.begin(REGION, OptionalLong.empty()), length));
    var all = Map.copyOf(node.disk.blobs);
    for (int lost = 0; lost < 1 << code.width(); lost++) {
      if (Integer.bitCount(lost) <= code.parity() + 1) {
        node.disk.blobs.putAll(all);
        BitSet.valueOf(new long[] {lost}).stream()
            .forEach(shard -> node.disk.blobs.remove(lone.shard(blob, shard)));
        var download = lone.transfers.download(node, blob, length);
        if (Integer.bitCount(lost) <= code.parity()) {
          get(download);
        } else {
          assertTrue(StorageFailures.isLost(refusal(download)));
        }
      }
    }
    lone.transfers.assertIdle();
  }

  @Test
  void decodingStreamReadsEachCellOnce() {
    var blob = written(LENGTH);
    List.of(0, 2, 4).forEach(node -> cluster.node(node).down = true);
    var reader = gateway.blobs.open(REGION, blob, LENGTH);
    get(cluster.transfers.download(reader, new StoredRange(0, 10)));
    cluster.network.paths.clear();
    get(cluster.transfers.download(reader, new StoredRange(0, LENGTH)));
    assertEquals(3 * 5, cluster.network.paths.size(), cluster.network.paths.toString());
    assertEquals(1 + 3, gateway.blobs.counts().decodings());
    assertEquals(List.of(), suspected(), "a node that is away has lost nothing");
  }

  @Test
  void missingShardIsReportedOnce() {
    var blob = written(LENGTH);
    remove(cluster.shard(blob, 1));
    get(download(blob));
    assertEquals(List.of(cluster.shard(blob, 1)), cluster.node(1).suspected);
    assertEquals(1, suspected().size());
  }

  @ParameterizedTest
  @CsvSource({"0, false", "2, false", "0, true", "2, true"})
  void damagedShardIsGotAroundAndReported(int stripe, boolean forged) {
    var blob = written(LENGTH);
    damage(cluster.node(1), cluster.shard(blob, 1), stripe, forged);
    get(download(blob));
    assertEquals(List.of(cluster.shard(blob, 1)), suspected());
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void damagedSourceOfADecodingIsFound(boolean forged) {
    var blob = written(LENGTH);
    cluster.node(0).down = true;
    damage(cluster.node(5), cluster.shard(blob, 5), 1, forged);
    get(download(blob));
    assertEquals(List.of(cluster.shard(blob, 5)), suspected());
  }

  @Test
  void damageInMoreThanMShardsIsSurvivedIfItIsInDifferentStripes() {
    long length = 25L * CHUNK;
    var blob = written(length);
    for (int shard = 0; shard < 5; shard++) {
      damage(cluster.node(shard), cluster.shard(blob, shard), shard, true);
    }
    get(cluster.transfers.download(gateway, blob, length));
    assertEquals(5, suspected().size());
  }

  @Test
  void shardThatWasCutShortIsGotAround() {
    var blob = written(LENGTH);
    var cells = Objects.requireNonNull(cluster.node(2).disk.blobs.get(cluster.shard(blob, 2)));
    cells.set(1, new byte[10]);
    cells.removeLast();
    get(download(blob));
    assertEquals(List.of(cluster.shard(blob, 2)), suspected());
  }

  @Test
  void tooMuchDamageIsLossAndNothingWrongIsReturned() {
    var blob = written(LENGTH);
    IntStream.range(0, 5)
        .forEach(shard -> damage(cluster.node(2 * shard), cluster.shard(blob, 2 * shard), 0, true));
    assertTrue(StorageFailures.isLost(refusal(download(blob))));
  }

  @Test
  void shardWithoutItsFooterIsReadWhenNoOtherIsLeft() {
    var blob = written(LENGTH);
    IntStream.range(0, 4).forEach(shard -> remove(cluster.shard(blob, shard)));
    var disk = cluster.node(8).disk;
    disk.footerless.put(cluster.shard(blob, 8), disk.blobs.remove(cluster.shard(blob, 8)));
    get(download(blob));
  }

  @Test
  void damagedShardIsReportedAlthoughTheDownloadFails() {
    var blob = written(LENGTH);
    IntStream.range(0, 4).forEach(shard -> remove(cluster.shard(blob, shard)));
    damage(cluster.node(8), cluster.shard(blob, 8), 0, false);
    assertTrue(StorageFailures.isLost(refusal(download(blob))));
    assertEquals(List.of(cluster.shard(blob, 8)), suspected());
  }

  @Test
  void nodesOrDrivesThatAreAwayAreNoLoss() {
    var blob = written(LENGTH);
    IntStream.range(0, 4).forEach(shard -> remove(cluster.shard(blob, shard)));
    cluster.node(8).down = true;
    var refused = refusal(download(blob));
    assertEquals(Failure.UNAVAILABLE, refused.failure());
    assertEquals(StorageFailures.outOfReach().getMessage(), refused.getMessage());

    cluster.node(8).down = false;
    remove(cluster.shard(blob, 8));
    cluster.node(8).refuses = path -> path.startsWith("read");
    assertEquals(Failure.UNAVAILABLE, refusal(download(blob)).failure());

    cluster.node(8).refuses = path -> false;
    assertTrue(StorageFailures.isLost(refusal(download(blob))));
    cluster.transfers.assertIdle();
  }

  @Test
  void failedReadIsRepeatedWhenThereIsNoOtherWay() {
    var blob = written(LENGTH);
    IntStream.range(5, 9).forEach(node -> cluster.node(node).down = true);
    var failures = new AtomicInteger(1);
    cluster.node(1).refuses = path -> path.contains("/1") && failures.getAndDecrement() > 0;
    get(download(blob));
    assertTrue(failures.get() < 0);
  }

  @Test
  void slowShardIsDecodedAroundAfterOneWait() {
    var blob = written(LENGTH);
    cluster.node(1).hangs = path -> true;
    var download = download(blob);
    assertFalse(download.isDone());
    cluster.pass(ReadTimes.SLOW_MIN);
    get(download);
    cluster.node(1).resume();
    assertEquals(List.of(), suspected());
    cluster.transfers.assertIdle();
  }

  @Test
  void shardThatBeatsTheSecondReadIsUsedAgain() {
    var reader = gateway.blobs.open(REGION, written(LENGTH), LENGTH);
    cluster.nodes.forEach(node -> node.hangs = _ -> true);
    var start = cluster.transfers.download(reader, new StoredRange(0, 10));
    cluster.pass(ReadTimes.SLOW_MIN);
    assertEquals(1 + 5, cluster.network.calls("read/"));
    cluster.nodes.forEach(MemoryCluster.Node::resume);
    get(start);
    get(cluster.transfers.download(reader, new StoredRange(0, LENGTH)));
    assertEquals(0, gateway.blobs.counts().decodings());
    cluster.transfers.assertIdle();
  }

  @Test
  void slowShardIsAwaitedWhenThereIsNoOtherWay() {
    var blob = written(LENGTH);
    IntStream.range(5, 9).forEach(node -> cluster.node(node).down = true);
    cluster.node(1).hangs = path -> true;
    var download = download(blob);
    IntStream.range(0, 5).forEach(_ -> cluster.pass(ReadTimes.SLOW_MIN));
    assertFalse(download.isDone());
    cluster.node(1).resume();
    get(download);
  }

  @Test
  void blobThatAwaitsItsConversionIsReadFromCopiesWithoutReports() {
    var coded = cluster.layout;
    cluster.layout = coded.map(layout -> new Layout(1, layout.copies(), Optional.empty()));
    var blob = written(LENGTH);
    cluster.layout = coded;
    get(download(blob));
    assertEquals(1 + 13, cluster.network.calls("read"));
    assertEquals(List.of(), suspected());
  }

  @Test
  void shardsOfAnotherCodeAndLayoutAreFoundAlthoughANodeHangs() {
    var blob = written(LENGTH);
    cluster.coded("2+1", 7);
    cluster.node(8).hangs = path -> true;
    var download = download(blob);
    IntStream.range(0, 3).forEach(_ -> cluster.pass(ReadTimes.SLOW_MIN));
    get(download);
  }

  @Test
  void blobIsConvertedUnderItsReader() {
    var coded = cluster.layout;
    cluster.layout = coded.map(layout -> new Layout(1, layout.copies(), Optional.empty()));
    var blob = written(LENGTH);
    var reader = gateway.blobs.open(REGION, blob, LENGTH);
    get(cluster.transfers.download(reader, new StoredRange(0, 3L * CHUNK)));
    cluster.coded("4+2", 3);
    get(cluster.transfers.upload(gateway.blobs.restore(REGION, blob, LENGTH), LENGTH));
    cluster.nodes.forEach(node -> node.disk.blobs.remove(blob));
    get(cluster.transfers.download(reader, new StoredRange(3L * CHUNK, LENGTH)));
  }

  @Test
  void onlyCopyIsFoundWheneverItMoves() {
    for (int calls = 0; calls < 20; calls++) {
      var nodes = new MemoryCluster(1, 7, 1).coded("4+2");
      var blob = nodes.transfers.write(100);
      var chunks = Objects.requireNonNull(nodes.node(0).disk.blobs.get(blob));
      nodes.nodes.forEach(node -> node.disk.blobs.clear());
      nodes.node(5).disk.blobs.put(blob, chunks);
      var left = new AtomicInteger(calls);
      nodes.network.beforeCall =
          (node, path) -> {
            if (left.getAndDecrement() == 0) {
              nodes.node(3).disk.blobs.put(blob, chunks);
              nodes.node(5).disk.blobs.clear();
            }
          };
      get(nodes.transfers.download(nodes.node(6), blob, 100));
    }
  }

  @Test
  void missingAndDamagedCopiesAreSkippedAndReported() {
    var blob = written(100);
    cluster.node(0).disk.blobs.clear();
    damage(cluster.node(1), blob, 0, true);
    get(cluster.transfers.download(gateway, blob, 100));
    assertEquals(List.of(blob), cluster.node(0).suspected);
    assertEquals(List.of(blob), cluster.node(1).suspected);
    assertEquals(0, cluster.network.calls("pieces"));
    var good = "?from=" + cluster.node(2).member.nodeId();
    assertEquals(2, cluster.network.paths.stream().filter(path -> path.endsWith(good)).count());
    damage(cluster.node(2), blob, 0, true);
    assertTrue(StorageFailures.isLost(refusal(cluster.transfers.download(gateway, blob, 100))));
  }

  @Test
  void downloadsTakeTurnsWhenMemoryIsShort() {
    var nodes = new MemoryCluster(1, 7, 1, CHUNK).coded("4+2");
    var blob = nodes.transfers.write(LENGTH);
    nodes.node(0).disk.blobs.clear();
    nodes.node(4).hangs = path -> path.startsWith("read");
    nodes.network.paths.clear();
    var downloads =
        Stream.generate(() -> nodes.transfers.download(nodes.node(6), blob, LENGTH))
            .limit(3)
            .toList();
    assertEquals(1, nodes.network.calls("read/" + nodes.shard(blob, 4)), "one decoding at a time");
    nodes.node(4).resume();
    downloads.forEach(Transfers::get);
    nodes.transfers.assertIdle();
  }

  @Test
  void chunksOfACancelledDownloadAreLetGo() {
    var blob = written(LENGTH);
    var reader = gateway.blobs.open(REGION, blob, LENGTH);
    var rest = new StoredRange(10L * CHUNK, LENGTH);
    get(reader.read(10, rest));
    assertEquals(2L * CHUNK, cluster.transfers.resources.ahead().reserved());
    cluster.pass(PieceReader.AHEAD_MAX);
    cluster.transfers.assertIdle();
    get(cluster.transfers.download(reader, rest.within(11, 12)));
  }
}
