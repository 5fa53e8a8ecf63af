package coffer.node.index.row;

import coffer.kms.mac.AesCmac;
import java.nio.ByteBuffer;
import java.util.Arrays;

/**
 * The authentication of one group's rows: a code under a key that is not on the disk binds each
 * value to its row's key. A value on disk is then
 *
 * <pre>
 * kind     u8: b1 where the code covers the whole value, b2 where it covers its beginning
 * code     16 bytes, AES-CMAC(kind | u32 length of the row's key | u32 covered bytes of the
 *          value | row's key | those bytes)
 * covered  u32, only of kind b2
 * value
 * </pre>
 *
 * No plain value begins with such a byte, so that values without a code can be recognized. Only the
 * ciphertext within an extent's row is not covered, since it has authentication tags of its own,
 * and the commitment to its key is covered. The encoding is deterministic: equal rows have equal
 * bytes on every node.
 */
public final class RowBinding {
  /** Length of a key in bytes. */
  public static final int KEY_BYTES = AesCmac.KEY_BYTES;

  private static final int CODE_BYTES = AesCmac.BYTES;

  private static final byte WHOLE = (byte) 0xb1;
  private static final byte BEGINNING = (byte) 0xb2;
  private static final int WHOLE_HEAD_BYTES = 1 + CODE_BYTES;
  private static final int BEGINNING_HEAD_BYTES = WHOLE_HEAD_BYTES + Integer.BYTES;

  private final AesCmac cmac;

  /**
   * @param key {@value #KEY_BYTES} secret bytes, for the rows of one group alone
   */
  public RowBinding(byte[] key) {
    cmac = new AesCmac(key);
  }

  /** Adds the code to a value. */
  public byte[] bind(byte[] key, byte[] value) {
    int covered = key[0] == RowKeys.EXTENT ? ExtentCodec.beforeCiphertext(value) : value.length;
    boolean whole = covered == value.length;
    int head = whole ? WHOLE_HEAD_BYTES : BEGINNING_HEAD_BYTES;
    var bound = new byte[head + value.length];
    bound[0] = whole ? WHOLE : BEGINNING;
    var code = code(bound[0], key, value, 0, covered);
    System.arraycopy(code, 0, bound, 1, CODE_BYTES);
    if (!whole) {
      ByteBuffer.wrap(bound).putInt(WHOLE_HEAD_BYTES, covered);
    }
    System.arraycopy(value, 0, bound, head, value.length);
    return bound;
  }

  private byte[] code(byte kind, byte[] key, byte[] value, int from, int covered) {
    var head = new byte[1 + 2 * Integer.BYTES];
    ByteBuffer.wrap(head).put(kind).putInt(key.length).putInt(covered);
    return cmac.of(head, key, value, from, covered);
  }

  /**
   * Verifies the code and removes it.
   *
   * @throws ForgedRowException when the value was not written under this key, or has changed since
   */
  public byte[] open(byte[] key, byte[] stored) {
    int head = headOf(stored);
    int covered =
        stored[0] == WHOLE
            ? stored.length - head
            : ByteBuffer.wrap(stored).getInt(WHOLE_HEAD_BYTES);
    if (covered < 0 || covered > stored.length - head) {
      throw ForgedRowException.changed(key);
    }
    var code = code(stored[0], key, stored, head, covered);
    int difference = 0;
    for (int at = 0; at < CODE_BYTES; at++) {
      difference |= code[at] ^ stored[1 + at];
    }
    if (difference != 0) {
      throw ForgedRowException.changed(key);
    }
    return Arrays.copyOfRange(stored, head, stored.length);
  }

  private static int headOf(byte[] stored) {
    int head = stored[0] == WHOLE ? WHOLE_HEAD_BYTES : BEGINNING_HEAD_BYTES;
    if (stored.length < head) {
      throw new CorruptRowException("a row that ends within its header");
    }
    return head;
  }

  /** Whether a stored value has a code. */
  public static boolean isBound(byte[] stored) {
    return stored.length > 0 && (stored[0] == WHOLE || stored[0] == BEGINNING);
  }

  /** The length of the code and all else before the value; 0 for a value without a code. */
  static int headBytes(byte[] stored) {
    if (stored.length == 0) {
      return 0;
    }
    return switch (stored[0]) {
      case WHOLE -> WHOLE_HEAD_BYTES;
      case BEGINNING -> BEGINNING_HEAD_BYTES;
      default -> 0;
    };
  }

  /** Removes the code, if any, without verifying it. */
  public static byte[] unchecked(byte[] stored) {
    return isBound(stored) ? Arrays.copyOfRange(stored, headOf(stored), stored.length) : stored;
  }
}
