package coffer.node.cluster.check;

import coffer.node.peer.placement.PieceId;
import coffer.node.peer.placement.Slot;
import coffer.node.storage.disk.ChunkLayout;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** What reading all pieces of one blob has shown, chunk by chunk. Pure. */
final class PieceVerification {
  private final List<Slot> pieces;
  private final int chunks;
  private final Set<Slot> bad = new HashSet<>();

  /** The shards whose cell in the current stripe is sound. */
  private final Set<PieceId.Shard> cells = new HashSet<>();

  private boolean readable = true;

  /** The read of a chunk of a copy, or of a cell of a shard. */
  @FunctionalInterface
  interface Source {
    /** Whether it has its checksum; empty if the node does not answer. */
    Optional<Boolean> verify(Slot piece, int chunk) throws InterruptedException;
  }

  PieceVerification(List<Slot> pieces, long storedBytes) {
    this.pieces = List.copyOf(pieces);
    chunks = ChunkLayout.chunksFor(storedBytes);
  }

  int chunks() {
    return chunks;
  }

  /** Reads a chunk of each copy, and the cells of the stripes that begin with it; in order. */
  void read(int chunk, Source source) throws InterruptedException {
    cells.removeIf(shard -> chunk % shard.code().data() == 0);
    boolean copied = false;
    for (var slot : pieces) {
      switch (slot.piece()) {
        case PieceId.Copy _ -> copied |= isSound(slot, chunk, source);
        case PieceId.Shard shard -> {
          int data = shard.code().data();
          if (chunk % data == 0 && isSound(slot, chunk / data, source)) {
            cells.add(shard);
          }
        }
      }
    }
    readable &= copied || cells.stream().anyMatch(this::hasEnoughSiblings);
  }

  private boolean hasEnoughSiblings(PieceId.Shard shard) {
    return cells.stream().filter(other -> other.code().equals(shard.code())).count()
        >= shard.code().data();
  }

  private boolean isSound(Slot slot, int chunk, Source source) throws InterruptedException {
    var sound = source.verify(slot, chunk);
    if (!sound.orElse(true)) {
      bad.add(slot);
    }
    return sound.orElse(false);
  }

  /** Whether each chunk so far can be had from a copy or from its stripe. */
  boolean isReadable() {
    return readable;
  }

  boolean isBad(Slot piece) {
    return bad.contains(piece);
  }
}
