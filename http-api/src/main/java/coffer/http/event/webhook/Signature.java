package coffer.http.event.webhook;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.security.GeneralSecurityException;
import java.util.Base64;
import java.util.Optional;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/**
 * The signature of Standard Webhooks (standardwebhooks.com): HMAC-SHA256 of {@code
 * ID.TIMESTAMP.BODY}. For one thread.
 */
public final class Signature {
  /** What a key starts with; base64 follows. */
  public static final String KEY_PREFIX = "whsec_";

  private static final String ALGORITHM = "HmacSHA256";
  private static final int KEY_BYTES_MIN = 24;
  private static final int KEY_BYTES_MAX = 64;

  private final Mac mac;

  private Signature(byte[] key) {
    try {
      mac = Mac.getInstance(ALGORITHM);
      mac.init(new SecretKeySpec(key, ALGORITHM));
    } catch (GeneralSecurityException impossible) {
      throw new IllegalStateException("every Java runtime has " + ALGORITHM, impossible);
    }
  }

  /** Empty unless the key is {@link #KEY_PREFIX} and 24 to 64 bytes in base64. */
  public static Optional<Signature> withKey(String key) {
    if (!key.startsWith(KEY_PREFIX)) {
      return Optional.empty();
    }
    try {
      return Optional.of(Base64.getDecoder().decode(key.substring(KEY_PREFIX.length())))
          .filter(bytes -> bytes.length >= KEY_BYTES_MIN && bytes.length <= KEY_BYTES_MAX)
          .map(Signature::new);
    } catch (IllegalArgumentException notBase64) {
      return Optional.empty();
    }
  }

  /** The value of the header {@code webhook-signature}. */
  String of(String id, long seconds, byte[] body) {
    mac.update((id + "." + seconds + ".").getBytes(US_ASCII));
    return "v1," + Base64.getEncoder().encodeToString(mac.doFinal(body));
  }
}
