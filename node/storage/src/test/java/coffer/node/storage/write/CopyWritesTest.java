package coffer.node.storage.write;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.node.peer.placement.Placement;
import coffer.node.peer.placement.Scope;
import coffer.node.storage.BlobStore;
import coffer.node.storage.MemoryCluster;
import coffer.node.storage.StoredRange;
import coffer.node.storage.piece.ChunkCalls;
import coffer.node.storage.store.LayoutBlobStore;
import coffer.store.Failure;
import coffer.store.StoreException;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;

final class CopyWritesTest {
  private static final Scope REGION = new Scope.Region();
  private static final int CHUNK = BlobStore.CHUNK_BYTES;
  private final MemoryCluster cluster = new MemoryCluster(3, 2);
  private final MemoryCluster.Node gateway = cluster.nodes.getFirst();

  @Test
  void singleChunkBlobNeedsOneCallPerReplica() {
    var blob = write(70_000, 1);
    assertEquals(targets(blob), holders(blob));
    assertTrue(cluster.network.paths.size() <= 3);
    cluster.network.paths.forEach(path -> assertTrue(path.endsWith("/0?bytes=70000&last"), path));
  }

  @Test
  void replicasOfLongBlobAreEqual() {
    for (var length : List.of(OptionalLong.of(2L * CHUNK + 5), OptionalLong.empty())) {
      var blob = gateway.blobs.begin(REGION, length);
      for (int chunk = 0; chunk < 3; chunk++) {
        get(blob.append(bytes(CHUNK, chunk), chunk == 2 ? 5 : CHUNK));
      }
      get(blob.finish());
      assertEquals(targets(blob.blobId()), holders(blob.blobId()));
      for (var id : holders(blob.blobId())) {
        var chunks = cluster.node(id).disk.blobs.getOrDefault(blob.blobId(), List.of());
        assertEquals(List.of(CHUNK, CHUNK, 5), chunks.stream().map(one -> one.length).toList());
        assertEquals(2, chunks.get(2)[0]);
      }
    }
  }

  @Test
  void unreachableNodeIsReplaced() {
    cluster.nodes.get(2).down = true;
    for (int number = 0; number < 20; number++) {
      var blob = write(100, number);
      assertEquals(3, holders(blob).size());
      assertEquals(
          3, holders(blob).stream().map(id -> cluster.node(id).member.zone()).distinct().count());
    }
  }

  @Test
  void nodeWithFullDiskIsReplaced() {
    gateway.disk.full = true;
    for (int number = 0; number < 20; number++) {
      assertEquals(3, holders(write(100, number)).size());
    }
    assertEquals(Set.of(), gateway.disk.open, "healing would leave them alone");
  }

  @Test
  void locallyFailedBlobCanBeFetched() {
    gateway.disk.fullAtEnd = true;
    for (int number = 0; number < 20; number++) {
      assertTrue(holders(write(100, number)).size() >= 2);
    }
    assertEquals(Set.of(), gateway.disk.open);
  }

  @Test
  void pausedNodeDoesNotDelayWrite() {
    var stopped = cluster.nodes.get(3);
    stopped.hangs = _ -> true;
    for (int number = 0; number < 20; number++) {
      assertTrue(holders(write(100, number)).size() >= 2);
    }
    stopped.timeOut();
    cluster.network.paths.clear();
    for (int number = 0; number < 20; number++) {
      assertEquals(3, holders(write(100, number)).size());
    }
    assertEquals(0, stopped.hanging.size(), "it is passed over for a while");
  }

  @Test
  void writeFailsWithoutQuorumOfZones() {
    cluster.nodes.forEach(node -> node.down = !node.member.zone().equals(gateway.member.zone()));
    var blob = gateway.blobs.begin(REGION, OptionalLong.of(100));
    assertEquals(Failure.UNAVAILABLE, refused(blob.append(new byte[100], 100)));
    assertEquals(Failure.UNAVAILABLE, refused(blob.finish()));
    cluster.nodes.forEach(node -> assertEquals(0, node.disk.blobs.size()));
  }

  @Test
  void nodeFailingLaterIsDropped() {
    var blob = gateway.blobs.begin(REGION, OptionalLong.of(3L * CHUNK));
    get(blob.append(new byte[CHUNK], CHUNK));
    var last = cluster.node(targets(blob.blobId()).get(2));
    if (last == gateway) {
      last.disk.full = true;
    } else {
      last.down = true;
    }
    get(blob.append(new byte[CHUNK], CHUNK));
    get(blob.append(new byte[CHUNK], CHUNK));
    get(blob.finish());
    assertEquals(2, holders(blob.blobId()).size());
    assertFalse(holders(blob.blobId()).contains(last.member.nodeId()));
  }

  @Test
  void abandonDeletesAllReplicas() {
    var blob = gateway.blobs.begin(REGION, OptionalLong.of(100));
    get(blob.append(new byte[100], 100));
    blob.abandon();
    assertEquals(List.of(), holders(blob.blobId()));
    assertEquals(Failure.UNAVAILABLE, refused(blob.append(new byte[1], 1)));
  }

  @Test
  void deleteRemovesAllReplicas() {
    var blob = write(100, 1);
    get(gateway.blobs.delete(REGION, List.of(blob)));
    assertEquals(List.of(), holders(blob));
  }

  @Test
  void standaloneNodeMakesNoCalls() {
    var lone = new MemoryCluster(1, 1);
    var node = lone.nodes.getFirst();
    var blob = node.blobs.begin(REGION, OptionalLong.of(100));
    get(blob.append(bytes(100, 1), 100));
    get(blob.finish());
    var reader = node.blobs.open(REGION, blob.blobId(), 100);
    assertArrayEquals(bytes(100, 1), get(reader.read(0, new StoredRange(0, 100))).bytes());
    assertEquals(List.of(), lone.network.paths);
  }

  @Test
  void restoreIsNotRefusedForARedundancyThatTheStoreCannotGive() {
    var node = new MemoryCluster(1, 1).node(0);
    var demanding =
        new LayoutBlobStore(
            node.disk,
            ChunkCalls.none(),
            node,
            (_, _) -> {},
            new MinRedundancy(1),
            Optional.empty());
    assertThrows(StoreException.class, () -> demanding.begin(REGION, OptionalLong.of(9)));
    var blob = demanding.restore(REGION, node.disk.newBlobId(OptionalLong.of(9)), 9);
    get(blob.append(new byte[9], 9));
    get(blob.finish());
    assertEquals(Set.of(blob.blobId()), node.disk.blobs.keySet());
  }

  private String write(int length, int content) {
    var blob = gateway.blobs.begin(REGION, OptionalLong.of(length));
    get(blob.append(bytes(length, content), length));
    get(blob.finish());
    return blob.blobId();
  }

  private List<String> targets(String blob) {
    return Placement.targets(REGION, blob, gateway.all()).stream()
        .map(one -> one.nodeId())
        .sorted()
        .toList();
  }

  private List<String> holders(String blob) {
    return cluster.nodes.stream()
        .filter(node -> node.disk.blobs.containsKey(blob))
        .map(node -> node.member.nodeId())
        .toList();
  }

  private static byte[] bytes(int length, int content) {
    var bytes = new byte[length];
    bytes[0] = (byte) content;
    return bytes;
  }

  private static Failure refused(CompletionStage<?> stage) {
    var failed = assertThrows(CompletionException.class, () -> stage.toCompletableFuture().join());
    return assertInstanceOf(StoreException.class, failed.getCause()).failure();
  }

  private static <T> T get(CompletionStage<T> stage) {
    assertTrue(stage.toCompletableFuture().isDone());
    return stage.toCompletableFuture().join();
  }
}
