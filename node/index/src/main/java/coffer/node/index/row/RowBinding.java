package coffer.node.index.row;

import coffer.kms.envelope.Hkdf;
import coffer.kms.mac.AesCmac;
import coffer.kms.mac.AesSiv;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/**
 * The encryption of one group's rows, under a key that is not on the disk. It also binds each value
 * to its row's key. A value on disk is then
 *
 * <pre>
 * form     u8: b3 where all of the value is covered, b4 where its beginning is
 * tag      16 bytes, of AES-SIV with the form and the row's key as associated data
 * covered  u32, only of form b4
 * value    the covered bytes encrypted, then the others
 * </pre>
 *
 * Only the ciphertext within an extent's row is not covered, since it has authentication tags of
 * its own, and the commitment to its key is covered. Equal rows have equal bytes on every node.
 *
 * <p>The forms b1 and b2 of earlier releases have the value in the clear, and as their tag
 * AES-CMAC(form | u32 length of the row's key | u32 covered | row's key | covered bytes). The row
 * of the position keeps the form b1, since a start reads it before it has the key. No plain value
 * begins with one of the four bytes, so that values without a tag can be recognized.
 */
public final class RowBinding {
  /** Length of a key in bytes. */
  public static final int KEY_BYTES = AesCmac.KEY_BYTES;

  private static final byte[] CIPHER_PURPOSE =
      "coffer/row-cipher/v1".getBytes(StandardCharsets.US_ASCII);

  private static final byte CLEAR_WHOLE = (byte) 0xb1;
  private static final byte WHOLE = (byte) 0xb3;
  private static final byte BEGINNING = (byte) 0xb4;
  private static final int TAG_BYTES = AesSiv.TAG_BYTES;
  private static final int WHOLE_HEAD_BYTES = 1 + TAG_BYTES;
  private static final int BEGINNING_HEAD_BYTES = WHOLE_HEAD_BYTES + Integer.BYTES;

  private final AesCmac cmac;
  private final AesSiv cipher;

  /**
   * @param key {@value #KEY_BYTES} secret bytes, for the rows of one group alone
   */
  public RowBinding(byte[] key) {
    cmac = new AesCmac(key);
    cipher = new AesSiv(Hkdf.derive(new byte[0], key, CIPHER_PURPOSE, AesSiv.KEY_BYTES));
  }

  /** Gives a value its form on disk. */
  public byte[] bind(byte[] key, byte[] value) {
    if (staysClear(key)) {
      return bindInClear(key, value);
    }
    int covered = key[0] == RowKeys.EXTENT ? ExtentCodec.beforeCiphertext(value) : value.length;
    byte form = covered == value.length ? WHOLE : BEGINNING;
    var bound = withHead(form, value);
    int tagAt = bound.length - value.length - TAG_BYTES;
    cipher.sealInPlace(associated(form, key), bound, tagAt, covered);
    if (form == BEGINNING) {
      System.arraycopy(bound, tagAt, bound, 1, TAG_BYTES);
      ByteBuffer.wrap(bound).putInt(WHOLE_HEAD_BYTES, covered);
    }
    return bound;
  }

  private static boolean staysClear(byte[] key) {
    return key.length == 1 && key[0] == RowKeys.META;
  }

  /** Authenticates a value without encrypting it. */
  public byte[] bindInClear(byte[] key, byte[] value) {
    var bound = withHead(CLEAR_WHOLE, value);
    System.arraycopy(code(CLEAR_WHOLE, key, value, value.length), 0, bound, 1, TAG_BYTES);
    return bound;
  }

  private static byte[] withHead(byte form, byte[] value) {
    int head = headBytes(form);
    var bound = new byte[head + value.length];
    bound[0] = form;
    System.arraycopy(value, 0, bound, head, value.length);
    return bound;
  }

  private static int headBytes(byte form) {
    return form == WHOLE || form == CLEAR_WHOLE ? WHOLE_HEAD_BYTES : BEGINNING_HEAD_BYTES;
  }

  private static byte[] associated(byte form, byte[] key) {
    var associated = new byte[1 + key.length];
    associated[0] = form;
    System.arraycopy(key, 0, associated, 1, key.length);
    return associated;
  }

  private byte[] code(byte form, byte[] key, byte[] value, int covered) {
    var head = new byte[1 + 2 * Integer.BYTES];
    ByteBuffer.wrap(head).put(form).putInt(key.length).putInt(covered);
    return cmac.of(head, key, value, 0, covered);
  }

  /**
   * The value of a row that {@link #isBound}.
   *
   * @throws ForgedRowException when it was not written under this key, or has changed since
   */
  public byte[] open(byte[] key, byte[] stored) {
    var value = withoutHead(stored);
    int covered =
        stored.length - value.length == WHOLE_HEAD_BYTES
            ? value.length
            : ByteBuffer.wrap(stored).getInt(WHOLE_HEAD_BYTES);
    if (covered < 0 || covered > value.length) {
      throw ForgedRowException.changed(key);
    }
    boolean authentic =
        isEncrypted(stored)
            ? cipher.openInPlace(associated(stored[0], key), stored, 1, value, covered)
            : hasTag(stored, code(stored[0], key, value, covered));
    if (!authentic) {
      throw ForgedRowException.changed(key);
    }
    return value;
  }

  private static boolean hasTag(byte[] stored, byte[] code) {
    int difference = 0;
    for (int at = 0; at < TAG_BYTES; at++) {
      difference |= code[at] ^ stored[1 + at];
    }
    return difference == 0;
  }

  private static byte[] withoutHead(byte[] stored) {
    int head = headBytes(stored[0]);
    if (stored.length < head) {
      throw new CorruptRowException("a row that ends within its header");
    }
    return Arrays.copyOfRange(stored, head, stored.length);
  }

  /** Whether a stored value has a tag. */
  public static boolean isBound(byte[] stored) {
    return stored.length > 0 && stored[0] >= CLEAR_WHOLE && stored[0] <= BEGINNING;
  }

  /** Whether a stored value cannot be read without the key. */
  public static boolean isEncrypted(byte[] stored) {
    return stored.length > 0 && (stored[0] == WHOLE || stored[0] == BEGINNING);
  }

  /** Whether a stored value has the form that {@link #bind} gives to its row. */
  public static boolean isCurrent(byte[] key, byte[] stored) {
    return staysClear(key) ? isBound(stored) : isEncrypted(stored);
  }

  /**
   * Removes the tag, if any, without verifying it.
   *
   * @throws CorruptRowException when the value is encrypted
   */
  public static byte[] unchecked(byte[] stored) {
    if (isEncrypted(stored)) {
      throw new CorruptRowException("an encrypted row, and no key for it");
    }
    return isBound(stored) ? withoutHead(stored) : stored;
  }
}
