package coffer.node.backup.format;

import coffer.node.backup.place.BackupPlace.Content;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.util.Arrays;
import javax.crypto.Cipher;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.IvParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/**
 * The encryption of a file of the index, which has names and settings in the clear on a node's
 * disk. Each file has a key of its own, derived from the root key and the random name of the file.
 *
 * <p>The plaintext is cut into segments of {@value #SEGMENT_BYTES} bytes, the last of which may be
 * empty. Each is stored as its AES-256-GCM ciphertext and tag; the nonce is 7 zero bytes, the
 * segment's number (u32) and 1 for the last segment, else 0 (u8).
 */
public final class FileCipher {
  static final int SEGMENT_BYTES = 1 << 20;
  private static final int TAG_BYTES = 16;

  private final SecretKeySpec key;

  /**
   * @param key 32 bytes, for one file
   */
  public FileCipher(byte[] key) {
    this.key = new SecretKeySpec(key, "AES");
  }

  private byte[] apply(int mode, int segment, boolean last, byte[] bytes, int length)
      throws IOException {
    try {
      var nonce = nonce(segment, last);
      var cipher = Cipher.getInstance("AES/GCM/NoPadding");
      cipher.init(mode, key, new GCMParameterSpec(8 * TAG_BYTES, nonce));
      return cipher.doFinal(bytes, 0, length);
    } catch (GeneralSecurityException changed) {
      throw new IOException("a file of the backup was changed, or has another root key", changed);
    }
  }

  /** The encrypted content. */
  public Content encrypted(Content plain) {
    long segments = plain.length() / SEGMENT_BYTES + 1;
    return new Content() {
      private byte[] segment = {};
      private int at;
      private int next;

      @Override
      public long length() {
        return plain.length() + segments * TAG_BYTES;
      }

      @Override
      public byte[] read(long offset, int length) throws IOException {
        if (at == segment.length) {
          segment = encrypt(next++);
          at = 0;
        }
        int taken = Math.min(length, segment.length - at);
        at += taken;
        return Arrays.copyOfRange(segment, at - taken, at);
      }

      private byte[] encrypt(int number) throws IOException {
        long from = (long) number * SEGMENT_BYTES;
        int length = (int) Math.min(SEGMENT_BYTES, plain.length() - from);
        var bytes = length == 0 ? new byte[0] : plain.read(from, length);
        return apply(Cipher.ENCRYPT_MODE, number, number + 1 == segments, bytes, length);
      }
    };
  }

  /** Decrypts a whole file. */
  public void decrypt(InputStream from, OutputStream to) throws IOException {
    var segment = from.readNBytes(SEGMENT_BYTES + TAG_BYTES);
    for (int number = 0; ; number++) {
      boolean last = segment.length < SEGMENT_BYTES + TAG_BYTES;
      to.write(apply(Cipher.DECRYPT_MODE, number, last, segment, segment.length));
      if (last) {
        return;
      }
      segment = from.readNBytes(SEGMENT_BYTES + TAG_BYTES);
    }
  }

  /**
   * Decrypts a damaged file without checking its tags, so that a bad byte does not cost a whole
   * segment. The caller must check the result by other means.
   *
   * @param storedBytes the length that the file had when it was written
   */
  public void decryptUnchecked(InputStream from, long storedBytes, OutputStream to)
      throws IOException {
    int fullBytes = SEGMENT_BYTES + TAG_BYTES;
    for (long at = 0; at < storedBytes; at += fullBytes) {
      int length = (int) Math.min(fullBytes, storedBytes - at);
      // GCM is counter mode whose counter begins at 2.
      var counter =
          ByteBuffer.allocate(16).put(nonce((int) (at / fullBytes), length < fullBytes)).putInt(2);
      try {
        var cipher = Cipher.getInstance("AES/CTR/NoPadding");
        cipher.init(Cipher.DECRYPT_MODE, key, new IvParameterSpec(counter.array()));
        var segment = from.readNBytes(length);
        to.write(cipher.doFinal(segment, 0, Math.min(segment.length, length - TAG_BYTES)));
      } catch (GeneralSecurityException unsupported) {
        throw new IllegalStateException(unsupported);
      }
    }
  }

  private static byte[] nonce(int segment, boolean last) {
    return ByteBuffer.allocate(12).position(7).putInt(segment).put((byte) (last ? 1 : 0)).array();
  }
}
