package coffer.node.storage.disk;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.node.peer.partition.Digest;
import coffer.node.peer.partition.HeldBlob;
import coffer.node.peer.placement.Code;
import coffer.node.peer.placement.Partitions;
import coffer.node.peer.placement.PieceId;
import coffer.node.storage.BlobId;
import coffer.node.storage.ChunkStoreException;
import coffer.node.storage.ShardSums;
import coffer.node.storage.file.BlobFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Clock;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

class PiecesOnDiskTest {
  private static final Code CODE = new Code(2, 1);
  private static final byte[] CELL = {1, 2, 3, 4, 5};

  @TempDir Path folder;
  private ChunkStore store;

  @BeforeEach
  void open() {
    store = ChunkStore.open(folder, Clock.systemUTC());
  }

  @AfterEach
  void close() {
    store.close();
  }

  @ParameterizedTest
  @EnumSource(BlobId.Lane.class)
  void copiesOfOneBlobAreSeparateAndAdjacent(BlobId.Lane lane) {
    var blob = create(lane);
    var copies = List.of(blob, blob.copy(1), blob.copy(4));
    copies.reversed().forEach(copy -> write(copy, Optional.empty()));
    close();
    open();

    var texts = copies.stream().map(BlobId::hex).toList();
    assertEquals(
        texts, ids(store.catalogue().page(Partitions.of(blob.hex()), Optional.empty(), 9)));
    assertEquals(Set.copyOf(texts), Set.copyOf(ids(store.catalogue().pieces(List.of(blob)))));
    store.delete(List.of(blob));
    assertEquals(2, store.catalogue().pieces(List.of(blob)).size());
    assertArrayEquals(CELL, store.readVerified(blob.copy(4), 0));
    store.delete(store.catalogue().withPieces(List.of(blob)));
    assertEquals(0, store.catalogue().totals().blobs());
  }

  @Test
  void shardKeepsTheSumsOfAll() throws IOException {
    var shard = shard(create(BlobId.Lane.LARGE), 1);
    write(shard, Optional.of(sums(1)));

    assertEquals(sums(1), store.files().sums(shard));
    assertArrayEquals(CELL, store.read(shard, 0));
    assertArrayEquals(CELL, store.readVerified(shard, 0));
    assertEquals(
        List.of(new HeldBlob(shard.hex(), 1, CELL.length)),
        store.catalogue().pieces(List.of(shard.blob())));
    assertEquals(
        Digest.of(shard.blob().hex()).as(shard.piece()),
        store.catalogue().digests().get(Partitions.of(shard.hex())));
  }

  @Test
  void shardsOfSmallBlobsShareTheJournalAndThenATable() {
    var blob = create(BlobId.Lane.FILE).small();
    var packedCopy = create(BlobId.Lane.PACKED);
    write(packedCopy, Optional.empty());
    IntStream.range(0, 3).forEach(number -> write(shard(blob, number), Optional.of(sums(number))));
    store.delete(List.of(shard(blob, 1)));
    var kept = List.of(shard(blob, 0), shard(blob, 2));
    assertPacked(kept);
    close();
    open();
    assertPacked(kept);
    StoreFolders.await(() -> store.packed().journaled.all().isEmpty());
    assertPacked(kept);
    assertEquals(
        List.of(kept.getLast().hex()),
        ids(store.catalogue().inDiskOrder(Optional.of(kept.getFirst().hex()), 9)));

    store.delete(store.catalogue().withPieces(List.of(blob)));
    assertEquals(Set.of(packedCopy), StoreFolders.blobs(store).keySet());
    assertEquals(CELL.length, store.catalogue().totals().storedBytes());
  }

  private void assertPacked(List<BlobId> shards) {
    assertEquals(
        shards.stream().map(shard -> new HeldBlob(shard.hex(), 1, CELL.length)).toList(),
        store.catalogue().pieces(List.of(shards.getFirst().blob())));
    for (var shard : shards) {
      assertTrue(Files.notExists(file(shard)));
      assertArrayEquals(CELL, store.read(shard, 0));
      assertArrayEquals(CELL, store.readVerified(shard, 0));
      assertEquals(sums(shard.piece().number()), store.reads().sums(shard));
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void shardWithoutItsSumIsRefused(boolean small) {
    var blob = create(BlobId.Lane.FILE);
    var shard = shard(small ? blob.small() : blob, 1);
    var refusal = assertThrows(ChunkStoreException.class, () -> write(shard, Optional.of(sums(2))));
    assertEquals(ChunkStoreException.Kind.DAMAGED, refusal.kind());
    assertThrows(IllegalArgumentException.class, () -> write(shard, Optional.empty()));
    assertEquals(0, store.held(shard));
  }

  @Test
  void shardWhoseRenamingWasLostGetsItsNameAtTheStart() throws IOException {
    var shard = shard(create(BlobId.Lane.FILE), 0);
    write(shard, Optional.of(sums(0)));
    close();
    Files.move(file(shard), folder.resolve("blobs/new/left"));
    open();
    assertEquals(sums(0), store.files().sums(shard));
  }

  @Test
  void vanishedPieceIsNotListed() throws IOException {
    var shard = shard(create(BlobId.Lane.FILE), 0);
    write(shard, Optional.of(sums(0)));
    assertEquals(1, store.catalogue().pieces(List.of(shard.blob())).size());
    Files.delete(file(shard));
    assertEquals(List.of(), store.catalogue().pieces(List.of(shard.blob())));
  }

  @Test
  void digestsOfPiecesDifferByKindAndAddUp() {
    var one = create(BlobId.Lane.FILE);
    var other = create(BlobId.Lane.FILE);
    var both = Digest.of(one.hex()).plus(Digest.of(other.hex()));
    var kinds =
        List.<Function<BlobId, BlobId>>of(
            blob -> blob, blob -> blob.copy(1), blob -> shard(blob, 0), blob -> shard(blob, 1));
    var seen = new HashSet<Digest>();
    for (var kind : kinds) {
      var sum = Digest.of(kind.apply(one).hex()).plus(Digest.of(kind.apply(other).hex()));
      assertEquals(sum, both.as(kind.apply(one).piece()));
      assertTrue(seen.add(sum));
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "01:020100",
        "04:020100",
        "03:020103",
        "03:010000",
        "03:010005",
        "03:0d0100",
        "13:",
        "06:",
        "03:02"
      })
  void idsOfImpossiblePiecesAreRefused(String parts) {
    assertThrows(
        IllegalArgumentException.class, () -> BlobId.parse(parts.replace(":", "ab".repeat(15))));
  }

  private Path file(BlobId piece) {
    return folder.resolve("blobs/%02x/%s.blob".formatted(BlobFiles.folderOf(piece), piece));
  }

  private static BlobId create(BlobId.Lane lane) {
    return BlobId.create(lane, Clock.systemUTC(), new SecureRandom());
  }

  private static BlobId shard(BlobId blob, int number) {
    return BlobId.parse(new PieceId.Shard(blob.hex(), CODE, number).text());
  }

  /** Sums in which only this shard is {@link #CELL}. */
  private static ShardSums sums(int number) {
    var sum = new ShardSums.Sum();
    sum.add(CELL, CELL.length);
    var sums = new int[CODE.width()];
    sums[number] = sum.value();
    return new ShardSums(CELL.length, sums);
  }

  private void write(BlobId piece, Optional<ShardSums> sums) {
    var open = store.begin(piece, OptionalLong.of(CELL.length), false);
    open.append(CELL, CELL.length);
    sums.ifPresent(open::describe);
    open.finish();
  }

  private static List<String> ids(List<HeldBlob> held) {
    return held.stream().map(HeldBlob::blobId).toList();
  }
}
