package coffer.node.storage;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class CheckedWriterTest {
  private final MemoryCluster.Node alone = new MemoryCluster(1, 1).node(0);

  private BlobWriter upload(long announced, int appended) {
    var writer = alone.blobs.begin(MemoryCluster.REGION, OptionalLong.of(announced));
    writer.append(new byte[appended], appended);
    return writer;
  }

  @ParameterizedTest
  @CsvSource({"100, 99", "100, 101", "2000000, " + BlobStore.CHUNK_BYTES})
  void uploadOfAnotherLengthFailsAndLeavesNothing(long announced, int appended) {
    assertTrue(
        upload(announced, appended).finish().toCompletableFuture().isCompletedExceptionally());
    assertEquals(List.of(Invariant.WRITE_IS_WHOLE), alone.disk.violations().invariants());
    assertEquals(Set.of(), alone.disk.blobs.keySet());
    assertEquals(Set.of(), alone.disk.open);
  }

  @Test
  void acknowledgedUploadIsNotAbandoned() {
    var writer = upload(100, 100);
    writer.finish().toCompletableFuture().join();
    assertEquals(List.of(), alone.disk.violations().invariants());
    writer.abandon();
    assertEquals(List.of(Invariant.ACKNOWLEDGED_BLOB_STAYS), alone.disk.violations().invariants());
    assertEquals(Set.of(writer.blobId()), alone.disk.blobs.keySet());
  }

  @Test
  void shortReplacementLeavesTheDamagedPiece() {
    var damaged = upload(100, 100);
    damaged.finish().toCompletableFuture().join();
    var id = damaged.blobId();
    var length = OptionalLong.of(100);
    var writer =
        CheckedWriter.ofReplacement(
            alone.disk.replace(id, length), length, alone.disk.violations());
    assertTrue(writer.append(new byte[99], 99).toCompletableFuture().isCompletedExceptionally());
    assertTrue(writer.finish().toCompletableFuture().isCompletedExceptionally());
    assertEquals(List.of(Invariant.REPLACEMENT_IS_WHOLE), alone.disk.violations().invariants());
    assertEquals(100, alone.disk.readVerified(id, 0).toCompletableFuture().join().length);
  }
}
