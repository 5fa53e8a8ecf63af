package coffer.store.identity;

import coffer.kms.mac.HmacSha256;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonInclude.Include;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import org.jspecify.annotations.Nullable;

/**
 * The access key that asked for temporary credentials, so that they end when it is deactivated,
 * removed or gets another secret.
 *
 * @param check the HMAC-SHA256 of a fixed text under the secret, in base64
 * @param generation that of the key; null for the first
 */
public record IssuingKey(
    String accessKeyId, String check, @JsonInclude(Include.NON_NULL) @Nullable Long generation) {
  private static final byte[] TEXT = "coffer issuing key 1".getBytes(StandardCharsets.US_ASCII);

  public static IssuingKey of(Identities.AccessKey key) {
    var check = HmacSha256.of(key.secret().getBytes(StandardCharsets.UTF_8), TEXT);
    return new IssuingKey(
        key.accessKeyId(),
        Base64.getEncoder().encodeToString(check),
        key.generation() == 0 ? null : key.generation());
  }

  /** Whether a key is this one, with the same secret, and was active all the time. */
  boolean isOf(Identities.AccessKey key) {
    return equals(of(key));
  }

  @Override
  public String toString() {
    return "IssuingKey[" + accessKeyId + "]";
  }
}
