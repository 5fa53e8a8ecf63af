package coffer.kms.envelope;

import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.Objects;
import javax.crypto.Cipher;

/** The decryptor of streams with a single layer of encryption. */
public final class SegmentDecryptor implements StreamDecryptor {
  private final Segments segments;
  private final SegmentCipher cipher;

  /**
   * @param key the stream's data key; may be closed afterwards
   * @throws TamperedException if the key or the binding does not belong to the stream
   */
  public SegmentDecryptor(StreamHeader header, DataKey key, KeyBinding binding) {
    this(header, key, binding, Segments.ONE_LAYER, new LongStreamGcm());
  }

  /** A maker of decryptors, as by the constructor. */
  @FunctionalInterface
  public interface Factory {
    StreamDecryptor of(StreamHeader header, DataKey key, KeyBinding binding);
  }

  /** For many short streams. Their decryptors share a cipher, so only one may be used at a time. */
  public static Factory sharingACipher() {
    var gcm = new LongStreamGcm();
    return (header, key, binding) ->
        new SegmentDecryptor(header, key, binding, Segments.ONE_LAYER, gcm);
  }

  /** Creates the decryptor of one of several layers. */
  static SegmentDecryptor layer(
      StreamHeader header, DataKey key, KeyBinding binding, Segments segments, Gcm gcm) {
    return new SegmentDecryptor(header, key, binding, segments, gcm);
  }

  private SegmentDecryptor(
      StreamHeader header, DataKey key, KeyBinding binding, Segments segments, Gcm gcm) {
    this.segments = segments;
    byte[] bound = binding.bytes();
    StreamKeys keys = StreamKeys.derive(key, header.salt(), bound);
    if (!MessageDigest.isEqual(keys.commitment(), header.commitment())) {
      throw new TamperedException("the data key does not match the stream");
    }
    cipher = new SegmentCipher(gcm, keys, header.noncePrefix(), bound);
  }

  @Override
  public Segments segments() {
    return segments;
  }

  @Override
  public int open(
      long index, byte[] stored, int offset, int length, boolean last, byte[] out, int outOffset) {
    Objects.checkFromIndexSize(offset, length, stored.length);
    int plainLength = length - Segments.TAG_BYTES;
    if (plainLength < 0 || !segments.isValidLength(index, plainLength, last)) {
      throw tampered(index);
    }
    Objects.checkFromIndexSize(outOffset, plainLength, out.length);
    try {
      cipher.run(Cipher.DECRYPT_MODE, index, last, stored, offset, length, out, outOffset);
      return plainLength;
    } catch (GeneralSecurityException e) {
      Arrays.fill(out, outOffset, outOffset + plainLength, (byte) 0);
      throw tampered(index);
    }
  }

  private static TamperedException tampered(long index) {
    return new TamperedException("segment " + index + " failed authentication");
  }
}
