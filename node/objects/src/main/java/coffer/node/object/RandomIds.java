package coffer.node.object;

import java.security.SecureRandom;
import java.util.HexFormat;

/**
 * A generator of 128 random bits as 32 hex digits, for ids of streams and uploads, and for opaque
 * ETags.
 */
final class RandomIds {
  private static final int BYTES = 16;

  private final SecureRandom random;

  RandomIds(SecureRandom random) {
    this.random = random;
  }

  String next() {
    var bytes = new byte[BYTES];
    random.nextBytes(bytes);
    return HexFormat.of().formatHex(bytes);
  }
}
