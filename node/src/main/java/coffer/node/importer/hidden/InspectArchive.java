package coffer.node.importer.hidden;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PushbackInputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.security.GeneralSecurityException;
import java.util.function.BiConsumer;
import java.util.zip.ZipInputStream;
import javax.crypto.Cipher;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/**
 * The ZIP archive in an answer of MinIO's {@code inspect-data}, the API of {@code mc support
 * inspect}. The answer is the byte 1, an AES key, and the archive in GCM fragments under that key.
 * The last fragment is marked, so an answer that was cut off fails instead of showing fewer files.
 */
final class InspectArchive extends InputStream {
  private static final int KEY_BYTES = 32;
  private static final int NONCE_BYTES = 12;
  private static final int TAG_BYTES = 16;
  private static final int FRAGMENT_BYTES = (16 << 10) + TAG_BYTES;
  private static final int FILE_BYTES_MAX = 8 << 20;
  private static final byte LAST = (byte) 0x80;

  private final PushbackInputStream answer;
  private final SecretKeySpec key;
  private final byte[] streamTag;
  private ByteArrayInputStream fragment = new ByteArrayInputStream(new byte[0]);
  private int sequence;
  private boolean ended;

  private InspectArchive(byte[] head, InputStream answer) throws IOException {
    this.answer = new PushbackInputStream(answer);
    key = new SecretKeySpec(head, 1, KEY_BYTES, "AES");
    streamTag = crypt(Cipher.ENCRYPT_MODE, new byte[0], new byte[0]);
  }

  /** Passes on the name of each file, and at most its first 8 MiB. False for another format. */
  static boolean forEachFile(InputStream answer, BiConsumer<String, byte[]> files)
      throws IOException {
    var head = answer.readNBytes(1 + KEY_BYTES);
    if (head.length <= KEY_BYTES || head[0] != 1) {
      return false;
    }
    var archive = new InspectArchive(head, answer);
    try (var zip = new ZipInputStream(archive)) {
      for (var entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
        files.accept(entry.getName(), zip.readNBytes(FILE_BYTES_MAX));
      }
      archive.transferTo(OutputStream.nullOutputStream());
      return true;
    }
  }

  @Override
  public int read() throws IOException {
    return unread().read();
  }

  @Override
  public int read(byte[] buffer, int offset, int length) throws IOException {
    return unread().read(buffer, offset, length);
  }

  private InputStream unread() throws IOException {
    if (fragment.available() == 0 && !ended) {
      var sealed = answer.readNBytes(FRAGMENT_BYTES);
      int next = answer.read();
      ended = next < 0;
      if (!ended) {
        answer.unread(next);
      }
      var associated = ByteBuffer.allocate(1 + TAG_BYTES).put(ended ? LAST : 0).put(streamTag);
      fragment = new ByteArrayInputStream(crypt(Cipher.DECRYPT_MODE, associated.array(), sealed));
    }
    return fragment;
  }

  private byte[] crypt(int mode, byte[] associated, byte[] input) throws IOException {
    var nonce = ByteBuffer.allocate(NONCE_BYTES).order(ByteOrder.LITTLE_ENDIAN);
    nonce.putInt(NONCE_BYTES - Integer.BYTES, sequence++);
    try {
      var cipher = Cipher.getInstance("AES/GCM/NoPadding");
      cipher.init(mode, key, new GCMParameterSpec(TAG_BYTES * Byte.SIZE, nonce.array()));
      cipher.updateAAD(associated);
      return cipher.doFinal(input);
    } catch (GeneralSecurityException damaged) {
      throw new IOException("its archive is damaged or incomplete", damaged);
    }
  }
}
