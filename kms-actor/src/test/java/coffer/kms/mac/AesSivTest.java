package coffer.kms.mac;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.security.MessageDigest;
import java.util.Arrays;
import java.util.HexFormat;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class AesSivTest {
  private static final AesSiv SIV = new AesSiv(multiples(1, AesSiv.KEY_BYTES));

  private static byte[] multiples(int of, int length) {
    var bytes = new byte[length];
    for (int at = 0; at < length; at++) {
      bytes[at] = (byte) (at * of);
    }
    return bytes;
  }

  /** The start of the SHA-256 of OpenSSL's results, around the sizes of blocks and buffers. */
  @ParameterizedTest
  @CsvSource({
    "5, 0, 8c7288d1d54f2fe12b628e57a01a7bd9",
    "0, 1, ce0b15f2516fbd3bfa9199224b1dacd5",
    "5, 15, 1991e053f1ba168cb2f47f8a07ff53bb",
    "16, 16, c396bfdd9372e0bdcccdad65fdececf6",
    "17, 17, 09b4d4562bdc8c7d64a5764dfe31bd91",
    "40, 300, 68d84289fb11a2dd52f2b56a091fa103",
    "5, 2048, e9c04852cf2459df34dd5d97ba83a775",
    "5, 2049, d0b15e5ba1407aa94f4d79d88d0b6f8e",
    "5, 4096, b3491479b41ceb83296168c5d27db87a",
    "5, 4097, e6871586befeb9eb5f0cae9d03bed71c",
    "4097, 8176, 101edd59a60a3130ea767ce37cfb42fe",
    "5, 8177, 672e86b491176423b7611437f64466d6",
    "5, 100000, b37c5c96e4bebd0c183e28671650aa58"
  })
  void matchesOpenSsl(int associatedBytes, int length, String digest) throws Exception {
    var associated = multiples(7, associatedBytes);
    var sealed = SIV.seal(associated, multiples(7, length));
    assertEquals(
        digest,
        HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(sealed), 0, 16));
    assertArrayEquals(multiples(7, length), SIV.open(associated, sealed).orElseThrow());
  }

  @Test
  void refusesEveryChangedBitAndEveryCut() {
    var associated = multiples(3, 5);
    var sealed = SIV.seal(associated, multiples(5, 40));
    for (int bit = 0; bit < sealed.length * Byte.SIZE; bit++) {
      var changed = sealed.clone();
      changed[bit / Byte.SIZE] ^= (byte) (1 << (bit % Byte.SIZE));
      assertTrue(SIV.open(associated, changed).isEmpty(), "bit " + bit);
      assertTrue(SIV.open(associated, Arrays.copyOf(sealed, bit / Byte.SIZE)).isEmpty());
    }
    assertTrue(SIV.open(multiples(3, 6), sealed).isEmpty());
    assertTrue(new AesSiv(multiples(3, AesSiv.KEY_BYTES)).open(associated, sealed).isEmpty());
  }

  @Test
  void leavesNoPlaintextThatItHasRefused() {
    var sealed = SIV.seal(new byte[1], multiples(5, 40));
    var text = Arrays.copyOfRange(sealed, AesSiv.TAG_BYTES, sealed.length);
    assertFalse(SIV.openInPlace(new byte[2], sealed, 0, text, text.length));
    assertArrayEquals(new byte[40], text);
  }

  @Test
  void rejectsInvalidKeyLength() {
    assertThrows(IllegalArgumentException.class, () -> new AesSiv(new byte[32]));
  }
}
