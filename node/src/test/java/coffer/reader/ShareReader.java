package coffer.reader;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.zip.CRC32C;
import org.jspecify.annotations.NullMarked;

/** Rebuilds a root key from the files {@code key-share} of some drives. */
@NullMarked
public final class ShareReader {
  private static final int SLOT_BYTES = 4096;

  private ShareReader() {}

  /** The 32 bytes of the key; empty unless these drives have enough shares of one generation. */
  public static Optional<byte[]> keyOn(List<Path> drives) throws IOException {
    var generations = new HashMap<Long, Map<Integer, byte[]>>();
    for (var drive : drives) {
      var path = drive.resolve("key-share");
      var file = Files.exists(path) ? Files.readAllBytes(path) : new byte[0];
      for (int at = 0; at + SLOT_BYTES <= file.length; at += SLOT_BYTES) {
        var slot = ByteBuffer.wrap(file).slice(at, SLOT_BYTES);
        var crc = new CRC32C();
        crc.update(file, at, 92);
        if (slot.get(0) == 1 && slot.getInt(92) == (int) crc.getValue()) {
          var shares = generations.computeIfAbsent(slot.getLong(49), _ -> new HashMap<>());
          shares.put((int) slot.get(59), Arrays.copyOfRange(file, at + 60, at + 92));
          if (shares.size() == slot.get(57)) {
            return Optional.of(atZero(shares));
          }
        }
      }
    }
    return Optional.empty();
  }

  /** Lagrange's interpolation. */
  private static byte[] atZero(Map<Integer, byte[]> shares) {
    var key = new byte[32];
    shares.forEach(
        (x, share) -> {
          int weight = 1;
          for (int other : shares.keySet()) {
            weight = other == x ? weight : times(weight, times(other, inverse(other ^ x)));
          }
          for (int at = 0; at < key.length; at++) {
            key[at] ^= (byte) times(weight, share[at] & 0xff);
          }
        });
    return key;
  }

  private static int times(int a, int b) {
    int product = 0;
    for (int bit = 7; bit >= 0; bit--) {
      product = (product << 1) ^ ((product >> 7) * 0x11b) ^ ((b >> bit & 1) * a);
    }
    return product;
  }

  private static int inverse(int a) {
    int b = 1;
    while (times(a, b) != 1) {
      b++;
    }
    return b;
  }
}
