package coffer.node.backup;

import coffer.node.backup.PackDirectory.Pack;
import coffer.node.backup.PackDirectory.Piece;
import coffer.node.backup.place.PlaceFiles;
import coffer.node.blob.disk.ChunkLayout;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;

/**
 * One whole copy of a blob in the packs of a directory. A place has several copies of a blob that
 * was copied again after damage.
 *
 * @param parts in the order of their chunks
 */
record PackedBlob(List<Part> parts) {
  /** A piece, and the pack that has it. */
  record Part(Pack pack, Piece piece) {}

  /** The whole copies in a directory, in the order of its packs. */
  static List<PackedBlob> in(List<Pack> directory) {
    var whole = new ArrayList<PackedBlob>();
    var begun = new HashMap<String, List<Part>>();
    for (var pack : directory) {
      for (var piece : pack.pieces()) {
        if (piece.bytes() == piece.storedBytes()) {
          whole.add(new PackedBlob(List.of(new Part(pack, piece))));
          continue;
        }
        var parts = piece.firstChunk() == 0 ? new ArrayList<Part>() : begun.remove(piece.blob());
        if (parts != null && (parts.isEmpty() || end(parts.getLast().piece) == start(piece))) {
          parts.add(new Part(pack, piece));
          if (end(piece) == piece.storedBytes()) {
            whole.add(new PackedBlob(parts));
          } else {
            begun.put(piece.blob(), parts);
          }
        }
      }
    }
    return whole;
  }

  private static long start(Piece piece) {
    return (long) piece.firstChunk() * ChunkLayout.CHUNK_BYTES;
  }

  private static long end(Piece piece) {
    return start(piece) + piece.bytes();
  }

  /** Whether all its packs are there, and not known to be damaged. */
  boolean isSound(PlaceFiles files) {
    return parts.stream().allMatch(part -> files.isSound(part.pack.file(), part.pack.bytes()));
  }

  boolean isIn(BlobIds ids) {
    var first = parts.getFirst().piece;
    return ids.contains(first.high(), first.low());
  }

  /** Returns whether it is new there. */
  boolean addTo(BlobIds ids) {
    var first = parts.getFirst().piece;
    return ids.add(first.high(), first.low());
  }
}
