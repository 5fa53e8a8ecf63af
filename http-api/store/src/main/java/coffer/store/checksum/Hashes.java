package coffer.store.checksum;

import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;

/** New digests of the hash functions that every Java runtime has. */
public final class Hashes {
  private Hashes() {}

  public static MessageDigest sha256() {
    return of("SHA-256");
  }

  public static MessageDigest md5() {
    return of("MD5");
  }

  static MessageDigest of(String algorithm) {
    try {
      return MessageDigest.getInstance(algorithm);
    } catch (NoSuchAlgorithmException impossible) {
      throw new IllegalStateException(impossible);
    }
  }
}
