package coffer.kms.rootkey;

import coffer.kms.envelope.TamperedException;
import java.util.Arrays;

/** A key outside Coffer that can be lost, rotated, replaced, and forbidden to unwrap. */
final class FakeWrappingKey implements WrappingKey {
  private final Kind kind;
  private final byte secret;
  int lostCalls;
  boolean forbidden;
  int version;
  int oldestVersion;
  boolean tellsAge = true;

  FakeWrappingKey(Kind kind, int secret) {
    this.kind = kind;
    this.secret = (byte) secret;
  }

  @Override
  public Kind kind() {
    return kind;
  }

  @Override
  public String name() {
    return kind.setting() + " key " + secret;
  }

  @Override
  public byte[] wrap(byte[] key) {
    requireReached();
    var wrapped = Arrays.copyOf(key, key.length + 2);
    for (int at = 0; at < key.length; at++) {
      wrapped[at] ^= secret;
    }
    wrapped[key.length] = (byte) version;
    wrapped[key.length + 1] = secret;
    return wrapped;
  }

  @Override
  public byte[] unwrap(byte[] wrapped) {
    requireReached();
    if (forbidden) {
      throw new RootKeyException(name() + " is forbidden");
    }
    if (wrapped[wrapped.length - 1] != secret) {
      throw new TamperedException("another key");
    }
    if (wrapped[wrapped.length - 2] < oldestVersion) {
      throw new RootKeyException("too old");
    }
    var key = Arrays.copyOf(wrapped, wrapped.length - 2);
    for (int at = 0; at < key.length; at++) {
      key[at] ^= secret;
    }
    return key;
  }

  @Override
  public Age ageOf(byte[] wrapped) {
    if (!tellsAge) {
      return Age.UNKNOWN;
    }
    return wrapped[wrapped.length - 2] == version ? Age.CURRENT : Age.OUTDATED;
  }

  private void requireReached() {
    if (lostCalls > 0) {
      lostCalls--;
      throw new UnreachableKeyException(name() + " does not answer", null);
    }
  }
}
