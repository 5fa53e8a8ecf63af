package coffer.kms.asymmetric;

import coffer.cache.Caches;
import coffer.kms.ring.KeyRecord;
import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Scheduler;
import java.time.Duration;
import java.util.Arrays;
import java.util.function.Function;

/**
 * The secrets of asymmetric and HMAC keys, decrypted for one use and cleared afterwards, and the
 * public keys. Keys that sign stay open for five minutes, because opening one takes as long as a
 * signature. Thread-safe.
 */
public final class KeySecrets {
  private static final int SIGNING_HEAP_DIVISOR = 128;
  private static final long PUBLIC_BYTES_MAX = 512 * 1024;

  /** The largest keys, those of ML-DSA. */
  private static final int LATTICE_KEY_BYTES = 20_000;

  private static final int KEY_BYTES = 4000;
  private static final Duration OPEN_MAX = Duration.ofMinutes(5);

  private final Opener opener;

  /** The open signing keys by the ID of the key material. They go in time, also if nobody asks. */
  private final Cache<String, Open> signingKeys =
      Caches.<String, Open>ofHeap(SIGNING_HEAP_DIVISOR, (_, open) -> open.bytes())
          .expireAfterWrite(OPEN_MAX)
          .scheduler(Scheduler.systemScheduler())
          .build();

  /** SubjectPublicKeyInfo by the ID of the key material. */
  private final Cache<String, byte[]> publicKeys =
      Caches.<String, byte[]>ofBytes(PUBLIC_BYTES_MAX, (id, der) -> id.length() + (long) der.length)
          .build();

  private record Open(SigningKey key, int bytes) {}

  /** The decryption of a key's current material, which the caller clears. */
  public interface Opener {
    byte[] open(KeyRecord key);
  }

  public KeySecrets(Opener opener) {
    this.opener = opener;
  }

  /**
   * Calls {@code use} with the key's secret and clears the secret when it returns.
   *
   * @param use gets the private key in PKCS #8, or the secret of an HMAC key
   */
  public <T> T use(KeyRecord key, Function<byte[], T> use) {
    var secret = opener.open(key);
    try {
      return use.apply(secret);
    } finally {
      Arrays.fill(secret, (byte) 0);
    }
  }

  /** Returns the private key of an asymmetric key. */
  public SigningKey signingKey(KeyRecord key) {
    var id = key.current().id();
    var known = signingKeys.getIfPresent(id);
    if (known != null && known.key().isCurrent()) {
      return known.key();
    }
    var opened = use(key, SigningKey::of);
    boolean lattice = key.spec().name().startsWith("ML_DSA");
    signingKeys.put(id, new Open(opened, lattice ? LATTICE_KEY_BYTES : KEY_BYTES));
    return opened;
  }

  /** Whether {@link #signingKey} returns at once. */
  public boolean isOpen(KeyRecord key) {
    return signingKeys.asMap().containsKey(key.current().id());
  }

  /**
   * Returns the public key of an asymmetric key.
   *
   * @return SubjectPublicKeyInfo (RFC 5280) in DER, which the caller must not change
   */
  public byte[] publicKey(KeyRecord key) {
    var id = key.current().id();
    var known = publicKeys.getIfPresent(id);
    if (known != null) {
      return known;
    }
    var derived = use(key, PublicKeys::of);
    publicKeys.put(id, derived);
    return derived;
  }

  /** Whether {@link #publicKey} returns at once. */
  public boolean isPublicKeyKnown(KeyRecord key) {
    return publicKeys.asMap().containsKey(key.current().id());
  }
}
