package coffer.rig.check;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class NonceReuseScanTest {
  private static final int SEGMENT = (64 << 10) + 16;

  @TempDir private Path folder;

  private Finding.Status scan(byte[] bytes) throws IOException {
    Files.write(folder.resolve("file"), bytes);
    return NonceReuseScan.scan(List.of(folder)).status();
  }

  private static byte[] random() {
    var bytes = new byte[4 * SEGMENT];
    new Random(1).nextBytes(bytes);
    return bytes;
  }

  /** Simulates segments under one nonce, which have the first bytes of each KiB in common. */
  private static byte[] repeated(int from, int to, int kibibytes) {
    var bytes = random();
    for (int block = 0; block < kibibytes; block++) {
      System.arraycopy(bytes, from + block * 1024, bytes, to + block * 1024, 24);
    }
    return bytes;
  }

  @Test
  void repeatedNonceIsReported() throws IOException {
    for (int at = 777; at < 777 + Long.BYTES; at++) {
      assertEquals(Finding.Status.VIOLATED, scan(repeated(at, at + SEGMENT, 64)));
      assertEquals(Finding.Status.VIOLATED, scan(repeated(at, at + SEGMENT + 22, 20)));
    }
  }

  @Test
  void otherBytesAreNotReported() throws IOException {
    assertEquals(Finding.Status.OK, scan(random()));
    assertEquals(Finding.Status.OK, scan(new byte[4 * SEGMENT]));
    assertEquals(Finding.Status.OK, scan(repeated(777, 777 + SEGMENT, 1)));
    assertEquals(
        Finding.Status.OK,
        scan("a line of text\n".repeat(30_000).getBytes(StandardCharsets.UTF_8)));
  }

  @Test
  void repeatedTextIsNotReported() throws IOException {
    var text = repeated(777, 777 + SEGMENT, 64);
    for (int at = 0; at < text.length; at++) {
      text[at] = (byte) ('a' + Math.floorMod(text[at], 26));
    }
    assertEquals(Finding.Status.OK, scan(text));
  }

  @Test
  void missingFoldersAreInconclusive() {
    assertEquals(Finding.Status.NOT_CHECKED, NonceReuseScan.scan(List.of()).status());
  }
}
