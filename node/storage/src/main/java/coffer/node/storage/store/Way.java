package coffer.node.storage.store;

import coffer.node.peer.Member;
import coffer.node.peer.placement.Code;
import coffer.node.peer.placement.PieceId;
import coffer.node.storage.BlobStore;
import coffer.node.storage.CiphertextBuffers;
import coffer.node.storage.StoredRange;
import coffer.node.storage.erasure.Stripes;
import coffer.node.storage.piece.PlacedPiece;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;

/** The reads that give the first chunk of a range, and perhaps further ones of its stripe. */
sealed interface Way permits Way.OfCopy, ShardWay, LocalParityWay {

  /** A chunk of a copy, or a cell of a shard. */
  record Cell(PlacedPiece source, int index, int length) {}

  List<Cell> cells();

  /** The number of the last chunk that it gives. */
  int lastChunk();

  /** The memory that it needs beyond that of one chunk. */
  long extraBytes();

  /** Whether {@link #chunks} has to compute. */
  boolean decodes();

  /**
   * @param read the bytes of each of {@link #cells}, which are not changed
   * @return each chunk; it may be one of those arrays
   */
  List<byte[]> chunks(List<byte[]> read, CiphertextBuffers buffers);

  default List<PlacedPiece> sources() {
    return cells().stream().map(Cell::source).toList();
  }

  /**
   * The cheapest way: a copy on this node, data shards, another copy, and then a decoding.
   *
   * @param sources the nearest first
   */
  static Optional<Way> best(
      List<PlacedPiece> sources, Member self, long blobBytes, StoredRange range) {
    PlacedPiece copy = null;
    var codes = new LinkedHashMap<Code, List<PlacedPiece>>();
    for (var source : sources) {
      switch (source.piece()) {
        case PieceId.Copy _ -> copy = copy == null ? source : copy;
        case PieceId.Shard shard ->
            codes.computeIfAbsent(shard.code(), _ -> new ArrayList<>()).add(source);
      }
    }
    Way best = copy == null ? null : OfCopy.of(copy, blobBytes, range.firstChunk());
    if (copy != null && copy.isOn(self)) {
      return Optional.ofNullable(best);
    }
    for (var code : codes.entrySet()) {
      var stripes = Stripes.of(sources.getFirst().piece().blobId(), code.getKey(), blobBytes);
      var way = ShardWay.of(stripes, code.getValue(), range);
      if (way.isPresent() && (best == null || !way.get().decodes())) {
        best = way.get();
      }
    }
    return Optional.ofNullable(best);
  }

  /** One chunk of a copy. */
  record OfCopy(Cell cell) implements Way {
    static OfCopy of(PlacedPiece copy, long blobBytes, int chunk) {
      long left = blobBytes - (long) chunk * BlobStore.CHUNK_BYTES;
      return new OfCopy(new Cell(copy, chunk, Math.clamp(left, 0, BlobStore.CHUNK_BYTES)));
    }

    @Override
    public List<Cell> cells() {
      return List.of(cell);
    }

    @Override
    public int lastChunk() {
      return cell.index;
    }

    @Override
    public long extraBytes() {
      return 0;
    }

    @Override
    public boolean decodes() {
      return false;
    }

    @Override
    public List<byte[]> chunks(List<byte[]> read, CiphertextBuffers buffers) {
      return read;
    }
  }
}
