package coffer.store.event;

import static java.nio.charset.StandardCharsets.UTF_8;

import coffer.kms.rootkey.RootKey;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.Objects;

/**
 * Seals the secrets of targets under the root key, each bound to the id of its target. The wrapped
 * material is 16 random bytes and the secret in UTF-8: wrapping is deterministic, and people choose
 * these secrets.
 */
public final class TargetSecrets {
  private static final int SALT_BYTES = 16;

  private final RootKey rootKey;
  private final SecureRandom random = new SecureRandom();

  public TargetSecrets(RootKey rootKey) {
    this.rootKey = rootKey;
  }

  /** The purpose under which the root key wraps the secret of a target. */
  public static String purpose(String targetId) {
    return "target-secret/" + targetId;
  }

  public byte[] seal(String targetId, String secret) {
    var salt = new byte[SALT_BYTES];
    random.nextBytes(salt);
    var text = secret.getBytes(UTF_8);
    var material = Arrays.copyOf(salt, SALT_BYTES + text.length);
    System.arraycopy(text, 0, material, SALT_BYTES, text.length);
    try {
      return rootKey.wrap(purpose(targetId), material);
    } finally {
      Arrays.fill(material, (byte) 0);
      Arrays.fill(text, (byte) 0);
    }
  }

  /** Returns the secret of a target that has one. */
  public String open(OperatorTarget target) {
    var material = rootKey.unwrap(purpose(target.id()), Objects.requireNonNull(target.sealed()));
    try {
      return new String(material, SALT_BYTES, material.length - SALT_BYTES, UTF_8);
    } finally {
      Arrays.fill(material, (byte) 0);
    }
  }
}
