package coffer.node.backup.format;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import coffer.node.backup.place.BackupPlace.Content;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.Arrays;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Files of the index, encrypted and decrypted. */
final class FileCipherTest {
  private static final int SEGMENT = FileCipher.SEGMENT_BYTES;

  private final FileCipher cipher = new FileCipher(new byte[32]);

  private byte[] encrypted(byte[] plain, int slice) throws IOException {
    var content = cipher.encrypted(Content.of(plain, plain.length));
    var bytes = new ByteArrayOutputStream();
    while (bytes.size() < content.length()) {
      long rest = content.length() - bytes.size();
      bytes.write(content.read(bytes.size(), (int) Math.min(slice, rest)));
    }
    return bytes.toByteArray();
  }

  private byte[] decrypted(byte[] bytes) throws IOException {
    var plain = new ByteArrayOutputStream();
    cipher.decrypt(new ByteArrayInputStream(bytes), plain);
    return plain.toByteArray();
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1, SEGMENT - 1, SEGMENT, SEGMENT + 1, 2 * SEGMENT})
  void anyLengthComesBack(int length) throws Exception {
    var plain = new byte[length];
    new Random(length).nextBytes(plain);
    var encrypted = encrypted(plain, 700_000);
    assertArrayEquals(encrypted, encrypted(plain, 4 << 20));
    assertEquals(length + 16L * (length / SEGMENT + 1), encrypted.length);
    assertArrayEquals(plain, decrypted(encrypted));
  }

  @Test
  void changedOrTruncatedFileIsRejected() throws Exception {
    var encrypted = encrypted(new byte[SEGMENT + 5], 4 << 20);
    var shortened = Arrays.copyOf(encrypted, SEGMENT + 16);
    assertThrows(IOException.class, () -> decrypted(shortened));
    encrypted[7] ^= 1;
    assertThrows(IOException.class, () -> decrypted(encrypted));
  }
}
