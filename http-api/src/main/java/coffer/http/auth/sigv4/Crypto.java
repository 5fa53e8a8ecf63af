package coffer.http.auth.sigv4;

import coffer.kms.mac.HmacSha256;
import coffer.store.checksum.Hashes;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.HexFormat;

/** The cryptographic primitives of SigV4: HMAC-SHA256, SHA-256 and constant-time comparison. */
final class Crypto {
  private static final HexFormat HEX = HexFormat.of();

  private Crypto() {}

  static byte[] hmac(byte[] key, String text) {
    return HmacSha256.of(key, text.getBytes(StandardCharsets.UTF_8));
  }

  static String hmacHex(byte[] key, String text) {
    return HEX.formatHex(hmac(key, text));
  }

  static String sha256Hex(byte[] bytes) {
    return HEX.formatHex(Hashes.sha256().digest(bytes));
  }

  static String sha256Hex(String text) {
    return sha256Hex(text.getBytes(StandardCharsets.UTF_8));
  }

  /** Compares two strings in constant time. */
  static boolean same(String a, String b) {
    return MessageDigest.isEqual(
        a.getBytes(StandardCharsets.UTF_8), b.getBytes(StandardCharsets.UTF_8));
  }
}
