package coffer.node.backup.format;

import coffer.node.backup.format.PackDirectory.Pack;
import coffer.node.backup.format.PackDirectory.Piece;
import coffer.node.backup.place.PlaceFiles;
import coffer.node.storage.disk.ChunkLayout;
import java.util.ArrayList;
import java.util.List;

/**
 * One whole copy of a blob in the packs of a directory. A place has several copies of a blob that
 * was copied again after damage.
 *
 * @param parts in the order of their chunks
 */
public record PackedBlob(List<Part> parts) {
  /** A piece, and the pack that has it. */
  public record Part(Pack pack, Piece piece) {}

  /** Visits the whole copies in the packs of one directory, where a copy's pieces are adjacent. */
  public static PackDirectory.Visitor<Pack> assembled(PackDirectory.Visitor<PackedBlob> visitor) {
    var parts = new ArrayList<Part>();
    return pack -> {
      for (var piece : pack.pieces()) {
        if (!parts.isEmpty() && !follows(parts.getLast().piece, piece)) {
          parts.clear();
        }
        if (piece.firstChunk() == 0 || !parts.isEmpty()) {
          parts.add(new Part(pack, piece));
          if (end(piece) == piece.storedBytes()) {
            visitor.visit(new PackedBlob(List.copyOf(parts)));
            parts.clear();
          }
        }
      }
    };
  }

  private static boolean follows(Piece last, Piece next) {
    return last.high() == next.high() && last.low() == next.low() && end(last) == start(next);
  }

  private static long start(Piece piece) {
    return (long) piece.firstChunk() * ChunkLayout.CHUNK_BYTES;
  }

  private static long end(Piece piece) {
    return start(piece) + piece.bytes();
  }

  /** Whether all its packs are there, and not known to be damaged. */
  public boolean isSound(PlaceFiles files) {
    return parts.stream().allMatch(part -> files.isSound(part.pack.file(), part.pack.bytes()));
  }

  public String id() {
    return parts.getFirst().piece.blob();
  }
}
