package coffer.node.storage.rebuild;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import coffer.node.peer.placement.Code;
import coffer.node.peer.placement.PieceId;
import coffer.node.storage.BlobStore;
import coffer.node.storage.MemoryLocalBlobs;
import coffer.node.storage.ShardSums;
import coffer.node.storage.erasure.ReedSolomon;
import coffer.node.storage.erasure.Stripes;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;

/** A codable blob of random bytes, which can give any of its pieces. */
public final class SampleBlob {
  public final String id;
  public final int length;
  final List<byte[]> chunks = new ArrayList<>();

  public SampleBlob(int seed, int length) {
    this("03", seed, length);
  }

  SampleBlob(String kind, int seed, int length) {
    this.length = length;
    var random = new Random(seed);
    id = kind + "%014x%016x".formatted(seed, random.nextLong());
    for (int from = 0; from < length; from += BlobStore.CHUNK_BYTES) {
      chunks.add(new byte[Math.min(BlobStore.CHUNK_BYTES, length - from)]);
      random.nextBytes(chunks.getLast());
    }
  }

  public PieceId copy(int number) {
    return new PieceId.Copy(id, number);
  }

  public PieceId shard(String code, int number) {
    return new PieceId.Shard(id, Code.parse(code), number);
  }

  /** By shard, its cells. */
  List<List<byte[]>> shards(Code code) {
    var stripes = Stripes.of(id, code, length);
    var shards = Stream.<List<byte[]>>generate(ArrayList::new).limit(code.width()).toList();
    for (int stripe = 0; stripe < stripes.count(); stripe++) {
      int first = stripe * code.data();
      var data =
          stripes.cells(
              stripe, chunks.subList(first, Math.min(chunks.size(), first + code.data())));
      var parity = new byte[code.parity()][stripes.cellBytes(stripe)];
      ReedSolomon.encoding(code).compute(data, parity, stripes.cellBytes(stripe));
      for (int shard = 0; shard < code.width(); shard++) {
        shards.get(shard).add(shard < code.data() ? data[shard] : parity[shard - code.data()]);
      }
    }
    return shards;
  }

  private ShardSums sums(List<List<byte[]>> shards) {
    var sums = new int[shards.size()];
    for (int shard = 0; shard < sums.length; shard++) {
      var sum = new ShardSums.Sum();
      shards.get(shard).forEach(cell -> sum.add(cell, cell.length));
      sums[shard] = sum.value();
    }
    return new ShardSums(length, sums);
  }

  /** Puts a piece on a disk, in arrays of its own. */
  public void put(MemoryLocalBlobs disk, PieceId piece) {
    var content = chunks;
    if (piece instanceof PieceId.Shard shard) {
      var shards = shards(shard.code());
      content = shards.get(shard.number());
      disk.sums.put(piece.text(), sums(shards));
    }
    disk.blobs.put(piece.text(), content.stream().map(byte[]::clone).toList());
  }

  public void assertHeld(MemoryLocalBlobs disk, PieceId piece) {
    var right = new MemoryLocalBlobs(Clock.systemUTC());
    put(right, piece);
    assertArrayEquals(content(right, piece), content(disk, piece), piece.text());
    assertEquals(right.sums.get(piece.text()), disk.sums.get(piece.text()));
  }

  private static byte[][] content(MemoryLocalBlobs disk, PieceId piece) {
    return disk.blobs.getOrDefault(piece.text(), List.of()).toArray(byte[][]::new);
  }

  /** Changes a byte in a way that the disk's own checksums do not show. */
  public static void falsify(MemoryLocalBlobs disk, PieceId piece) {
    content(disk, piece)[0][7] ^= 1;
  }
}
