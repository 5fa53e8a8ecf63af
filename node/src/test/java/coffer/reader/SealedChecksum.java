package coffer.reader;

import static coffer.reader.Primitives.utf8;

import java.security.GeneralSecurityException;
import java.util.Base64;
import javax.crypto.KDF;
import javax.crypto.spec.HKDFParameterSpec;

/** Opens the checksum in the row of an extent. */
final class SealedChecksum {
  private SealedChecksum() {}

  /**
   * @param dataKeys of the stream; with two layers the inner one first
   * @return the value in base64
   */
  static String open(byte[] dataKeys, String algorithm, String stored)
      throws GeneralSecurityException {
    if (!stored.startsWith("*")) {
      return stored;
    }
    var value = Base64.getDecoder().decode(stored.substring(1));
    var pad =
        KDF.getInstance("HKDF-SHA256")
            .deriveData(
                HKDFParameterSpec.ofExtract()
                    .addSalt(utf8("coffer/checksum-key/v1"))
                    .addIKM(dataKeys)
                    .thenExpand(utf8(algorithm), value.length));
    for (int at = 0; at < value.length; at++) {
      value[at] = (byte) (value[at] ^ pad[at]);
    }
    return Base64.getEncoder().encodeToString(value);
  }
}
