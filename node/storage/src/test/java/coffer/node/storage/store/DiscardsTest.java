package coffer.node.storage.store;

import static coffer.node.storage.MemoryCluster.REGION;
import static org.junit.jupiter.api.Assertions.assertEquals;

import coffer.node.peer.partition.BlobList;
import coffer.node.peer.partition.ListedBlob;
import coffer.node.peer.partition.MemoryBlobList;
import coffer.node.storage.Invariant;
import coffer.node.storage.MemoryCluster;
import coffer.worker.Workers;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

final class DiscardsTest {
  private final MemoryCluster cluster = new MemoryCluster(1, 3);
  private final MemoryCluster.Node gateway = cluster.node(0);

  private void discard(Supplier<Collection<ListedBlob>> listed, String... blobIds) {
    discard(new MemoryBlobList(listed), blobIds);
  }

  private void discard(BlobList list, String... blobIds) {
    try (var workers = new Workers()) {
      gateway.useIndex(new LayoutBlobStore.Index(_ -> {}, list, workers));
      List.of(blobIds).forEach(blobId -> gateway.blobs.discard(REGION, blobId));
      workers.runNow("discarding failed writes", Duration.ofSeconds(30));
    }
  }

  @Test
  void blobThatARowNamesIsKept() {
    var committed = cluster.transfers.write(100);
    var refused = cluster.transfers.write(100);
    discard(() -> List.of(new ListedBlob(REGION, committed, 100, false)), committed, refused);
    assertEquals(3, cluster.copies(committed));
    assertEquals(0, cluster.copies(refused));
    assertEquals(
        List.of(Invariant.DISCARDED_BLOB_IS_UNREFERENCED), gateway.disk.violations().invariants());
  }

  @Test
  void blobThatCannotBeLookedUpIsLeftToTheSweep() {
    var blobId = cluster.transfers.write(100);
    var unreadable =
        (BlobList)
            Proxy.newProxyInstance(
                BlobList.class.getClassLoader(),
                new Class<?>[] {BlobList.class},
                (_, method, _) -> {
                  if (method.getName().equals("complete")) {
                    return true;
                  }
                  throw new IllegalStateException("the rows cannot be read");
                });

    discard(unreadable, blobId);

    assertEquals(3, cluster.copies(blobId));
  }

  @Test
  void refusedBlobIsDeletedWhileTheIndexHasNoLeader() {
    var refused = cluster.transfers.write(100);
    discard(
        () -> {
          throw new IllegalStateException("no leader");
        },
        refused);
    assertEquals(0, cluster.copies(refused));
    assertEquals(List.of(), gateway.disk.violations().invariants());
  }
}
