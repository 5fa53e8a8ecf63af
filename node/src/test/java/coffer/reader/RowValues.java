package coffer.reader;

import static coffer.reader.Primitives.utf8;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.util.Arrays.copyOfRange;

import java.io.ByteArrayOutputStream;
import java.security.GeneralSecurityException;
import javax.crypto.Cipher;
import javax.crypto.KDF;
import javax.crypto.spec.HKDFParameterSpec;
import javax.crypto.spec.IvParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/**
 * Decrypts the values of one group's rows, wherever in a file they are. That needs neither a row's
 * key nor its length, since the tag alone starts the counter: what follows the value comes out as
 * noise.
 */
final class RowValues {
  private static final int TAG_BYTES = 16;
  private static final int ROW_BYTES_MAX = 4 << 10;

  /** The rows of the key ring are JSON, with policies before their materials. */
  private static final int JSON_BYTES_MAX = 40 << 10;

  private final SecretKeySpec key;
  private final Cipher cipher;

  RowValues(byte[] rowKey) {
    try {
      var both =
          KDF.getInstance("HKDF-SHA256")
              .deriveData(
                  HKDFParameterSpec.ofExtract()
                      .addIKM(rowKey)
                      .thenExpand(utf8("coffer/row-cipher/v1"), 64));
      key = new SecretKeySpec(both, 32, 32, "AES");
      cipher = Cipher.getInstance("AES/CTR/NoPadding", "SunJCE");
    } catch (GeneralSecurityException unsupported) {
      throw new IllegalStateException(unsupported);
    }
  }

  /** All that decrypts to something that begins with the version 1, one after the other. */
  byte[] valuesIn(byte[] file) {
    var values = new ByteArrayOutputStream();
    for (int at = 0; at + 2 * TAG_BYTES < file.length; at++) {
      if (file[at] == (byte) 0xb3 || file[at] == (byte) 0xb4) {
        int from = at + 1 + TAG_BYTES + (file[at] == (byte) 0xb4 ? 4 : 0);
        var beginning = decrypted(file, at + 1, from, TAG_BYTES);
        if (beginning[0] == 1) {
          boolean json = new String(beginning, ISO_8859_1).contains("{\"");
          values.writeBytes(decrypted(file, at + 1, from, json ? JSON_BYTES_MAX : ROW_BYTES_MAX));
        }
      }
    }
    return values.toByteArray();
  }

  private byte[] decrypted(byte[] file, int tagAt, int from, int bytes) {
    var counter = copyOfRange(file, tagAt, tagAt + TAG_BYTES);
    counter[8] &= 0x7f;
    counter[12] &= 0x7f;
    try {
      cipher.init(Cipher.DECRYPT_MODE, key, new IvParameterSpec(counter));
      return cipher.doFinal(file, from, Math.min(bytes, file.length - from));
    } catch (GeneralSecurityException unsupported) {
      throw new IllegalStateException(unsupported);
    }
  }
}
