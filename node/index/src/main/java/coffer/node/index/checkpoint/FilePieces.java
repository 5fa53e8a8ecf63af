package coffer.node.index.checkpoint;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.RandomAccessFile;
import java.nio.file.Path;
import java.util.function.LongConsumer;
import java.util.zip.CRC32C;

/**
 * The form in which a file travels from some offset on: pieces of {@value #PIECE_BYTES} bytes, the
 * last one shorter, each followed by the CRC32C of the file from its start to there. So the first
 * piece also verifies what the receiver had, which a power cut may have spoiled.
 */
final class FilePieces {
  static final int PIECE_BYTES = 256 << 10;

  private FilePieces() {}

  static void send(Path path, long offset, OutputStream to) throws IOException {
    var out = new DataOutputStream(to);
    var piece = new byte[PIECE_BYTES];
    try (var file = new RandomAccessFile(path.toFile(), "r")) {
      var sum = checksum(file, offset, piece);
      for (long left = file.length() - offset; left > 0; left -= PIECE_BYTES) {
        int length = (int) Math.min(PIECE_BYTES, left);
        file.readFully(piece, 0, length);
        sum.update(piece, 0, length);
        out.write(piece, 0, length);
        out.writeInt((int) sum.getValue());
      }
    }
  }

  /**
   * Completes a file, durably. After a failure it has the pieces that arrived, or none if a
   * checksum was wrong.
   *
   * @param offset where the pieces begin; less than {@code bytes}, unless that is 0
   * @param bytes of the whole file
   * @param received is told the length of each piece
   */
  static void receive(InputStream from, Path path, long offset, long bytes, LongConsumer received)
      throws IOException {
    var in = new DataInputStream(from);
    var piece = new byte[PIECE_BYTES];
    try (var file = new RandomAccessFile(path.toFile(), "rw")) {
      file.setLength(offset);
      var sum = checksum(file, offset, piece);
      for (long left = bytes - offset; left > 0; left -= PIECE_BYTES) {
        int length = (int) Math.min(PIECE_BYTES, left);
        in.readFully(piece, 0, length);
        sum.update(piece, 0, length);
        if (in.readInt() != (int) sum.getValue()) {
          file.setLength(0);
          throw new IOException("checksum mismatch in a file of a checkpoint");
        }
        file.write(piece, 0, length);
        received.accept(length);
      }
      if (in.read() >= 0) {
        throw new IOException("a file of a checkpoint is longer than its list says");
      }
      file.getFD().sync();
    }
  }

  /** The checksum of the first bytes; leaves the file after them. */
  private static CRC32C checksum(RandomAccessFile file, long bytes, byte[] buffer)
      throws IOException {
    var sum = new CRC32C();
    for (long left = bytes; left > 0; ) {
      int length = file.read(buffer, 0, (int) Math.min(buffer.length, left));
      if (length < 0) {
        throw new EOFException("an offset beyond the end of a file");
      }
      sum.update(buffer, 0, length);
      left -= length;
    }
    return sum;
  }
}
