package coffer.store.checksum;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.Arrays;

/**
 * The reduction of long inputs of {@link Crc64Nvme} to the last {@value #SPAN} bytes, whose CRC is
 * that of the whole input. Not thread-safe.
 *
 * <p>The polynomial of the CRC divides x^63560 + x^53936 + x^42600 + x^41808 + x^38248 + x^656 + 1.
 * The CRC therefore stays the same if a byte is replaced by zero and added (XOR) to the six bytes
 * that follow it at the distances below. This needs neither tables nor special instructions, and
 * the just-in-time compiler does it for 32 bytes at a time, which is four times as fast as tables.
 * The method is from Sam Russell, "Chorba: A novel CRC32 implementation" (arXiv:2412.16398); the
 * distances for this polynomial were found by search.
 */
final class Crc64Fold {
  private static final int D1 = 1203;
  private static final int D2 = 2620;
  private static final int D3 = 2719;
  private static final int D4 = 3164;
  private static final int D5 = 7863;
  static final int SPAN = 7945;

  /** Together with the span this stays in the fastest cache of a core. */
  private static final int BLOCK_BYTES = 16 * 1024;

  private static final VarHandle LONG =
      MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);

  /** The latest bytes, each with those before it added; zeros before the first. */
  private final byte[] window = new byte[SPAN + BLOCK_BYTES];

  private int end = SPAN;
  private long before;

  /**
   * @param before the state of the CRC before the first byte, without final XOR
   */
  Crc64Fold(long before) {
    this.before = before;
  }

  /** Adds input; the first time at least eight bytes. */
  void update(byte[] bytes, int offset, int length) {
    int at = offset;
    int last = offset + length;
    while (at < last) {
      if (end == window.length) {
        System.arraycopy(window, end - SPAN, window, 0, SPAN);
        end = SPAN;
      }
      int taken = Math.min(last - at, window.length - end);
      System.arraycopy(bytes, at, window, end, taken);
      if (before != 0) {
        LONG.set(window, end, (long) LONG.get(window, end) ^ before);
        before = 0;
      }
      fold(window, end, end + taken);
      at += taken;
      end += taken;
    }
  }

  /** With constant distances in a single array, the compiler uses vectors. */
  private static void fold(byte[] w, int from, int to) {
    for (int i = from; i < to; i++) {
      w[i] =
          (byte) (w[i] ^ w[i - D1] ^ w[i - D2] ^ w[i - D3] ^ w[i - D4] ^ w[i - D5] ^ w[i - SPAN]);
    }
  }

  /** Returns the bytes whose CRC from state zero is the state after the whole input. */
  byte[] rest() {
    int start = end - SPAN;
    var rest = Arrays.copyOfRange(window, start, end);
    // Nothing follows them to which they could be added: that is undone.
    for (int distance : new int[] {D1, D2, D3, D4, D5}) {
      for (int i = distance; i < SPAN; i++) {
        rest[i] ^= window[start + i - distance];
      }
    }
    return rest;
  }
}
