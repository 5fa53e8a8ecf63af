package coffer.node.runtime.rocksdb;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.zip.CRC32C;

/**
 * Checks RocksDB's manifest, because RocksDB can loop for ever on a damaged one. The file consists
 * of blocks of 32 KiB, and each record has a masked CRC-32C (4), a length (2), a type (1) and its
 * content.
 */
final class ManifestFile {
  private static final int BLOCK_BYTES = 32 << 10;
  private static final int HEADER_BYTES = 7;

  private ManifestFile() {}

  /**
   * Whether the folder of a checkpoint has a manifest whose records are all complete and intact.
   */
  static boolean isIntact(Path folder) {
    try {
      var name = Files.readString(folder.resolve("CURRENT")).strip();
      return name.matches("MANIFEST-[0-9]+") && hasIntactRecords(folder.resolve(name));
    } catch (IOException unreadable) {
      return false;
    }
  }

  private static boolean hasIntactRecords(Path manifest) throws IOException {
    try (var in = Files.newInputStream(manifest)) {
      for (var block = in.readNBytes(BLOCK_BYTES);
          block.length > 0;
          block = in.readNBytes(BLOCK_BYTES)) {
        var fields = ByteBuffer.wrap(block).order(ByteOrder.LITTLE_ENDIAN);
        for (int at = 0; at + HEADER_BYTES <= block.length; ) {
          int length = fields.getChar(at + Integer.BYTES);
          if (at + HEADER_BYTES + length > block.length) {
            return false;
          }
          var crc = new CRC32C();
          crc.update(block, at + HEADER_BYTES - 1, 1 + length);
          if (BlobFile.masked(crc) != fields.getInt(at)) {
            return false;
          }
          at += HEADER_BYTES + length;
        }
      }
      return true;
    }
  }
}
