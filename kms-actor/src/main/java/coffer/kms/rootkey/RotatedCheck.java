package coffer.kms.rootkey;

import coffer.kms.envelope.TamperedException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * The format of {@code root-key.check} after a rotation. Earlier releases refuse its version.
 *
 * <pre>
 *  0   1  version, 3
 *  1  16  fingerprint of the present key in ASCII, for messages
 * 17      wrapped by the present key: u8 stage, u8 age of the shared key, then the earlier keys,
 *         the newest first
 * </pre>
 */
final class RotatedCheck {
  static final byte VERSION = 3;

  /** Limit of the earlier keys, whose ages are one byte. */
  static final int EARLIER_MAX = 255;

  private static final String PURPOSE = "earlier-root-keys";
  private static final int WRAPPED_OFFSET = 1 + RootKey.FINGERPRINT_CHARS;

  private RotatedCheck() {}

  static boolean is(byte[] content) {
    return content.length > WRAPPED_OFFSET && content[0] == VERSION;
  }

  static byte[] encode(RootKey key, List<RootKey> earlier, Rotation rotation) {
    var plain = ByteBuffer.allocate(2 + earlier.size() * RootKey.BYTES);
    plain.put((byte) rotation.stage().ordinal()).put((byte) rotation.sharedAge());
    for (var each : earlier) {
      var bytes = each.copy();
      plain.put(bytes);
      Arrays.fill(bytes, (byte) 0);
    }
    var wrapped = key.alone().wrap(PURPOSE, plain.array());
    Arrays.fill(plain.array(), (byte) 0);
    return ByteBuffer.allocate(WRAPPED_OFFSET + wrapped.length)
        .put(VERSION)
        .put(key.fingerprint().getBytes(StandardCharsets.US_ASCII))
        .put(wrapped)
        .array();
  }

  /** Whether the content names this key as the present one. */
  static boolean names(RootKey key, byte[] content) {
    return is(content) && fingerprint(content).equals(key.fingerprint());
  }

  private static String fingerprint(byte[] content) {
    return new String(content, 1, RootKey.FINGERPRINT_CHARS, StandardCharsets.US_ASCII);
  }

  /**
   * Returns the key with its earlier ones.
   *
   * @param file where the content is from, for messages
   * @throws RootKeyException if it is not the present key
   */
  static RootKey decode(RootKey key, byte[] content, Path file) {
    if (!names(key, content)) {
      throw new RootKeyException(
          "this is not the root key of the data folder %s: that was rotated to key %s, and this is %s"
              .formatted(file.getParent(), fingerprint(content), key.fingerprint()));
    }
    byte[] plain;
    try {
      plain =
          key.alone().unwrap(PURPOSE, Arrays.copyOfRange(content, WRAPPED_OFFSET, content.length));
    } catch (TamperedException damaged) {
      throw new RootKeyException(file + " is damaged: restore it from a copy", damaged);
    }
    var earlier = new ArrayList<RootKey>();
    var bytes = new byte[RootKey.BYTES];
    var in = ByteBuffer.wrap(plain);
    var rotation = new Rotation(Rotation.Stage.values()[in.get()], Byte.toUnsignedInt(in.get()));
    while (in.hasRemaining()) {
      in.get(bytes);
      earlier.add(RootKey.copyOf(bytes));
    }
    Arrays.fill(bytes, (byte) 0);
    Arrays.fill(plain, (byte) 0);
    return key.after(earlier, rotation);
  }
}
