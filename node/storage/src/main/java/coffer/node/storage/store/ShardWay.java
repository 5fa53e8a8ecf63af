package coffer.node.storage.store;

import coffer.node.peer.placement.PieceId;
import coffer.node.storage.BlobStore;
import coffer.node.storage.CiphertextBuffers;
import coffer.node.storage.StoredRange;
import coffer.node.storage.erasure.ReedSolomon;
import coffer.node.storage.erasure.Stripes;
import coffer.node.storage.piece.PlacedPiece;
import java.util.BitSet;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Chunks from the cells of one stripe. Where a cell serves several chunks, since it is short or a
 * source of a decoding, the way gives all that are wanted of the stripe, so that it is read once.
 *
 * @param range within the stripe
 * @param sources distinct shards
 * @param missing the numbers of the data shards that are computed from them
 */
record ShardWay(
    Stripes stripes, StoredRange range, List<PlacedPiece> sources, List<Integer> missing)
    implements Way {

  ShardWay {
    var numbers = new BitSet();
    for (var source : sources) {
      if (!(source.piece() instanceof PieceId.Shard(var _, var code, int number))
          || !code.equals(stripes.code())
          || numbers.get(number)) {
        throw new IllegalArgumentException("the sources must be different shards of one code");
      }
      numbers.set(number);
    }
  }

  /**
   * @param shards of this code, the nearest first
   */
  static Optional<ShardWay> of(Stripes stripes, List<PlacedPiece> shards, StoredRange wanted) {
    var byNumber = new LinkedHashMap<Integer, PlacedPiece>();
    shards.forEach(shard -> byNumber.putIfAbsent(shard.piece().number(), shard));
    int data = stripes.code().data();
    int first = wanted.firstChunk();
    int stripe = stripes.stripeOf(first);
    var rest = restOfStripe(stripes, wanted);
    var needed = needed(stripes, rest);
    var missing = needed.stream().filter(number -> !byNumber.containsKey(number)).toList();
    if (!missing.isEmpty() && byNumber.size() >= data) {
      var sources =
          byNumber.values().stream()
              .sorted(Comparator.comparing(shard -> !needed.contains(shard.piece().number())))
              .limit(data)
              .toList();
      return Optional.of(new ShardWay(stripes, rest, sources, missing));
    }
    boolean shared = missing.isEmpty() && stripes.cellBytes(stripe) < BlobStore.CHUNK_BYTES;
    var range = shared ? rest : rest.within(first, first);
    var numbers = needed(stripes, range);
    return byNumber.keySet().containsAll(numbers)
        ? Optional.of(
            new ShardWay(stripes, range, numbers.stream().map(byNumber::get).toList(), List.of()))
        : Optional.empty();
  }

  /** The part of a range that is in its first stripe. */
  static StoredRange restOfStripe(Stripes stripes, StoredRange wanted) {
    int first = wanted.firstChunk();
    return wanted.within(first, (stripes.stripeOf(first) + 1) * stripes.code().data() - 1);
  }

  /** The numbers of the data shards that have the range. */
  static List<Integer> needed(Stripes stripes, StoredRange range) {
    int stripe = stripes.stripeOf(range.firstChunk());
    long start = (long) stripe * stripes.code().data() * BlobStore.CHUNK_BYTES;
    int cell = stripes.cellBytes(stripe);
    return IntStream.rangeClosed(
            (int) ((range.from() - start) / cell), (int) ((range.to() - 1 - start) / cell))
        .boxed()
        .toList();
  }

  private int stripe() {
    return stripes.stripeOf(range.firstChunk());
  }

  @Override
  public List<Cell> cells() {
    int length = stripes.cellBytes(stripe());
    return sources.stream().map(source -> new Cell(source, stripe(), length)).toList();
  }

  @Override
  public int lastChunk() {
    return range.lastChunk();
  }

  @Override
  public long extraBytes() {
    return sources.size() == 1
        ? 0
        : (long) (stripes.code().data() + missing.size()) * stripes.cellBytes(stripe());
  }

  @Override
  public boolean decodes() {
    return !missing.isEmpty();
  }

  @Override
  public List<byte[]> chunks(List<byte[]> read, CiphertextBuffers buffers) {
    var numbers = sources.stream().map(source -> source.piece().number()).toList();
    var cells = new byte[stripes.code().width()][];
    for (int at = 0; at < numbers.size(); at++) {
      cells[numbers.get(at)] = read.get(at);
    }
    if (decodes()) {
      int length = stripes.cellBytes(stripe());
      ReedSolomon.decode(stripes.code(), cells, numbers, missing, length, buffers::take);
    }
    return IntStream.rangeClosed(range.firstChunk(), range.lastChunk())
        .mapToObj(
            chunk -> stripes.chunk(chunk, cells, span -> isWanted(chunk, span), buffers::take))
        .toList();
  }

  private boolean isWanted(int chunk, Stripes.Span span) {
    return range.overlaps((long) chunk * BlobStore.CHUNK_BYTES + span.inChunk(), span.length());
  }
}
