package coffer.node.storage.rebuild;

import coffer.node.peer.placement.Code;
import coffer.node.peer.placement.PieceId;
import coffer.node.storage.BlobStore;
import coffer.node.storage.ShardSums;
import coffer.node.storage.piece.Pieces;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.stream.IntStream;

/**
 * The chunks of a blob for a reader without a key: each from any copy that has it with its
 * checksum, or else from k shards of any code. Nothing blocks. Ask for them in order, since only
 * the last stripe that was decoded is kept.
 */
public final class BlobChunks {
  private static final int CHUNK = BlobStore.CHUNK_BYTES;

  private final SourceReads reads;
  private final List<Source> copies;
  private final List<ShardCells> codes;
  private final long storedBytes;
  private final int count;
  private final Map<ShardCells, Stripe> latest = new ConcurrentHashMap<>();

  private record Stripe(int number, CompletableFuture<byte[][]> cells) {}

  private BlobChunks(SourceReads reads, List<Source> copies, List<ShardCells> codes, long known) {
    this.reads = reads;
    storedBytes = known > 0 || codes.isEmpty() ? known : codes.getFirst().sums().blobBytes();
    count =
        storedBytes > 0 || copies.isEmpty()
            ? Math.toIntExact(Math.ceilDiv(storedBytes, CHUNK))
            : copies.getFirst().chunks();
    this.copies = copies.stream().filter(copy -> copy.chunks() == count).toList();
    this.codes = codes.stream().filter(code -> code.sums().blobBytes() == storedBytes).toList();
  }

  /**
   * Reads the sums of the shards. Of each code, the most shards that agree on them are used.
   *
   * @param sources the best first
   * @param storedBytes the blob's length; 0 if it is unknown
   * @param decoders for the arithmetic
   */
  public static CompletionStage<BlobChunks> open(
      Pieces pieces, List<Source> sources, long storedBytes, Executor decoders) {
    return open(new SourceReads(pieces, damaged -> {}), sources, storedBytes, decoders);
  }

  static CompletableFuture<BlobChunks> open(
      SourceReads reads, List<Source> sources, long storedBytes, Executor decoders) {
    var copies = sources.stream().filter(one -> one.piece() instanceof PieceId.Copy).toList();
    var sums = new LinkedHashMap<Source, CompletableFuture<Optional<ShardSums>>>();
    sources.stream()
        .filter(one -> one.piece() instanceof PieceId.Shard)
        .forEach(shard -> sums.put(shard, reads.sums(shard)));
    return CompletableFuture.allOf(sums.values().toArray(CompletableFuture<?>[]::new))
        .thenApply(
            all -> new BlobChunks(reads, copies, agreeing(reads, sums, decoders), storedBytes));
  }

  private static List<ShardCells> agreeing(
      SourceReads reads,
      Map<Source, CompletableFuture<Optional<ShardSums>>> read,
      Executor decoders) {
    record Coding(Code code, ShardSums sums) {}
    var groups = new LinkedHashMap<Coding, List<Source>>();
    read.forEach(
        (source, sums) -> {
          var code = ((PieceId.Shard) source.piece()).code();
          sums.join()
              .filter(its -> its.sums().length == code.width())
              .ifPresent(
                  its ->
                      groups
                          .computeIfAbsent(new Coding(code, its), _ -> new ArrayList<>())
                          .add(source));
        });
    var codes = new LinkedHashMap<Code, ShardCells>();
    groups.forEach(
        (coding, shards) ->
            codes.merge(
                coding.code(),
                new ShardCells(reads, coding.code(), coding.sums(), shards, decoders),
                (one, other) -> other.count() > one.count() ? other : one));
    return List.copyOf(codes.values());
  }

  /** The blob's length; 0 if neither the caller nor a shard has told it. */
  public long storedBytes() {
    return storedBytes;
  }

  /** Number of chunks. */
  public int count() {
    return count;
  }

  /** A chunk, which must not be modified. What was decoded is not verified; see {@link #check}. */
  public CompletionStage<byte[]> chunk(int number) {
    CompletableFuture<byte[]> chunk =
        copies.isEmpty()
            ? CompletableFuture.failedFuture(new IllegalStateException("too few pieces are left"))
            : reads.read(copies, number, length -> fits(number, length));
    for (var code : decodable()) {
      chunk = chunk.exceptionallyCompose(failed -> decode(code, number));
    }
    return chunk;
  }

  private boolean fits(int chunk, int length) {
    if (chunk + 1 < count) {
      return length == CHUNK;
    }
    return storedBytes == 0 ? length > 0 : length == storedBytes - (long) chunk * CHUNK;
  }

  private CompletableFuture<byte[]> decode(ShardCells code, int chunk) {
    var stripes = code.stripes();
    int number = stripes.stripeOf(chunk);
    var stripe = latest.get(code);
    if (stripe == null || stripe.number() != number || stripe.cells().isCompletedExceptionally()) {
      var data = IntStream.range(0, stripes.code().data()).boxed().toList();
      stripe = new Stripe(number, code.cells(number, data));
      latest.put(code, stripe);
    }
    return stripe.cells().thenApply(cells -> stripes.chunk(chunk, cells, _ -> true, byte[]::new));
  }

  /** A check of all chunks against the sums of the shards that any of them came from. */
  public ChunkCheck check() {
    return new ChunkCheck(decodable(), latest::containsKey);
  }

  private List<ShardCells> decodable() {
    return codes.stream().filter(ShardCells::isDecodable).toList();
  }

  SourceReads reads() {
    return reads;
  }

  boolean hasCopy() {
    return !copies.isEmpty();
  }

  boolean isReadable() {
    return hasCopy() || !decodable().isEmpty();
  }

  /** Whether the blob can be read without the shards of this code. */
  boolean hasMoreThan(Code code) {
    return hasCopy()
        || decodable().stream().anyMatch(other -> !other.stripes().code().equals(code));
  }

  /** The shards of a code, if there is any. */
  Optional<ShardCells> shards(Code code) {
    return codes.stream().filter(cells -> cells.stripes().code().equals(code)).findFirst();
  }
}
