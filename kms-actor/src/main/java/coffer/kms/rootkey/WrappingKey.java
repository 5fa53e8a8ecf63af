package coffer.kms.rootkey;

import coffer.kms.envelope.TamperedException;
import java.util.Locale;

/**
 * A key outside Coffer that wraps other keys, and that Coffer never sees: in a PKCS#11 module, of a
 * key service, or behind a command. Calls block. Thread-safe.
 */
public interface WrappingKey {

  /** The places of such keys. Their order is part of the format of {@link WrappedRootKey}. */
  enum Kind {
    PKCS11,
    TRANSIT,
    KMS,
    COMMAND;

    /** The name in the configuration file and in metrics. */
    public String setting() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /** Whether the key has been rotated since it wrapped something. */
  enum Age {
    CURRENT,
    OUTDATED,
    UNKNOWN
  }

  Kind kind();

  /** The key and its place, for messages: {@code transit key coffer at https://vault:8200}. */
  String name();

  /**
   * Wraps 32 bytes.
   *
   * @return at most {@link WrappedRootKey#WRAPPED_BYTES_MAX} bytes
   * @throws UnreachableKeyException if a later attempt may succeed
   * @throws RootKeyException with the reason of a refusal
   */
  byte[] wrap(byte[] key);

  /**
   * Unwraps what {@link #wrap} returned.
   *
   * @throws TamperedException if another key wrapped it
   * @throws UnreachableKeyException if a later attempt may succeed
   * @throws RootKeyException with the reason of a refusal
   */
  byte[] unwrap(byte[] wrapped);

  /**
   * Asks about something that {@link #unwrap} has just opened. The default is for keys that have no
   * earlier versions.
   *
   * @throws RootKeyException with the reason
   */
  default Age ageOf(byte[] wrapped) {
    return Age.CURRENT;
  }
}
