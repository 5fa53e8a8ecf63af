package coffer.node.runtime.rocksdb;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.IntStream;
import java.util.zip.CRC32C;
import org.rocksdb.RocksDBException;

/**
 * Checks RocksDB's manifest, because RocksDB can loop for ever on a damaged one. The file consists
 * of blocks of 32 KiB, and each record has a masked CRC-32C (4), a length (2), a type (1) and its
 * content.
 */
public final class ManifestFile {
  private static final int BLOCK_BYTES = 32 << 10;
  private static final int HEADER_BYTES = 7;

  private static final int TYPE_MAX = 4;

  private enum State {
    INTACT,
    TORN,
    DAMAGED
  }

  private ManifestFile() {}

  /**
   * Whether the folder of a checkpoint has a manifest whose records are all complete and intact.
   */
  public static boolean isIntact(Path folder) {
    try {
      return state(folder, 1) == State.INTACT;
    } catch (IOException unreadable) {
      return false;
    }
  }

  /**
   * Throws unless RocksDB can safely read the manifest of a database. Its last record may be
   * incomplete, as after a crash or during a write.
   *
   * @param bytesMin the length that the manifest is known to have had
   */
  public static void verify(Path folder, long bytesMin) throws RocksDBException {
    try {
      if (state(folder, Math.max(1, bytesMin)) == State.DAMAGED) {
        throw RowFiles.damage("CURRENT or the MANIFEST in " + folder + " is damaged");
      }
    } catch (IOException failed) {
      throw RowFiles.unreadable("CURRENT or the MANIFEST in " + folder, failed);
    }
  }

  private static State state(Path folder, long bytesMin) throws IOException {
    var name = Files.readString(folder.resolve("CURRENT"), StandardCharsets.ISO_8859_1);
    if (!name.matches("MANIFEST-[0-9]+\n") || Files.size(folder.resolve(name.strip())) < bytesMin) {
      return State.DAMAGED;
    }
    try (var in = Files.newInputStream(folder.resolve(name.strip()))) {
      var state = State.INTACT;
      byte[] block;
      do {
        block = in.readNBytes(BLOCK_BYTES);
        if (state == State.INTACT) {
          state = state(block);
        } else if (!isZeroFrom(0, block)) {
          return State.DAMAGED;
        }
      } while (block.length == BLOCK_BYTES);
      return state;
    }
  }

  private static State state(byte[] block) {
    var fields = ByteBuffer.wrap(block).order(ByteOrder.LITTLE_ENDIAN);
    int at = 0;
    while (at + HEADER_BYTES <= block.length) {
      int length = fields.getChar(at + Integer.BYTES);
      int type = block[at + HEADER_BYTES - 1];
      int end = at + HEADER_BYTES + length;
      if (end > block.length) {
        return end <= BLOCK_BYTES && type > 0 && type <= TYPE_MAX ? State.TORN : State.DAMAGED;
      }
      var crc = new CRC32C();
      crc.update(block, at + HEADER_BYTES - 1, 1 + length);
      if (BlobFile.masked(crc) != fields.getInt(at)) {
        return isZeroFrom(at, block) ? State.TORN : State.DAMAGED;
      }
      at = end;
    }
    return at == block.length || block.length == BLOCK_BYTES ? State.INTACT : State.TORN;
  }

  private static boolean isZeroFrom(int start, byte[] block) {
    return IntStream.range(start, block.length).allMatch(at -> block[at] == 0);
  }
}
