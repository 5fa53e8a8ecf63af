package coffer.node.storage.write;

import coffer.node.peer.placement.Code;
import coffer.node.storage.CiphertextBuffers;
import coffer.node.storage.ShardSums;
import coffer.node.storage.SharedArray;
import coffer.node.storage.erasure.BlockListener;
import coffer.node.storage.erasure.Stripes;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.stream.Stream;
import java.util.zip.CRC32C;

/** The parity and checksums of one blob, stripe by stripe. For one thread at a time. */
final class StripeEncoder {
  private final String blobId;
  private final Code code;
  private final CiphertextBuffers buffers;
  private final List<ShardSums.Sum> sums;
  private int stripe;

  StripeEncoder(String blobId, Code code, CiphertextBuffers buffers) {
    this.blobId = blobId;
    this.code = code;
    this.buffers = buffers;
    sums = Stream.generate(ShardSums.Sum::new).limit(code.width()).toList();
  }

  /**
   * Encodes the next stripe, and releases its chunks.
   *
   * @param bytesSoFar the length of the blob up to the end of these chunks
   * @return a cell of each shard, to be released
   */
  List<SharedArray> encode(List<SharedArray> chunks, long bytesSoFar) {
    var stripes = Stripes.of(blobId, code, bytesSoFar);
    int length = stripes.cellBytes(stripe);
    var paritySums = Stream.generate(CRC32C::new).limit(code.parity()).toList();
    BlockListener summing =
        (parity, from, bytes) -> {
          for (int at = 0; at < parity.length; at++) {
            paritySums.get(at).update(parity[at], from, bytes);
          }
        };
    var data = chunks.stream().map(chunk -> chunk.bytes).toList();
    var all = stripes.encode(stripe++, data, buffers::take, summing);
    var cells = new ArrayList<SharedArray>(code.width());
    for (int shard = 0; shard < code.width(); shard++) {
      var bytes = all[shard];
      boolean isChunk = shard < chunks.size() && chunks.get(shard).bytes == bytes;
      var sum =
          shard < code.data()
              ? OptionalInt.empty()
              : OptionalInt.of((int) paritySums.get(shard - code.data()).getValue());
      cells.add(
          isChunk ? chunks.get(shard).share() : new SharedArray(bytes, length, sum, buffers::give));
      sums.get(shard).add(cells.getLast().sum());
    }
    chunks.forEach(SharedArray::release);
    return cells;
  }

  /** Counts chunks that were sent as the next cells of the first shards, and get no parity. */
  void addUnencoded(List<SharedArray> chunks) {
    for (int shard = 0; shard < chunks.size(); shard++) {
      sums.get(shard).add(chunks.get(shard).sum());
    }
  }

  /** After the last stripe. */
  ShardSums sums(long blobBytes) {
    return new ShardSums(blobBytes, sums.stream().mapToInt(ShardSums.Sum::value).toArray());
  }
}
