package coffer.node.index.row;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.kms.envelope.SealedKey;
import coffer.node.index.record.Extent;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class RowBindingTest {
  private static final byte[] KEY = RowKeys.object("0".repeat(32), "a");
  private static final byte[] VALUE = {1, 2, 3, 4};

  private final RowBinding binding = new RowBinding(key(1));

  private static byte[] key(int seed) {
    var key = new byte[RowBinding.KEY_BYTES];
    new Random(seed).nextBytes(key);
    return key;
  }

  @Test
  void boundValueRequiresItsKey() {
    var bound = binding.bind(KEY, VALUE);
    assertTrue(RowBinding.isBound(bound));
    assertFalse(RowBinding.isBound(VALUE));
    assertArrayEquals(VALUE, binding.open(KEY, bound));
    assertThrows(CorruptRowException.class, () -> RowBinding.unchecked(bound));
    var other = RowKeys.object("0".repeat(32), "b");
    assertThrows(ForgedRowException.class, () -> binding.open(other, bound));
    var elsewhere = new RowBinding(key(2));
    assertThrows(ForgedRowException.class, () -> elsewhere.open(KEY, bound));
  }

  @Test
  void everyKindOfRowButThePositionIsEncryptedAndAsLongAsBefore() {
    var value = "\1what the row says".getBytes(ISO_8859_1);
    for (byte kind = 0; kind <= RowKeys.JOB; kind++) {
      for (var key : List.of(new byte[] {kind}, new byte[] {kind, 3})) {
        var bound = binding.bind(key, value);
        boolean readable = new String(bound, ISO_8859_1).contains("row says");
        assertEquals(Arrays.equals(key, RowKeys.meta()), readable);
        assertEquals(binding.bindInClear(key, value).length, bound.length);
        assertArrayEquals(bound, new RowBinding(key(1)).bind(key, value));
        assertArrayEquals(value, binding.open(key, bound));
      }
    }
  }

  /** The expected bytes are OpenSSL's, by the description of the formats. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "b1464a6ee26524c04ac9d60847bb1d069e01020304",
        "b296a6eefd75ed1e8877ce1721029eb5a70000000301020304",
        "b325cb4bacefddf527915528278f252c16b63ea910",
        "b4344c53eb30c8ce035fa9cfc0b9ac7f8500000003c3f36b04"
      })
  void allStoredFormsOpen(String stored) {
    var zeros = new RowBinding(new byte[RowBinding.KEY_BYTES]);
    assertArrayEquals(VALUE, zeros.open(KEY, HexFormat.of().parseHex(stored)));
  }

  /** Otherwise fields could be appended to a row, such as the version of an object. */
  @Test
  void wholeValueDoesNotPassForABeginning() {
    var bound = binding.bind(KEY, VALUE);
    var longer = ByteBuffer.allocate(bound.length + 5).put((byte) 0xb4).put(bound, 1, 16);
    longer.putInt(VALUE.length).put(bound, 17, VALUE.length);
    assertThrows(ForgedRowException.class, () -> binding.open(KEY, longer.array()));
  }

  @Test
  void everyFlippedBitIsDetected() {
    var bound = binding.bind(KEY, VALUE);
    for (int bit = 0; bit < bound.length * 8; bit++) {
      var changed = bound.clone();
      changed[bit / 8] ^= (byte) (1 << bit % 8);
      if (RowBinding.isBound(changed)) {
        assertThrows(CorruptRowException.class, () -> binding.open(KEY, changed));
      }
    }
    for (int length = 1; length < bound.length; length++) {
      var cut = Arrays.copyOf(bound, length);
      assertThrows(CorruptRowException.class, () -> binding.open(KEY, cut));
    }
  }

  @Test
  void emptyValuesAreBound() {
    var key = RowKeys.garbage(Instant.EPOCH, "0".repeat(32));
    assertArrayEquals(new byte[0], binding.open(key, binding.bind(key, new byte[0])));
  }

  /**
   * The ciphertext has authentication tags of its own; another MAC over 16 KiB would slow down each
   * GET.
   */
  @Test
  void inlineCiphertextIsNotCovered() {
    var key = RowKeys.extent("0".repeat(32), "1".repeat(32), 1);
    var ciphertext = new byte[1000];
    var row =
        ExtentCodec.encode(
            new Extent(
                1,
                984,
                "1".repeat(32),
                new SealedKey(SealedKey.Purpose.STORE, "arn", Map.of(), new byte[9]),
                new byte[61],
                new byte[72],
                new Extent.Inline(ciphertext),
                "etag",
                Optional.empty(),
                Instant.EPOCH),
            Optional.empty());
    var bound = binding.bind(key, row);
    assertArrayEquals(row, binding.open(key, bound));
    for (int at = 0; at < bound.length; at++) {
      var changed = bound.clone();
      changed[at] ^= 4;
      if (at < bound.length - ciphertext.length) {
        assertThrows(CorruptRowException.class, () -> binding.open(key, changed));
      } else {
        assertFalse(Arrays.equals(row, binding.open(key, changed)));
      }
    }
  }
}
