package coffer.node.storage.erasure;

import coffer.kms.envelope.Segments;
import coffer.node.peer.placement.Code;
import coffer.node.peer.placement.PieceId;
import coffer.node.storage.BlobStore;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The places of a blob's bytes in its data shards. A stripe is k cells, one of each shard. In a
 * full stripe the cells are the blob's chunks. The rest of the blob is cut into k equal cells of
 * whole segments, padded with zeros, so that a short last stripe wastes little. Must never change.
 *
 * @param blobBytes the stored length of the blob
 * @param small whether cells may end within a segment, so that the padding is less than k bytes
 */
public record Stripes(Code code, long blobBytes, boolean small) {
  private static final int CHUNK = BlobStore.CHUNK_BYTES;

  /**
   * A run of a chunk's bytes within one cell.
   *
   * @param shard the number of a data shard
   * @param stripe the number of the cell in that shard
   */
  public record Span(int shard, int stripe, int inCell, int inChunk, int length) {}

  public Stripes {
    if (blobBytes <= 0) {
      throw new IllegalArgumentException("a blob has at least one byte");
    }
  }

  /** Those of a blob that is not {@linkplain PieceId#isSmall small}. */
  public Stripes(Code code, long blobBytes) {
    this(code, blobBytes, false);
  }

  public static Stripes of(String blobId, Code code, long blobBytes) {
    return new Stripes(code, blobBytes, PieceId.isSmall(blobId));
  }

  /** Number of stripes, and of cells in each shard. */
  public int count() {
    return Math.toIntExact(Math.ceilDiv(blobBytes, (long) code.data() * CHUNK));
  }

  /** Number of the blob's chunks. */
  public int chunks() {
    return Math.toIntExact(Math.ceilDiv(blobBytes, CHUNK));
  }

  public int chunkBytes(int chunk) {
    return (int) Math.min(CHUNK, blobBytes - (long) Objects.checkIndex(chunk, chunks()) * CHUNK);
  }

  public int stripeOf(int chunk) {
    return chunk / code.data();
  }

  /** The length of each cell of a stripe. */
  public int cellBytes(int stripe) {
    long full = (long) code.data() * CHUNK;
    long bytes = Math.min(full, blobBytes - Objects.checkIndex(stripe, count()) * full);
    long unit = small ? 1 : Segments.STORED_BYTES;
    return (int) Math.min(bytes, Math.ceilDiv(bytes, code.data() * unit) * unit);
  }

  /** The number of zeros that fill up a shard's cell in a stripe. Parity has none. */
  public int paddingBytes(int stripe, int shard) {
    int cell = cellBytes(stripe);
    long start = (long) stripe * code.data() * CHUNK + (long) shard * cell;
    return shard < code.data() ? Math.clamp(start + cell - blobBytes, 0, cell) : 0;
  }

  /** The length of each shard. */
  public long shardBytes() {
    return (count() - 1L) * CHUNK + cellBytes(count() - 1);
  }

  /** Where a chunk's bytes are, in their order; one span unless it is in a short stripe. */
  public List<Span> spans(int chunk) {
    int stripe = stripeOf(chunk);
    int cell = cellBytes(stripe);
    int start = chunk % code.data() * CHUNK;
    int length = chunkBytes(chunk);
    var spans = new ArrayList<Span>();
    for (int done = 0; done < length; done += spans.getLast().length()) {
      int inCell = (start + done) % cell;
      spans.add(
          new Span(
              (start + done) / cell, stripe, inCell, done, Math.min(length - done, cell - inCell)));
    }
    return spans;
  }

  /**
   * The k data cells of a stripe, each at least {@link #cellBytes} long. A chunk that is a whole
   * cell is returned itself; other cells are new arrays.
   *
   * @param chunks those of the stripe; their arrays may be longer than they are
   */
  public byte[][] cells(int stripe, List<byte[]> chunks) {
    int first = stripe * code.data();
    if (chunks.size() != Math.min(code.data(), chunks() - first)) {
      throw new IllegalArgumentException("not the chunks of stripe " + stripe);
    }
    int cell = cellBytes(stripe);
    var cells = new byte[code.data()][];
    Arrays.setAll(
        cells,
        at ->
            cell == CHUNK && at < chunks.size() && chunkBytes(first + at) == CHUNK
                ? chunks.get(at)
                : new byte[cell]);
    for (int at = 0; at < chunks.size(); at++) {
      for (var span : spans(first + at)) {
        if (cells[span.shard()] != chunks.get(at)) {
          System.arraycopy(
              chunks.get(at), span.inChunk(), cells[span.shard()], span.inCell(), span.length());
        }
      }
    }
    return cells;
  }

  /**
   * The cells of all shards in a stripe: those of {@link #cells}, and their parity.
   *
   * @param arrays gives an array of the length for each cell of parity
   */
  public byte[][] encode(int stripe, List<byte[]> chunks, IntFunction<byte[]> arrays) {
    return encode(stripe, chunks, arrays, BlockListener.NONE);
  }

  /** The same, with a listener for the cells of parity. */
  public byte[][] encode(
      int stripe, List<byte[]> chunks, IntFunction<byte[]> arrays, BlockListener listener) {
    int length = cellBytes(stripe);
    var data = cells(stripe, chunks);
    var parity = new byte[code.parity()][];
    Arrays.setAll(parity, _ -> arrays.apply(length));
    ReedSolomon.encoding(code).compute(data, parity, length, listener);
    return Stream.concat(Stream.of(data), Stream.of(parity)).toArray(byte[][]::new);
  }

  /**
   * Puts a chunk together, in another array unless it is a whole cell.
   *
   * @param cells of the chunk's stripe, by the number of their shard
   * @param wanted the spans to fill; the cells of the others need not be there
   * @param arrays gives that array, by its length
   */
  public byte[] chunk(
      int chunk, byte[][] cells, Predicate<Span> wanted, IntFunction<byte[]> arrays) {
    var spans = spans(chunk);
    if (spans.size() == 1 && spans.getFirst().length() == cellBytes(stripeOf(chunk))) {
      return cells[spans.getFirst().shard()];
    }
    var bytes = arrays.apply(chunkBytes(chunk));
    for (var span : spans) {
      if (wanted.test(span)) {
        System.arraycopy(cells[span.shard()], span.inCell(), bytes, span.inChunk(), span.length());
      }
    }
    return bytes;
  }
}
