package coffer.kms.mac;

import java.security.GeneralSecurityException;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/** HMAC with SHA-256 (RFC 2104), computed by the JDK's SunJCE provider. */
public final class HmacSha256 {
  private static final String ALGORITHM = "HmacSHA256";
  private static final String PROVIDER = "SunJCE";

  /** Never has a key. A copy of it costs a fraction of a search for the provider. */
  private static final Mac BLANK = blank();

  private HmacSha256() {}

  private static Mac blank() {
    try {
      return Mac.getInstance(ALGORITHM, PROVIDER);
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("the JDK lacks " + ALGORITHM, e);
    }
  }

  /**
   * Computes the code of the concatenated parts.
   *
   * @param key not empty
   * @return 32 bytes
   */
  public static byte[] of(byte[] key, byte[]... parts) {
    try {
      var mac = (Mac) BLANK.clone();
      mac.init(new SecretKeySpec(key, ALGORITHM));
      for (var part : parts) {
        mac.update(part);
      }
      return mac.doFinal();
    } catch (GeneralSecurityException | CloneNotSupportedException e) {
      throw new IllegalStateException("the JDK lacks " + ALGORITHM, e);
    }
  }
}
