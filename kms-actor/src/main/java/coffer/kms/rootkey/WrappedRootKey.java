package coffer.kms.rootkey;

import coffer.kms.envelope.KeyWrap;
import coffer.kms.envelope.TamperedException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.zip.CRC32C;

/**
 * The format of a root key that a {@link WrappingKey} protects. The module or service wraps a
 * random key only, under which the root key is encrypted here: so it never sees the root key, and
 * neither does who listens to it.
 *
 * <pre>
 *  0   1  version, 1
 *  1   1  place of the wrapping key: 1 PKCS#11 module, 2 transit key, 3 KMS, 4 command
 *  2   2  length of its name
 *  4      its name in UTF-8, for messages
 *      2  length of the wrapped key
 *         a random 256-bit key, as the module or service wrapped it
 *     61  the root key, wrapped by {@link KeyWrap} under the random key; all bytes before are authenticated
 *      4  CRC32C of all bytes before, which tells damage from a wrong key
 * </pre>
 *
 * Integers are big-endian.
 */
final class WrappedRootKey {
  /** Limit of a wrapped key; that of AWS KMS is 6144. */
  static final int WRAPPED_BYTES_MAX = 8 << 10;

  private static final int VERSION = 1;
  private static final int NAME_BYTES_MAX = 1024;
  private static final int CHECK_BYTES = 4;

  /** Limit of the whole file. */
  static final int BYTES_MAX = WRAPPED_BYTES_MAX + NAME_BYTES_MAX + 128;

  private final byte[] content;
  private final WrappingKey.Kind kind;
  private final String by;
  private final byte[] wrappedKey;
  private final int rootKeyOffset;

  /**
   * Parses the file.
   *
   * @throws TamperedException if it is damaged
   */
  WrappedRootKey(byte[] content) {
    this.content = content;
    int end = content.length - CHECK_BYTES;
    if (!isWrapped(content)) {
      throw damaged();
    }
    var in = ByteBuffer.wrap(content, 0, end);
    try {
      int version = in.get();
      int code = in.get() - 1;
      if (version != VERSION || code < 0 || code >= WrappingKey.Kind.values().length) {
        throw damaged();
      }
      kind = WrappingKey.Kind.values()[code];
      by = new String(bytes(in), StandardCharsets.UTF_8);
      wrappedKey = bytes(in);
    } catch (BufferUnderflowException cut) {
      throw damaged();
    }
    rootKeyOffset = in.position();
  }

  /** Whether the content has the checksum of this format. */
  static boolean isWrapped(byte[] content) {
    int end = content.length - CHECK_BYTES;
    return end > 0 && ByteBuffer.wrap(content).getInt(end) == checksum(content, end);
  }

  private static byte[] bytes(ByteBuffer in) {
    int length = Short.toUnsignedInt(in.getShort());
    if (length > in.remaining()) {
      throw damaged();
    }
    var bytes = new byte[length];
    in.get(bytes);
    return bytes;
  }

  /**
   * Encrypts a root key.
   *
   * @param by what wrapped the key
   * @param key 32 random bytes
   * @param wrappedKey the same, wrapped
   */
  static byte[] encode(
      byte[] rootKey, WrappingKey by, byte[] key, byte[] wrappedKey, SecureRandom random) {
    if (wrappedKey.length == 0 || wrappedKey.length > WRAPPED_BYTES_MAX) {
      throw new RootKeyException(
          by.name()
              + " made "
              + wrappedKey.length
              + " bytes of a key of 32: that is not supported");
    }
    var name = by.name().getBytes(StandardCharsets.UTF_8);
    int nameBytes = Math.min(name.length, NAME_BYTES_MAX);
    int head = 4 + nameBytes + 2 + wrappedKey.length;
    var out = ByteBuffer.allocate(head + KeyWrap.WRAPPED_BYTES + CHECK_BYTES);
    out.put((byte) VERSION).put((byte) (by.kind().ordinal() + 1));
    out.putShort((short) nameBytes).put(name, 0, nameBytes);
    out.putShort((short) wrappedKey.length).put(wrappedKey);
    out.put(KeyWrap.wrap(key, rootKey, Arrays.copyOf(out.array(), head), random));
    return out.putInt(checksum(out.array(), out.position())).array();
  }

  private static int checksum(byte[] content, int end) {
    var crc = new CRC32C();
    crc.update(content, 0, end);
    return (int) crc.getValue();
  }

  WrappingKey.Kind kind() {
    return kind;
  }

  /** The name of the key that wrapped this one. */
  String by() {
    return by;
  }

  byte[] wrappedKey() {
    return wrappedKey;
  }

  /**
   * Decrypts the root key.
   *
   * @param key the unwrapped {@link #wrappedKey}
   * @throws TamperedException if it is another one
   */
  byte[] open(byte[] key) {
    if (key.length != KeyWrap.KEY_BYTES) {
      throw damaged();
    }
    return KeyWrap.unwrap(
        key,
        Arrays.copyOfRange(content, rootKeyOffset, content.length - CHECK_BYTES),
        Arrays.copyOf(content, rootKeyOffset));
  }

  private static TamperedException damaged() {
    return new TamperedException("the wrapped root key is damaged or has an unknown version");
  }
}
