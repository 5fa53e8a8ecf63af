package coffer.node.cli.login;

import coffer.store.checksum.Hashes;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.util.Base64;

/**
 * The random values that tie a provider's answers to one sign-in.
 *
 * @param verifier of PKCE, RFC 7636
 */
record Attempt(String state, String nonce, String verifier) {
  private static final SecureRandom RANDOM = new SecureRandom();

  static Attempt fresh() {
    return new Attempt(random(), random(), random());
  }

  String challenge() {
    var bytes = verifier.getBytes(StandardCharsets.US_ASCII);
    return encoded(Hashes.sha256().digest(bytes));
  }

  private static String random() {
    var bytes = new byte[32];
    RANDOM.nextBytes(bytes);
    return encoded(bytes);
  }

  private static String encoded(byte[] bytes) {
    return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
  }

  @Override
  public String toString() {
    return "Attempt";
  }
}
