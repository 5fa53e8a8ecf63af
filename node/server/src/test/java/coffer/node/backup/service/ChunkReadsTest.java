package coffer.node.backup.service;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import coffer.node.backup.service.NodeCall.Chunk;
import coffer.node.peer.Member;
import coffer.node.peer.placement.ClusterMap;
import coffer.node.peer.placement.ClusterView;
import coffer.node.peer.placement.Code;
import coffer.node.peer.placement.Layout;
import coffer.node.peer.placement.PieceId;
import coffer.node.peer.placement.Scope;
import coffer.node.storage.BlobStore;
import coffer.node.storage.MemoryLocalBlobs;
import coffer.node.storage.ShardSums;
import coffer.node.storage.erasure.ReedSolomon;
import coffer.node.storage.erasure.Stripes;
import coffer.node.storage.piece.ChunkCalls;
import coffer.node.storage.piece.Pieces;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Clock;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** What a backup gets from a standalone node with the code 2+2 and three copies. */
final class ChunkReadsTest implements ClusterView {
  private static final Scope REGION = new Scope.Region();
  private static final Code CODE = new Code(2, 2);
  private static final String CODED = "03" + "7".repeat(30);
  private static final String UNCODED = "04" + "7".repeat(30);
  private static final long LONG = 2L * BlobStore.CHUNK_BYTES + 70_000;

  private final MemoryLocalBlobs disk = new MemoryLocalBlobs(Clock.systemUTC());
  private final ClusterMap map =
      new ClusterMap(all(), Set.of(), Map.of(REGION, Layout.alone(1, "a", 3, Optional.of(CODE))));
  private final BackupSources search =
      new BackupSources(new Pieces(disk, ChunkCalls.none(), this), this);
  private final ChunkReads reads = new ChunkReads(search);

  @Override
  public ClusterMap map() {
    return map;
  }

  @Override
  public Member self() {
    return new Member("a", "z", "", 0, "", Member.State.ACTIVE, "");
  }

  @Override
  public List<Member> all() {
    return List.of(self());
  }

  private static List<byte[]> content(long bytes) {
    var stripes = new Stripes(CODE, bytes);
    var chunks =
        IntStream.range(0, stripes.chunks())
            .mapToObj(at -> new byte[stripes.chunkBytes(at)])
            .toList();
    chunks.forEach(new Random(bytes)::nextBytes);
    return chunks;
  }

  private static String shard(int number) {
    return new PieceId.Shard(CODED, CODE, number).text();
  }

  private void storeShards(long bytes) {
    var stripes = new Stripes(CODE, bytes);
    var chunks = content(bytes);
    var sums = IntStream.range(0, 4).mapToObj(_ -> new ShardSums.Sum()).toList();
    for (int stripe = 0; stripe < stripes.count(); stripe++) {
      int length = stripes.cellBytes(stripe);
      var data =
          stripes.cells(
              stripe, chunks.subList(2 * stripe, Math.min(chunks.size(), 2 * stripe + 2)));
      var parity = new byte[2][length];
      ReedSolomon.encoding(CODE).compute(data, parity, length);
      for (int number = 0; number < 4; number++) {
        var cell = Arrays.copyOf(number < 2 ? data[number] : parity[number - 2], length);
        sums.get(number).add(cell, length);
        disk.blobs.computeIfAbsent(shard(number), _ -> new ArrayList<>()).add(cell);
      }
    }
    var all = new ShardSums(bytes, sums.stream().mapToInt(ShardSums.Sum::value).toArray());
    IntStream.range(0, 4).forEach(number -> disk.sums.put(shard(number), all));
  }

  /** Asks for each chunk in a call of its own; gives the numbers of those that came, all right. */
  private List<Integer> backUp(String blob, long bytes) throws IOException {
    var chunks = content(bytes);
    var came = new ArrayList<Integer>();
    for (int number = 0; number < chunks.size(); number++) {
      var answer = ByteBuffer.wrap(reads.read(REGION, List.of(new Chunk(blob, number, bytes))));
      if (answer.getInt() >= 0) {
        assertEquals(ByteBuffer.wrap(chunks.get(number)), answer);
        came.add(number);
      }
    }
    return came;
  }

  @Test
  void anyTwoSoundShardsGiveTheChunks() throws IOException {
    storeShards(LONG);
    assertEquals(List.of(0, 1, 2), backUp(CODED, LONG));
    disk.blobs.remove(shard(0));
    disk.damaged.add(shard(1));
    assertEquals(List.of(0, 1, 2), backUp(CODED, LONG));
    disk.damaged.add(shard(3));
    assertEquals(List.of(), backUp(CODED, LONG));
  }

  @Test
  void aBlobThatIsDecodedWronglyIsNeverComplete() throws IOException {
    storeShards(70_000);
    disk.blobs.remove(shard(0));
    assertEquals(List.of(0), backUp(CODED, 70_000));
    disk.blobs.remove(shard(3));
    Objects.requireNonNull(disk.blobs.get(shard(2))).getFirst()[9] ^= 1;
    assertEquals(List.of(), backUp(CODED, 70_000));
  }

  @Test
  void aReadingThatDidNotBeginWithTheFirstChunkIsRefused() throws IOException {
    storeShards(LONG);
    assertEquals(
        -1, ByteBuffer.wrap(reads.read(REGION, List.of(new Chunk(CODED, 2, LONG)))).getInt());
  }

  @Test
  void anyCopyWillDoAlsoBeforeAConversion() throws IOException {
    disk.blobs.put(new PieceId.Copy(UNCODED, 2).text(), content(500));
    disk.blobs.put(new PieceId.Copy(CODED, 1).text(), content(LONG));
    assertEquals(List.of(0), backUp(UNCODED, 500));
    assertEquals(List.of(0, 1, 2), backUp(CODED, LONG));
  }

  @Test
  void aBlobIsFoundOnlyWithAllItsPieces() throws IOException {
    storeShards(70_000);
    disk.blobs.put(UNCODED, content(500));
    assertArrayEquals(new byte[] {1, 0}, search.find(REGION, List.of(CODED, UNCODED)));
    disk.blobs.remove(shard(3));
    map.slots(REGION, UNCODED).forEach(slot -> disk.blobs.put(slot.piece().text(), content(500)));
    assertArrayEquals(new byte[] {0, 1}, search.find(REGION, List.of(CODED, UNCODED)));
  }
}
