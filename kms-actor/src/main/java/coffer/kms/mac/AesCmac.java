package coffer.kms.mac;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.security.GeneralSecurityException;
import java.util.Arrays;
import javax.crypto.Cipher;
import javax.crypto.spec.IvParameterSpec;
import javax.crypto.spec.SecretKeySpec;
import org.jspecify.annotations.Nullable;

/**
 * AES-CMAC (NIST SP 800-38B, RFC 4493) with a 256-bit key, optimized for messages of a few hundred
 * bytes. The code is the last block of AES-CBC, which the JDK computes with the CPU's AES
 * instructions in half the time of HMAC-SHA-256. Thread-safe.
 */
public final class AesCmac {
  /** Size of a code, and of an AES block, in bytes. */
  public static final int BYTES = 16;

  /** Size of a key in bytes. */
  public static final int KEY_BYTES = 32;

  static final int PADDED = 0x80;
  private static final int REDUCED = 0x87;

  /** Size of the reused buffers in bytes; longer messages get buffers of their own. */
  private static final int KEPT_BYTES_MAX = 4096;

  private static final VarHandle WORDS =
      MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.nativeOrder());

  private final byte[] whole;
  private final byte[] padded;
  private final ThreadLocal<Prepared> prepared;

  private static final class Prepared {
    final Cipher cipher;
    final byte[] message = new byte[KEPT_BYTES_MAX];
    final byte[] encrypted = new byte[KEPT_BYTES_MAX];

    Prepared(Cipher cipher) {
      this.cipher = cipher;
    }
  }

  /**
   * @param key {@value #KEY_BYTES} bytes; copied
   */
  public AesCmac(byte[] key) {
    if (key.length != KEY_BYTES) {
      throw new IllegalArgumentException(
          "key must have " + KEY_BYTES + " bytes, not " + key.length);
    }
    var secret = new SecretKeySpec(key, "AES");
    prepared = ThreadLocal.withInitial(() -> new Prepared(cipher(secret)));
    var zero = new byte[BYTES];
    encrypt(cipher(secret), zero, BYTES, zero);
    whole = doubled(zero);
    padded = doubled(whole);
  }

  private static Cipher cipher(SecretKeySpec key) {
    try {
      var cipher = Cipher.getInstance("AES/CBC/NoPadding", "SunJCE");
      cipher.init(Cipher.ENCRYPT_MODE, key, new IvParameterSpec(new byte[BYTES]));
      return cipher;
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("the JDK lacks AES", e);
    }
  }

  /** Multiplies by two in GF(2^128), which derives the subkeys. */
  static byte[] doubled(byte[] block) {
    var value = ByteBuffer.wrap(block);
    long high = value.getLong(0);
    long low = value.getLong(Long.BYTES);
    return ByteBuffer.allocate(BYTES)
        .putLong(high << 1 | low >>> 63)
        .putLong(low << 1 ^ (high < 0 ? REDUCED : 0))
        .array();
  }

  private static void encrypt(Cipher cipher, byte[] message, int length, byte[] into) {
    try {
      // doFinal resets the cipher to its zero IV.
      cipher.doFinal(message, 0, length, into, 0);
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("AES-CBC failed", e);
    }
  }

  /**
   * Computes the code of the concatenation of a header, a name and a part of a value.
   *
   * @param length number of bytes of {@code value}, beginning at {@code from}
   * @return {@value #BYTES} bytes
   */
  public byte[] of(byte[] head, byte[] name, byte[] value, int from, int length) {
    var own = prepared.get();
    int end = head.length + name.length + length;
    int blocks = Math.max(BYTES, (end + BYTES - 1) / BYTES * BYTES);
    boolean fits = blocks <= KEPT_BYTES_MAX;
    var message = fits ? own.message : new byte[blocks];
    var encrypted = fits ? own.encrypted : new byte[blocks];
    System.arraycopy(head, 0, message, 0, head.length);
    System.arraycopy(name, 0, message, head.length, name.length);
    System.arraycopy(value, from, message, head.length + name.length, length);
    finish(own.cipher, message, end, encrypted);
    return Arrays.copyOfRange(encrypted, blocks - BYTES, blocks);
  }

  /**
   * Computes the code of a part of an array, without allocating.
   *
   * @param mask if not null, a block that is XORed into the end of the message
   * @param code receives the result; may be {@code mask}
   */
  void into(byte[] bytes, int from, int length, byte @Nullable [] mask, byte[] code) {
    var own = prepared.get();
    int done = 0;
    try {
      // The rest has at least a block, for the mask.
      for (int step = KEPT_BYTES_MAX - BYTES; length - done > KEPT_BYTES_MAX; done += step) {
        own.cipher.update(bytes, from + done, step, own.encrypted, 0);
      }
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("AES-CBC failed", e);
    }
    int end = length - done;
    System.arraycopy(bytes, from + done, own.message, 0, end);
    if (mask != null) {
      xor(mask, 0, own.message, end - BYTES, BYTES);
    }
    int blocks = finish(own.cipher, own.message, end, own.encrypted);
    System.arraycopy(own.encrypted, blocks - BYTES, code, 0, BYTES);
  }

  /** Pads and encrypts the end of a message, and returns its padded length. */
  private int finish(Cipher cipher, byte[] message, int end, byte[] encrypted) {
    int blocks = Math.max(BYTES, (end + BYTES - 1) / BYTES * BYTES);
    if (end < blocks) {
      message[end] = (byte) PADDED;
      Arrays.fill(message, end + 1, blocks, (byte) 0);
    }
    xor(end < blocks ? padded : whole, 0, message, blocks - BYTES, BYTES);
    encrypt(cipher, message, blocks, encrypted);
    return blocks;
  }

  /** XORs bytes into others, eight at a time. */
  static void xor(byte[] bytes, int from, byte[] into, int at, int length) {
    int done = 0;
    for (; done <= length - Long.BYTES; done += Long.BYTES) {
      long both = (long) WORDS.get(bytes, from + done) ^ (long) WORDS.get(into, at + done);
      WORDS.set(into, at + done, both);
    }
    for (; done < length; done++) {
      into[at + done] ^= bytes[from + done];
    }
  }
}
