package coffer.kms.mac;

import static coffer.kms.mac.AesCmac.BYTES;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.security.GeneralSecurityException;
import java.util.Arrays;
import java.util.Objects;
import java.util.Optional;
import javax.crypto.Cipher;
import javax.crypto.spec.SecretKeySpec;

/**
 * AES-256-SIV (RFC 5297) with one string of associated data: authenticated encryption without a
 * nonce. Equal inputs give equal results, and nothing else shows but the length. A sealed message
 * is its {@value #TAG_BYTES}-byte tag and then its ciphertext. Thread-safe.
 */
public final class AesSiv {
  /** Size of a key in bytes: that of the code, then that of the cipher. */
  public static final int KEY_BYTES = 2 * AesCmac.KEY_BYTES;

  /** How many bytes longer a sealed message is than its plaintext. */
  public static final int TAG_BYTES = BYTES;

  private static final int STREAM_BYTES = 2048;

  /** The RFC clears two bits of the counter, so that its lower half never overflows. */
  private static final long COUNTER_BITS = 0x7fffffff7fffffffL;

  private static final VarHandle HALVES =
      MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.BIG_ENDIAN);

  private final AesCmac cmac;
  private final byte[] start;
  private final ThreadLocal<Prepared> prepared;

  private static final class Prepared {
    final Cipher cipher;
    final byte[] code = new byte[BYTES];
    final byte[] counters = new byte[STREAM_BYTES];
    final byte[] stream = new byte[STREAM_BYTES];

    /** The JDK's counter mode would have to be initialized for each message, which costs more. */
    Prepared(SecretKeySpec key) {
      try {
        cipher = Cipher.getInstance("AES/ECB/NoPadding", "SunJCE");
        cipher.init(Cipher.ENCRYPT_MODE, key);
      } catch (GeneralSecurityException e) {
        throw new IllegalStateException("the JDK lacks AES", e);
      }
    }
  }

  /**
   * @param key {@value #KEY_BYTES} bytes; copied
   */
  public AesSiv(byte[] key) {
    if (key.length != KEY_BYTES) {
      throw new IllegalArgumentException(
          "key must have " + KEY_BYTES + " bytes, not " + key.length);
    }
    cmac = new AesCmac(Arrays.copyOf(key, AesCmac.KEY_BYTES));
    var secret = new SecretKeySpec(key, AesCmac.KEY_BYTES, AesCmac.KEY_BYTES, "AES");
    prepared = ThreadLocal.withInitial(() -> new Prepared(secret));
    var zero = new byte[BYTES];
    cmac.into(zero, 0, BYTES, null, zero);
    start = AesCmac.doubled(zero);
  }

  /** Returns the tag and the ciphertext. */
  public byte[] seal(byte[] associated, byte[] plain) {
    var sealed = new byte[TAG_BYTES + plain.length];
    System.arraycopy(plain, 0, sealed, TAG_BYTES, plain.length);
    sealInPlace(associated, sealed, 0, plain.length);
    return sealed;
  }

  /**
   * Encrypts a part of an array.
   *
   * @param at where the tag goes; {@code length} bytes of plaintext follow that room
   */
  public void sealInPlace(byte[] associated, byte[] bytes, int at, int length) {
    Objects.checkFromIndexSize(at + TAG_BYTES, length, bytes.length);
    var own = prepared.get();
    code(associated, bytes, at + TAG_BYTES, length, own.code);
    System.arraycopy(own.code, 0, bytes, at, TAG_BYTES);
    crypt(own, bytes, at, bytes, at + TAG_BYTES, length);
  }

  /** The plaintext; empty unless this key has sealed these bytes with this associated data. */
  public Optional<byte[]> open(byte[] associated, byte[] sealed) {
    if (sealed.length < TAG_BYTES) {
      return Optional.empty();
    }
    var plain = Arrays.copyOfRange(sealed, TAG_BYTES, sealed.length);
    return openInPlace(associated, sealed, 0, plain, plain.length)
        ? Optional.of(plain)
        : Optional.empty();
  }

  /**
   * Decrypts the first {@code length} bytes of {@code text}.
   *
   * @param at where the tag is in {@code tag}
   * @return false, with these bytes zeroed, if they are not authentic
   */
  public boolean openInPlace(byte[] associated, byte[] tag, int at, byte[] text, int length) {
    Objects.checkFromIndexSize(0, length, text.length);
    var own = prepared.get();
    crypt(own, tag, at, text, 0, length);
    code(associated, text, 0, length, own.code);
    long difference =
        (half(own.code, 0) ^ half(tag, at))
            | (half(own.code, Long.BYTES) ^ half(tag, at + Long.BYTES));
    if (difference != 0) {
      Arrays.fill(text, 0, length, (byte) 0);
    }
    return difference == 0;
  }

  private static long half(byte[] bytes, int at) {
    return (long) HALVES.get(bytes, at);
  }

  /** The RFC's function S2V. */
  private void code(byte[] associated, byte[] plain, int from, int length, byte[] code) {
    cmac.into(associated, 0, associated.length, null, code);
    AesCmac.xor(start, 0, code, 0, BYTES);
    if (length >= BYTES) {
      cmac.into(plain, from, length, code, code);
    } else {
      var block = AesCmac.doubled(code);
      AesCmac.xor(plain, from, block, 0, length);
      block[length] ^= (byte) AesCmac.PADDED;
      cmac.into(block, 0, BYTES, null, code);
    }
  }

  /** Counter mode, beginning at the tag. */
  private static void crypt(Prepared own, byte[] tag, int at, byte[] text, int from, int length) {
    long high = half(tag, at);
    long low = half(tag, at + Long.BYTES) & COUNTER_BITS;
    for (int done = 0; done < length; done += STREAM_BYTES) {
      int step = Math.min(STREAM_BYTES, length - done);
      int filled = 0;
      for (; filled < step; filled += BYTES) {
        HALVES.set(own.counters, filled, high);
        HALVES.set(own.counters, filled + Long.BYTES, low++);
      }
      try {
        own.cipher.update(own.counters, 0, filled, own.stream, 0);
      } catch (GeneralSecurityException e) {
        throw new IllegalStateException("AES failed", e);
      }
      AesCmac.xor(own.stream, 0, text, from + done, step);
    }
  }
}
