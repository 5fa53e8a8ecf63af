package coffer.store.checksum;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class Crc64NvmeTest {
  private final byte[] bytes = new byte[100_000];

  Crc64NvmeTest() {
    new Random(64).nextBytes(bytes);
  }

  @ParameterizedTest
  @ValueSource(
      ints = {
        0, 1, 7, 8, 1024, 4095, 4096, 4097, 8191, 8192, 12_289, 12_387, 16_383, 16_384, 16_385,
        24_329, 24_330, 99_999
      })
  void matchesBitwiseComputation(int length) {
    var crc = new Crc64Nvme();
    crc.update(bytes, 1, length);
    assertEquals(bitByBit(1, length), crc.value());
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 13, 4096, 5000, 9999, 16_384, 20_001, 83_616, 99_000, 99_999})
  void piecesMatchWholeInput(int first) {
    var crc = new Crc64Nvme();
    crc.update(bytes, 0, first);
    crc.update(bytes, first, bytes.length - first);
    assertEquals(bitByBit(0, bytes.length), crc.value());
  }

  @Test
  void shortPiecesFollowLongOnes() {
    var crc = new Crc64Nvme();
    crc.update(bytes, 0, 17_000);
    int at = 17_000;
    for (int piece = 1; at < bytes.length; piece = piece * 3 % 7001) {
      int length = Math.min(piece, bytes.length - at);
      crc.update(bytes, at, length);
      at += length;
      if (piece % 5 == 1) {
        assertEquals(bitByBit(0, at), crc.value());
      }
    }
    assertEquals(bitByBit(0, bytes.length), crc.value());
  }

  private long bitByBit(int offset, int length) {
    long crc = -1L;
    for (int i = offset; i < offset + length; i++) {
      crc ^= bytes[i] & 255;
      for (int bit = 0; bit < 8; bit++) {
        crc = (crc & 1) == 0 ? crc >>> 1 : crc >>> 1 ^ Crc64Nvme.POLYNOMIAL;
      }
    }
    return ~crc;
  }
}
