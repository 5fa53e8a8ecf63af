package coffer.node.storage.rebuild;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.node.peer.partition.HeldBlob;
import coffer.node.peer.placement.Code;
import coffer.node.peer.placement.PieceId;
import coffer.node.runtime.pace.Throttle;
import coffer.node.storage.BlobStore;
import coffer.node.storage.MemoryCluster;
import coffer.node.storage.MemoryCluster.Node;
import coffer.node.storage.piece.Pieces;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests of building pieces from all kinds of sources, sound, damaged and wrong. */
final class RebuilderTest {
  private static final int CHUNK = BlobStore.CHUNK_BYTES;

  private final MemoryCluster cluster = new MemoryCluster(1, 3);
  private final Node self = cluster.nodes.get(0);
  private final Node other = cluster.nodes.get(1);
  private final Node third = cluster.nodes.get(2);
  private final Pieces pieces = new Pieces(self.disk, self.calls, self);
  private final List<PieceId> doubted = new ArrayList<>();
  private final Rebuilder rebuilder =
      new Rebuilder(
          self.disk, pieces, Throttle.NONE, Runnable::run, source -> doubted.add(source.piece()));

  /** Two full stripes of two shards, and a short one. */
  private SampleBlob blob = new SampleBlob(1, 4 * CHUNK + 200_000);

  private void put(Node node, String code, int... numbers) {
    IntStream.of(numbers).forEach(number -> blob.put(node.disk, blob.shard(code, number)));
  }

  private List<Source> sources() {
    return cluster.nodes.stream()
        .flatMap(
            node ->
                node.disk.pieces(List.of(blob.id)).toCompletableFuture().join().stream()
                    .sorted(Comparator.comparing(HeldBlob::blobId))
                    .map(held -> new Source(node.member, held)))
        .toList();
  }

  private List<Rebuilder.Outcome> build(PieceId... wanted) throws InterruptedException {
    var outcomes = new ArrayList<Rebuilder.Outcome>();
    rebuilder.build(
        List.of(new Rebuilder.Job(List.of(wanted), blob.length, sources(), Set.of())),
        (_, outcome) -> outcomes.add(outcome));
    assertEquals(wanted.length, outcomes.size());
    assertEquals(Set.of(), self.disk.open);
    return outcomes;
  }

  private void assertBuilds(PieceId... wanted) throws InterruptedException {
    build(wanted)
        .forEach(outcome -> assertInstanceOf(Rebuilder.Built.class, outcome, outcome::toString));
    Stream.of(wanted).forEach(piece -> blob.assertHeld(self.disk, piece));
  }

  private void assertRefused(PieceId wanted) throws InterruptedException {
    var failed = assertInstanceOf(Rebuilder.Failed.class, build(wanted).getFirst());
    assertInstanceOf(WrongRebuildException.class, failed.cause());
    assertFalse(self.disk.blobs.containsKey(wanted.text()));
  }

  private long reads() {
    return cluster.network.paths.stream().filter(path -> path.startsWith("read")).count();
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 70_000, CHUNK + 1, 2 * CHUNK - 1, 2 * CHUNK, 3 * CHUNK + 5})
  void everyFormGivesEveryOther(int length) throws InterruptedException {
    blob = new SampleBlob(2, length);
    assertEveryFormGivesEveryOther();
  }

  @ParameterizedTest
  @ValueSource(ints = {131_073, CHUNK + 1, (2 << 20) - 1})
  void everyFormOfASmallBlobGivesEveryOther(int length) throws InterruptedException {
    blob = new SampleBlob("05", 2, length);
    assertEveryFormGivesEveryOther();
  }

  private void assertEveryFormGivesEveryOther() throws InterruptedException {
    blob.put(other.disk, blob.copy(0));
    assertBuilds(blob.shard("2+3", 1), blob.shard("2+3", 4));

    other.disk.blobs.clear();
    assertBuilds(blob.shard("3+2", 0), blob.shard("3+2", 3), blob.shard("3+2", 4));

    self.disk
        .blobs
        .keySet()
        .removeAll(Set.of(blob.shard("2+3", 1).text(), blob.shard("2+3", 4).text()));
    assertBuilds(blob.shard("3+2", 1), blob.shard("3+2", 2));
    self.disk.blobs.remove(blob.shard("3+2", 0).text());
    assertBuilds(blob.copy(0), blob.copy(1));
  }

  @Test
  void sourcesOfAnotherBlobAreRefused() {
    blob.put(other.disk, blob.copy(0));
    assertThrows(IllegalArgumentException.class, () -> build(new SampleBlob(2, 1).copy(0)));
  }

  @Test
  void shardThatExistsIsCopiedEvenIfItsBlobIsLost() throws InterruptedException {
    put(other, "2+2", 3);
    assertBuilds(blob.shard("2+2", 3));
    assertEquals(3, reads());
  }

  @Test
  void severalShardsAreDecodedInOnePass() throws InterruptedException {
    put(other, "2+3", 1, 2, 4);
    assertBuilds(blob.shard("2+3", 0), blob.shard("2+3", 3));
    assertEquals(3 * 2, reads());
  }

  @Test
  void shardsThatAreAllDamagedInDifferentStripesMendEachOther() throws InterruptedException {
    put(self, "2+1", 0);
    put(other, "2+1", 1, 2);
    self.disk.damagedChunks.put(blob.shard("2+1", 0).text(), 0);
    other.disk.damagedChunks.put(blob.shard("2+1", 1).text(), 1);
    other.disk.damagedChunks.put(blob.shard("2+1", 2).text(), 2);

    assertFalse(rebuilder.isBeyondRepair(blob.shard("2+1", 0), 0, sources()));
    assertBuilds(blob.shard("2+1", 0));
  }

  @Test
  void damagedChunkOfACopyIsDecodedAndItsHolderTold() throws InterruptedException {
    blob.put(other.disk, blob.copy(0));
    other.disk.damagedChunks.put(blob.id, 3);
    put(third, "2+2", 2, 3);

    assertBuilds(blob.copy(0));
    assertEquals(List.of(blob.copy(0)), doubted);
  }

  @Test
  void nodeThatDoesNotAnswerIsPassedOver() throws InterruptedException {
    put(other, "2+2", 0, 1);
    put(third, "2+2", 2, 3);
    other.down = true;

    assertBuilds(blob.shard("2+2", 0));
  }

  @Test
  void stripeWithTooFewSoundCellsIsBeyondRepair() throws InterruptedException {
    put(self, "2+1", 0);
    put(other, "2+1", 1, 2);
    self.disk.damagedChunks.put(blob.shard("2+1", 0).text(), 1);
    other.disk.damagedChunks.put(blob.shard("2+1", 1).text(), 1);

    assertTrue(
        assertInstanceOf(Rebuilder.Failed.class, build(blob.shard("2+1", 0)).getFirst())
            .beyondRepair());
    assertTrue(rebuilder.isBeyondRepair(blob.shard("2+1", 0), 1, sources()));
    blob.assertHeld(self.disk, blob.shard("2+1", 0));

    other.down = true;
    assertFalse(rebuilder.isBeyondRepair(blob.shard("2+1", 0), 1, sources()));
  }

  @Test
  void furtherAttemptsReadOnlyTheLostStripeUntilItIsBack() throws InterruptedException {
    put(other, "2+1", 1, 2);
    other.disk.damagedChunks.put(blob.shard("2+1", 1).text(), 2);
    var wanted = blob.shard("2+1", 0);
    build(wanted);

    for (int attempt = 0; attempt < 2; attempt++) {
      long before = reads();
      assertTrue(assertInstanceOf(Rebuilder.Failed.class, build(wanted).getFirst()).beyondRepair());
      assertEquals(2, reads() - before);
    }

    other.disk.damagedChunks.clear();
    assertBuilds(wanted);
  }

  @Test
  void wrongResultOfADecodingIsStoredInNoForm() throws InterruptedException {
    put(other, "2+2", 1, 2);
    SampleBlob.falsify(other.disk, blob.shard("2+2", 2));

    assertRefused(blob.shard("2+2", 0));
    assertRefused(blob.shard("2+2", 2));
    assertRefused(blob.shard("3+2", 4));
    assertRefused(blob.copy(0));
  }

  @Test
  void shardsFromAWrongCopyAreRefusedUntilTheyCanBeDecoded() throws InterruptedException {
    blob.put(self.disk, blob.copy(0));
    SampleBlob.falsify(self.disk, blob.copy(0));
    put(other, "2+2", 1);
    assertRefused(blob.shard("2+2", 3));

    put(other, "2+2", 2);
    assertBuilds(blob.shard("2+2", 3));
  }

  @Test
  void shardWithOtherSumsThanMostIsNoSource() throws InterruptedException {
    put(other, "2+2", 1, 2);
    var right = blob.chunks.getFirst().clone();
    blob.chunks.getFirst()[0] ^= 1;
    put(self, "2+2", 0);
    blob.chunks.set(0, right);

    assertBuilds(blob.shard("2+2", 0));
  }

  @Test
  void copyOfAnotherLengthIsNotCut() throws InterruptedException {
    other.disk.blobs.put(
        blob.id,
        List.of(new byte[CHUNK], new byte[CHUNK], new byte[CHUNK], new byte[CHUNK], new byte[9]));

    assertInstanceOf(Rebuilder.Failed.class, build(blob.shard("2+2", 0)).getFirst());
  }

  @Test
  void anyWrongByteOfParityFailsItsProof() {
    blob = new SampleBlob(3, 100_000);
    for (var code : List.of(new Code(2, 4), new Code(2, 3), new Code(4, 2), new Code(12, 4))) {
      var cells = blob.shards(code).stream().map(List::getFirst).toArray(byte[][]::new);
      int length = cells[0].length;
      ParityProof.require(code, cells, length);
      for (int parity = code.data(); parity < code.width(); parity++) {
        cells[parity][length - 1] ^= 1;
        assertThrows(WrongRebuildException.class, () -> ParityProof.require(code, cells, length));
        cells[parity][length - 1] ^= 1;
      }
    }
  }

  @Test
  void stepLargerThanTheMemoryRunsAlone() throws InterruptedException {
    var memory = new Window.Memory(1 << 20);
    var first = new CompletableFuture<Boolean>();
    var _ = new Window(memory).start(2 << 20, () -> first);
    var started = new CountDownLatch(1);
    var second =
        new FutureTask<>(
            () ->
                new Window(memory)
                    .start(
                        4096, () -> CompletableFuture.runAsync(started::countDown, Runnable::run)));
    Thread.ofVirtual().start(second);

    assertFalse(started.await(50, TimeUnit.MILLISECONDS));
    first.complete(true);
    assertTrue(started.await(1, TimeUnit.MINUTES));
  }
}
