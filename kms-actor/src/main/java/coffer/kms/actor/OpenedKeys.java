package coffer.kms.actor;

import coffer.kms.envelope.SealedKey;
import coffer.policy.PermissionHolder;
import coffer.policy.Principal;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;

/**
 * An LRU cache of unwrapped keys, one entry per key and caller, with a limited lifetime. An entry
 * is no permission; it says that the audit log has this caller's use of the key. Keys are zeroed on
 * removal. Only the {@link KmsActor} modifies it; {@link #getForDecryption} may be called by any
 * thread.
 */
public final class OpenedKeys {

  /**
   * @param blobHash SHA-256 of the blob, in hex
   * @param holder the caller that KMS decrypted the key for; empty for keys under the store key,
   *     which need no KMS permission
   */
  record Slot(String blobHash, String holder) {
    static Slot of(SealedKey sealed, Principal caller) {
      var owner = sealed.purpose() == SealedKey.Purpose.STORE ? "" : PermissionHolder.of(caller);
      return new Slot(HexFormat.of().formatHex(sha256(sealed.blob())), owner);
    }

    private static byte[] sha256(byte[] bytes) {
      try {
        return MessageDigest.getInstance("SHA-256").digest(bytes);
      } catch (NoSuchAlgorithmException e) {
        throw new IllegalStateException("the JDK lacks SHA-256", e);
      }
    }
  }

  /**
   * @param mayDecrypt whether KMS has decrypted it for the caller; not so for a caller that only
   *     created the key
   */
  private record Opened(byte[] key, boolean mayDecrypt, Instant expires) {
    void clear() {
      Arrays.fill(key, (byte) 0);
    }
  }

  private final LongAdder hits = new LongAdder();
  private final LongAdder misses = new LongAdder();
  private final int countMax;
  private final Duration lifetime;
  private final LinkedHashMap<Slot, Opened> opened = new LinkedHashMap<>(16, 0.75f, true);

  /** The same entries, for reads by other threads. */
  private final Map<Slot, Opened> concurrentView = new ConcurrentHashMap<>();

  /**
   * Creates a cache of {@link KmsActor#HELD_MAX} keys with a lifetime of {@link KmsActor#LIFETIME}.
   */
  public OpenedKeys() {
    this(KmsActor.HELD_MAX, KmsActor.LIFETIME);
  }

  OpenedKeys(int countMax, Duration lifetime) {
    this.countMax = countMax;
    this.lifetime = lifetime;
  }

  /** Returns the key if it has not expired. The caller must use it at once and not retain it. */
  Optional<byte[]> get(Slot slot, boolean toDecrypt, Instant now) {
    var found = opened.get(slot);
    if (found == null || (toDecrypt && !found.mayDecrypt())) {
      misses.increment();
      return Optional.empty();
    }
    if (!now.isBefore(found.expires())) {
      misses.increment();
      opened.remove(slot);
      evicted(slot, found);
      return Optional.empty();
    }
    hits.increment();
    return Optional.of(found.key());
  }

  /**
   * Returns the key to any thread, for decryption only: it may be zeroed while in use, and
   * decryption with zeros fails, whereas encryption would not. Does not count as a use for the LRU
   * order; a key that is evicted although it is in use is fetched again.
   */
  Optional<byte[]> getForDecryption(Slot slot, Instant now) {
    var found = concurrentView.get(slot);
    if (found == null || !found.mayDecrypt() || !now.isBefore(found.expires())) {
      // Not counted as a miss: the actor is asked next.
      return Optional.empty();
    }
    hits.increment();
    return Optional.of(found.key());
  }

  /** As {@link #getForDecryption}, for work that needs no permission and counts as no use. */
  Optional<byte[]> peek(Slot slot) {
    return Optional.ofNullable(concurrentView.get(slot)).map(Opened::key);
  }

  /** Number of uses that found their key. */
  public long hits() {
    return hits.sum();
  }

  /** Number of uses that had to ask the key service. */
  public long misses() {
    return misses.sum();
  }

  private void evicted(Slot slot, Opened entry) {
    concurrentView.remove(slot, entry);
    entry.clear();
  }

  /** Adds a key and takes ownership of the array. */
  void put(Slot slot, byte[] key, boolean mayDecrypt, Instant now) {
    var fresh = new Opened(key, mayDecrypt, now.plus(lifetime));
    var before = opened.put(slot, fresh);
    concurrentView.put(slot, fresh);
    if (before != null) {
      before.clear();
    }
    while (opened.size() > countMax) {
      var eldest = opened.pollFirstEntry();
      evicted(eldest.getKey(), eldest.getValue());
    }
  }

  void removeExpired(Instant now) {
    opened
        .entrySet()
        .removeIf(
            entry -> {
              boolean expired = !now.isBefore(entry.getValue().expires());
              if (expired) {
                evicted(entry.getKey(), entry.getValue());
              }
              return expired;
            });
  }

  void clear() {
    opened.forEach(this::evicted);
    opened.clear();
  }

  int size() {
    return opened.size();
  }
}
