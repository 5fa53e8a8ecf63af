package coffer.node.storage.piece;

import coffer.node.peer.PeerException;
import coffer.node.peer.partition.HeldBlob;
import coffer.node.storage.BlobId;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * The answer to a call for pieces. For each: {@code length of its name (u8) | name | chunks (u32) |
 * bytes (u64)}.
 */
final class PieceList {
  private static final int FIXED_BYTES = 1 + Integer.BYTES + Long.BYTES;

  private PieceList() {}

  static byte[] encode(List<HeldBlob> pieces) {
    var out =
        ByteBuffer.allocate(
            pieces.stream().mapToInt(piece -> FIXED_BYTES + piece.blobId().length() / 2).sum());
    for (var piece : pieces) {
      var name = BlobId.parse(piece.blobId()).name();
      out.put((byte) name.length).put(name).putInt(piece.chunks()).putLong(piece.storedBytes());
    }
    return out.array();
  }

  /** Throws {@link PeerException} for a malformed answer. */
  static List<HeldBlob> decode(byte[] answer) {
    var pieces = new ArrayList<HeldBlob>();
    try {
      for (var in = ByteBuffer.wrap(answer); in.hasRemaining(); ) {
        var name = new byte[Byte.toUnsignedInt(in.get())];
        in.get(name);
        pieces.add(new HeldBlob(BlobId.of(name).hex(), in.getInt(), in.getLong()));
      }
    } catch (BufferUnderflowException | IllegalArgumentException malformed) {
      throw new PeerException.Unreadable("a malformed list of pieces");
    }
    return pieces;
  }
}
