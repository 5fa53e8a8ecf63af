package coffer.node.storage.repair;

import static org.junit.jupiter.api.Assertions.assertEquals;

import coffer.node.storage.BlobId;
import coffer.node.storage.BlobStore;
import coffer.node.storage.MemoryCluster;
import coffer.node.storage.Violations;
import coffer.node.storage.file.BlobFiles;
import coffer.node.storage.file.WriteMode;
import coffer.node.storage.rebuild.SampleBlob;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests of the repair of a blob whose only copy has a damaged footer. */
final class OnlyCopyTest {
  private static final int CHUNK = BlobStore.CHUNK_BYTES;
  private static final int LENGTH = CHUNK + 100_000;

  @TempDir Path folder;

  private final MemoryCluster cluster = new MemoryCluster(1, 1);
  private final MemoryCluster.Node node = cluster.node(0);
  private final SampleBlob blob = cluster.repair.store(LENGTH, false);

  /** The bytes of a real file with the blob's chunks. */
  private byte[] file(BlobId id) throws IOException {
    try (var file = BlobFiles.open(folder, new Violations()).create(id, WriteMode.CACHED)) {
      for (var chunk : node.disk.blobs.get(blob.id)) {
        file.append(chunk, chunk.length);
      }
      return Files.readAllBytes(file.complete(Optional.empty()));
    }
  }

  private void repair(byte[] file) {
    node.disk.blobs.remove(blob.id);
    node.disk.footerless.put(
        blob.id, List.of(Arrays.copyOf(file, CHUNK), Arrays.copyOfRange(file, CHUNK, file.length)));
    cluster.repair.settle();
    assertEquals(List.of(), node.disk.violations().messages());
    assertEquals(Set.of(), node.disk.open);
  }

  private void assertStillDamaged() {
    assertEquals(Set.of(), node.disk.blobs.keySet());
    assertEquals(Set.of(blob.id), node.disk.footerless.keySet());
  }

  /** The offsets are those of a chunk's checksum, the length, the id, the version and the end. */
  @ParameterizedTest
  @ValueSource(ints = {5, 15, 20, 35, 39})
  void copyIsRestoredFromItsOwnFile(int offsetInFooter) throws IOException {
    var file = file(BlobId.parse(blob.id));
    file[LENGTH + offsetInFooter] ^= 1;
    repair(file);
    blob.assertHeld(node.disk, blob.copy(0));
    assertEquals(0, cluster.repair.healing(node).progress().lost());
  }

  @Test
  void changedChunkGetsNoNewChecksum() throws IOException {
    var file = file(BlobId.parse(blob.id));
    file[LENGTH + 20] ^= 1;
    file[7] ^= 1;
    repair(file);
    assertStillDamaged();
  }

  @Test
  void fileOfAnotherBlobIsNotAdopted() throws IOException {
    repair(file(BlobId.parse(new SampleBlob(99, 1).id)));
    assertStillDamaged();
  }
}
