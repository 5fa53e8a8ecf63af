package coffer.policy;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;

/**
 * The canonical user ID of an account: 64 hex digits derived from the account ID. S3 shows it as
 * the owner of buckets and objects, and bucket policies may name the account by it.
 */
public final class CanonicalUser {
  private CanonicalUser() {}

  /**
   * @param account twelve digits
   */
  public static String idOf(String account) {
    return sha256("coffer canonical user " + account);
  }

  /** The digest of a text in hex. */
  static String sha256(String text) {
    try {
      var digest = MessageDigest.getInstance("SHA-256");
      return HexFormat.of().formatHex(digest.digest(text.getBytes(StandardCharsets.UTF_8)));
    } catch (NoSuchAlgorithmException impossible) {
      throw new IllegalStateException("SHA-256 is not available", impossible);
    }
  }
}
