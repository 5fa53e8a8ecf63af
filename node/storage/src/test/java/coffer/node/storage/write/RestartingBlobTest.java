package coffer.node.storage.write;

import static coffer.node.storage.MemoryCluster.REGION;
import static coffer.node.storage.write.Transfers.CHUNK;
import static coffer.node.storage.write.Transfers.get;
import static coffer.node.storage.write.Transfers.refusal;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.node.peer.partition.MemoryBlobList;
import coffer.node.peer.placement.PlacedBlob;
import coffer.node.storage.BlobWriter;
import coffer.node.storage.MemoryCluster;
import coffer.node.storage.piece.ChunkHandler;
import coffer.node.storage.store.LayoutBlobStore;
import coffer.store.Failure;
import coffer.worker.Workers;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class RestartingBlobTest {
  @AutoClose private final Workers workers = new Workers();
  private static final long LENGTH = 17L * CHUNK + 1;

  private final MemoryCluster cluster = new MemoryCluster(3, 1, 3).coded("5+4");
  private final MemoryCluster.Node gateway = cluster.node(0);

  /** An upload in its third stripe. */
  private BlobWriter underWay() {
    var writer = gateway.blobs.begin(REGION, OptionalLong.of(LENGTH));
    get(cluster.transfers.append(writer, 0, 12, LENGTH));
    return writer;
  }

  /** The blob is on two nodes, each of which has all of it, and nothing else is left there. */
  private static void assertOnlyCopies(MemoryCluster nodes, String blob, long length) {
    nodes.transfers.assertIdle();
    var up = nodes.nodes.stream().filter(node -> !node.down).toList();
    assertEquals(2, up.size());
    for (var node : up) {
      assertEquals(Set.of(blob), node.disk.blobs.keySet());
      get(nodes.transfers.download(node, blob, length));
    }
  }

  @ParameterizedTest
  @CsvSource({"true, 1, 1", "true, 2, 0", "false, 1, 0", "false, 2, 1"})
  void uploadOutlivesANodeThatStopsAtAnyCall(boolean known, int stopping, int tail) {
    long length = 10L * CHUNK + tail * (CHUNK + 1L);
    // The last two shards of the node are needed, and only one of them.
    for (int calls = 0; calls < 5 + 3 * tail; calls++) {
      var nodes = new MemoryCluster(3, 1, 3).coded("5+4");
      var left = new AtomicInteger(calls);
      nodes.network.beforeCall =
          (node, _) -> node.down |= node == nodes.node(stopping) && left.getAndDecrement() == 0;
      var announced = known ? OptionalLong.of(length) : OptionalLong.empty();
      var blob = get(nodes.transfers.upload(nodes.node(0).blobs.begin(REGION, announced), length));
      assertOnlyCopies(nodes, blob, length);
    }
  }

  @Test
  void chunksThatAreAppendedWithoutWaitingKeepTheirOrder() {
    var writer = underWay();
    cluster.node(1).hangs = path -> path.startsWith("read/");
    cluster.node(2).down = true;
    var appends = new ArrayList<CompletableFuture<Void>>();
    for (int chunk = 12; chunk < 18; chunk++) {
      appends.add(cluster.transfers.append(writer, chunk, LENGTH));
    }
    var finished = writer.finish().toCompletableFuture();
    assertFalse(finished.isDone());
    cluster.node(1).resume();
    appends.forEach(Transfers::get);
    get(finished);
    assertOnlyCopies(cluster, writer.blobId(), LENGTH);
  }

  @Test
  void placesAreReportedForTheBlobThatIsCommitted() {
    var placed = new ArrayList<PlacedBlob>();
    // The list cannot be read, so the worker for discarded blobs leaves the cluster alone.
    var unreadable =
        new MemoryBlobList(
            () -> {
              throw new IllegalStateException("no rows");
            });
    gateway.useIndex(new LayoutBlobStore.Index(placed::add, unreadable, workers));
    assertEquals(get(cluster.transfers.upload(gateway, LENGTH)), placed.getLast().blobId());
    assertEquals(9, placed.getLast().holders().size());
    assertEquals(5, placed.getLast().needed());

    var writer = underWay();
    cluster.node(2).down = true;
    assertEquals(get(cluster.transfers.upload(writer, 12, LENGTH)), placed.getLast().blobId());
    assertEquals(
        Set.of(gateway.member.nodeId(), cluster.node(1).member.nodeId()),
        Set.copyOf(placed.getLast().holders()));
    assertEquals(1, placed.getLast().needed());
  }

  @Test
  void uploadOutlivesARollingRestart() {
    var writer = underWay();
    cluster.node(1).down = true;
    cluster.node(1).silent = true;
    get(cluster.transfers.append(writer, 12, 16, LENGTH));
    cluster.node(1).down = false;
    cluster.node(1).disk.open.clear();
    cluster.node(2).down = true;
    assertOnlyCopies(cluster, get(cluster.transfers.upload(writer, 16, LENGTH)), LENGTH);
  }

  @ParameterizedTest
  @ValueSource(ints = {2, 5, 12})
  void slowUploadOutlivesARollingRestartBetweenTwoChunks(int chunks) {
    var writer = gateway.blobs.begin(REGION, OptionalLong.of(LENGTH));
    get(cluster.transfers.append(writer, 0, chunks, LENGTH));
    cluster.node(1).down = true;
    cluster.node(1).silent = true;
    cluster.node(1).disk.open.clear();
    cluster.transfers.look(2);
    cluster.node(1).down = false;
    cluster.node(1).silent = false;
    cluster.node(2).down = true;
    cluster.node(2).silent = true;
    var blob = get(cluster.transfers.upload(writer, chunks, LENGTH));
    get(cluster.transfers.download(cluster.node(1), blob, LENGTH));
  }

  /** After the pause, the chunks of the stripe go to the spool without reaching the shards. */
  @ParameterizedTest
  @CsvSource({
    "true, 1, 1",
    "true, 1, 3",
    "true, 5, 5",
    "true, 11, 13",
    "true, 16, 17",
    "false, 6, 8"
  })
  void spooledUploadOutlivesARollingRestart(boolean known, int pausedAt, int chunks) {
    var writer = spooled(known, pausedAt, chunks);
    restart(cluster.node(1));
    writer.pause();
    restart(cluster.node(2));
    var blob = get(cluster.transfers.upload(writer, chunks, LENGTH));
    get(cluster.transfers.download(cluster.node(1), blob, LENGTH));
    cluster.transfers.assertIdle();
    assertEquals(List.of(), gateway.disk.violations().messages());
  }

  @Test
  void spoolIsReadBackOnlyWithMemoryAndGoesWithItsUpload() {
    var writer = spooled(true, 11, 13);
    var memory = cluster.transfers.resources.writing();
    assertTrue(memory.reserveNow(Long.MAX_VALUE));
    restart(cluster.node(1));
    assertTrue(memory.isContended());
    writer.abandon();
    memory.release(Long.MAX_VALUE);
    cluster.transfers.assertIdle();
    assertEquals(Map.of(), gateway.disk.blobs);
  }

  private BlobWriter spooled(boolean known, int pausedAt, int chunks) {
    var writer =
        gateway.blobs.begin(REGION, known ? OptionalLong.of(LENGTH) : OptionalLong.empty());
    get(cluster.transfers.append(writer, 0, pausedAt, LENGTH));
    writer.pause();
    get(cluster.transfers.append(writer, pausedAt, chunks, LENGTH));
    assertEquals(0, cluster.transfers.resources.writing().reserved());
    return writer;
  }

  /** The node is silent for two polls, and comes back without its unfinished pieces. */
  private void restart(MemoryCluster.Node node) {
    node.down = true;
    node.silent = true;
    node.disk.open.clear();
    node.handlers.replaceAll(
        (_, old) ->
            old instanceof ChunkHandler
                ? new ChunkHandler(node.disk, (_, _) -> {}, cluster.time::nanoTime, 64 << 20)
                : old);
    cluster.transfers.look(2);
    node.down = false;
    node.silent = false;
  }

  @Test
  void uploadOutlivesTwoDrives() {
    var writer = underWay();
    var first = writer.blobId();
    cluster.node(1).refuses = path -> path.contains(first + "050401");
    cluster.node(2).refuses = path -> path.contains(first + "050402");
    var blob = get(cluster.transfers.upload(writer, 12, LENGTH));
    assertEquals(3, cluster.copies(blob));
    assertEquals(Set.of(), cluster.held(first));
    get(cluster.transfers.download(cluster.node(1), blob, LENGTH));
  }

  @Test
  void frozenNodeIsLeftAsSoonAsItIsKnownToBeSilent() {
    var writer = underWay();
    cluster.node(2).hangs = _ -> true;
    var upload = cluster.transfers.upload(writer, 12, LENGTH);
    cluster.transfers.look(20);
    assertFalse(upload.isDone(), "it answers other calls");
    cluster.node(2).silent = true;
    cluster.transfers.look(1);
    assertEquals(2, cluster.copies(get(upload)));
    cluster.node(2).resume();
    cluster.transfers.assertIdle();
    get(cluster.transfers.download(gateway, get(upload), LENGTH));
  }

  @Test
  void copiesLeaveAFrozenNodeAsSoonAsShardsDo() {
    cluster.node(2).down = true;
    var writer = gateway.blobs.beginUncoded(REGION, OptionalLong.of(LENGTH));
    get(cluster.transfers.append(writer, 0, 2, LENGTH));
    cluster.node(2).down = false;
    cluster.node(1).hangs = _ -> true;
    var upload = cluster.transfers.upload(writer, 2, LENGTH);
    cluster.transfers.look(20);
    assertFalse(upload.isDone(), "it answers other calls");
    cluster.node(1).silent = true;
    cluster.transfers.look(1);
    get(cluster.transfers.download(cluster.node(2), get(upload), LENGTH));
  }

  @Test
  void unreadableShardIsLeftOut() {
    var writer = underWay();
    gateway.disk.damaged.add(cluster.shard(writer.blobId(), 0));
    cluster.node(2).down = true;
    assertOnlyCopies(cluster, get(cluster.transfers.upload(writer, 12, LENGTH)), LENGTH);
  }

  @Test
  void wrongBytesAreNeverAcknowledged() {
    var writer = underWay();
    var shard = cluster.shard(writer.blobId(), 0);
    cluster.node(1).hangs = path -> path.startsWith("read/");
    cluster.node(2).down = true;
    var upload = cluster.transfers.upload(writer, 12, LENGTH);
    gateway.disk.blobs.getOrDefault(shard, List.of()).get(1)[9]++;
    cluster.node(1).resume();
    assertEquals(Failure.INTERNAL, refusal(upload).failure());
    assertEquals(Map.of(), gateway.disk.blobs);
    cluster.transfers.assertIdle();
  }

  @Test
  void uploadFailsWhereANewOneWould() {
    var writer = underWay();
    cluster.node(1).hangs = path -> path.startsWith("read/");
    cluster.node(2).down = true;
    var upload = cluster.transfers.upload(writer, 12, LENGTH);
    cluster.node(1).refuses = path -> path.startsWith("write/");
    cluster.node(1).resume();
    cluster.pass(RestartingBlob.RETRY_PAUSE);
    assertEquals(Failure.UNAVAILABLE, refusal(upload).failure());
    assertEquals(Map.of(), gateway.disk.blobs);
    assertEquals(Map.of(), cluster.node(1).disk.blobs);
    cluster.transfers.assertIdle();
  }

  @Test
  void restartThatFailsIsRepeated() {
    var writer = underWay();
    var first = writer.blobId();
    cluster.node(1).refuses = path -> !path.contains(first);
    cluster.node(2).down = true;
    var upload = cluster.transfers.upload(writer, 12, LENGTH);
    cluster.node(1).refuses = _ -> false;
    cluster.pass(RestartingBlob.RETRY_PAUSE);
    assertOnlyCopies(cluster, get(upload), LENGTH);
  }

  @Test
  void tooFewShardsFailTheUpload() {
    var writer = underWay();
    cluster.node(1).down = true;
    cluster.node(2).down = true;
    assertEquals(
        Failure.UNAVAILABLE, refusal(cluster.transfers.upload(writer, 12, LENGTH)).failure());
    assertEquals(Map.of(), gateway.disk.blobs);
    cluster.transfers.assertIdle();
  }

  @Test
  void abandonDuringARestartLeavesNothing() {
    var writer = underWay();
    cluster.node(1).hangs = path -> path.matches("read/.*/1.checked");
    cluster.node(2).down = true;
    var upload = cluster.transfers.upload(writer, 12, LENGTH);
    writer.abandon();
    cluster.node(1).resume();
    assertEquals(Failure.UNAVAILABLE, refusal(upload).failure());
    assertEquals(Map.of(), gateway.disk.blobs);
    assertEquals(Map.of(), cluster.node(1).disk.blobs);
    cluster.transfers.assertIdle();
  }

  @Test
  void restoreKeepsItsIdAndSoLeavesNoShortPieces() {
    var id = gateway.disk.newBlobId(OptionalLong.empty());
    var writer = gateway.blobs.restore(REGION, id, LENGTH);
    get(cluster.transfers.append(writer, 0, 12, LENGTH));
    cluster.node(2).down = true;
    assertEquals(
        Failure.UNAVAILABLE, refusal(cluster.transfers.upload(writer, 12, LENGTH)).failure());
    assertEquals(0, cluster.network.calls("finish/"));
    cluster.pass(AvoidedNodes.PAUSE);
    assertEquals(
        id, get(cluster.transfers.upload(gateway.blobs.restore(REGION, id, LENGTH), LENGTH)));
    assertOnlyCopies(cluster, id, LENGTH);
  }

  @Test
  void singleChunkGoesToANodeThatSeemedAwayIfAnotherFails() {
    cluster.node(1).silent = true;
    cluster.node(2).down = true;
    assertOnlyCopies(cluster, cluster.transfers.write(100), 100);
  }
}
