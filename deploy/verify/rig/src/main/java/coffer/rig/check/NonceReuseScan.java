package coffer.rig.check;

import coffer.lab.cluster.FolderTree;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel.MapMode;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * A search for segments of an object that were encrypted with the same nonce. Each KiB of a value
 * begins with the same 24 bytes, so that such segments have the same ciphertext at these positions:
 * at the distance of a segment and its tag, and again one, two and three KiB later.
 *
 * <p>Assumes segments of 64 KiB with tags of 16 bytes, and that RocksDB's log adds 7 or 11 bytes
 * before each fragment of up to 32 KiB.
 */
public final class NonceReuseScan {
  private static final int SEGMENT = (64 << 10) + 16;
  private static final int[] DISTANCES = {SEGMENT, SEGMENT + 22, SEGMENT + 14};
  private static final int BLOCK_BYTES = 1024;
  private static final int BLOCKS = 3;
  private static final int OFFENCES_MAX = 20;
  private static final long BEYOND_ASCII = 0x8080808080808080L;

  private NonceReuseScan() {}

  /** Scans all files in the folders, recursively. */
  public static Finding scan(List<Path> folders) {
    var name = "no two segments of a value share a nonce";
    if (folders.isEmpty()) {
      return Finding.notChecked(name, "the nodes' folders are unknown");
    }
    var offences = new ArrayList<String>();
    long bytes = 0;
    try {
      for (var folder : folders) {
        for (var file : FolderTree.files(folder)) {
          bytes += search(file, offences);
        }
      }
    } catch (IOException unreadable) {
      return new Finding(
          name, Finding.Status.UNKNOWN, "unreadable", List.of(unreadable.toString()));
    }
    return Finding.of(name, (bytes >> 20) + " MiB", offences);
  }

  private static long search(Path file, List<String> offences) throws IOException {
    try (var open = new RandomAccessFile(file.toFile(), "r")) {
      var length = Math.min(open.length(), Integer.MAX_VALUE);
      var end = (int) length - SEGMENT - 22 - BLOCKS * BLOCK_BYTES - 2 * Long.BYTES;
      if (end <= 0 || offences.size() >= OFFENCES_MAX) {
        return length;
      }
      var bytes =
          open.getChannel().map(MapMode.READ_ONLY, 0, length).order(ByteOrder.LITTLE_ENDIAN);
      // Wherever the 24 bytes begin, they include 16 that begin at a multiple of 8.
      for (int at = 0; at < end; at += Long.BYTES) {
        long here = bytes.getLong(at);
        for (var distance : DISTANCES) {
          if (here == bytes.getLong(at + distance) && here != 0 && repeats(bytes, at, distance)) {
            offences.add(file + " at " + at + " and " + (at + distance));
            return length;
          }
        }
      }
      return length;
    } catch (java.io.FileNotFoundException vanished) {
      return 0;
    }
  }

  /**
   * Whether the bytes repeat at the distance. Regular patterns, such as empty space, are not
   * ciphertext, nor is text, such as the similar lines of an audit log.
   */
  private static boolean repeats(java.nio.ByteBuffer bytes, int at, int distance) {
    long bits = 0;
    for (int block = 0; block <= BLOCKS; block++) {
      int mark = at + block * BLOCK_BYTES;
      if (bytes.getLong(mark) != bytes.getLong(mark + distance)
          || bytes.getLong(mark + Long.BYTES) != bytes.getLong(mark + distance + Long.BYTES)
          || (block > 0 && bytes.getLong(mark) == bytes.getLong(mark - BLOCK_BYTES))
          || bytes.getLong(mark) == bytes.getLong(mark + Long.BYTES)) {
        return false;
      }
      bits |= bytes.getLong(mark) | bytes.getLong(mark + Long.BYTES);
    }
    return (bits & BEYOND_ASCII) != 0;
  }
}
