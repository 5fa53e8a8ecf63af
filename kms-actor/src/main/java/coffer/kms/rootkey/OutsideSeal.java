package coffer.kms.rootkey;

import coffer.kms.envelope.TamperedException;
import coffer.kms.stage.Backoff;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.Arrays;
import java.util.Optional;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The protection of a root key by a {@link WrappingKey}. While its module or service starts, calls
 * are repeated. What it has unwrapped stays in memory, so that a node that runs can do without it,
 * and also start again within the process. Thread-safe.
 */
public final class OutsideSeal {
  private static final Logger LOG = LoggerFactory.getLogger(OutsideSeal.class);

  /** How long a start waits for a service that does not answer. */
  private static final Duration PATIENCE =
      Duration.ofMillis(Long.getLong("coffer.seal.patience.ms", 60_000));

  private static final Backoff RETRY = new Backoff(Duration.ofMillis(250), Duration.ofSeconds(5));
  private static final int KEY_BYTES = 32;

  private final WrappingKey key;
  private final Duration patience;
  private Optional<Unwrapped> unwrapped = Optional.empty();
  private volatile boolean reachable = true;

  /** A key as its module or service has wrapped it, and in plaintext. */
  private record Unwrapped(byte[] wrapped, byte[] key) {}

  public OutsideSeal(WrappingKey key) {
    this(key, PATIENCE);
  }

  /**
   * @param patience how long calls are repeated while the key cannot be reached
   */
  OutsideSeal(WrappingKey key, Duration patience) {
    this.key = key;
    this.patience = patience;
  }

  public WrappingKey.Kind kind() {
    return key.kind();
  }

  /** The key and its place, for messages. */
  public String name() {
    return key.name();
  }

  /**
   * Encrypts a root key. Returns only what the key has also unwrapped again, since it may be
   * allowed to do one and not the other.
   */
  synchronized byte[] seal(byte[] rootKey, SecureRandom random) {
    var made = new byte[KEY_BYTES];
    random.nextBytes(made);
    var wrapped = patiently(() -> key.wrap(made));
    var content = WrappedRootKey.encode(rootKey, key, made, wrapped, random);
    byte[] again;
    try {
      again = patiently(() -> key.unwrap(wrapped));
    } catch (TamperedException wrong) {
      again = new byte[0];
    }
    if (!MessageDigest.isEqual(made, again)) {
      throw new RootKeyException(name() + " does not unwrap what it has wrapped");
    }
    unwrapped = Optional.of(new Unwrapped(wrapped, made));
    return content;
  }

  /**
   * Decrypts a root key.
   *
   * @param file where the content is from, for messages
   */
  synchronized byte[] open(byte[] content, Path file) {
    WrappedRootKey sealed;
    try {
      sealed = new WrappedRootKey(content);
    } catch (TamperedException damaged) {
      throw new RootKeyException(file + " is damaged: restore it from a copy", damaged);
    }
    if (sealed.kind() != key.kind()) {
      throw wrongKey(sealed, file);
    }
    try {
      return sealed.open(unwrap(sealed.wrappedKey()));
    } catch (TamperedException wrong) {
      throw wrongKey(sealed, file);
    }
  }

  private RootKeyException wrongKey(WrappedRootKey sealed, Path file) {
    return new RootKeyException(
        name()
            + " is not the key that "
            + file
            + " was sealed with: that was "
            + sealed.by()
            + "; coffer root-key move changes it");
  }

  private byte[] unwrap(byte[] wrapped) {
    if (unwrapped.isPresent() && Arrays.equals(unwrapped.get().wrapped, wrapped)) {
      return unwrapped.get().key;
    }
    var opened = patiently(() -> key.unwrap(wrapped));
    unwrapped = Optional.of(new Unwrapped(wrapped, opened));
    return opened;
  }

  private byte[] patiently(Supplier<byte[]> call) {
    long start = System.nanoTime();
    for (var pause = RETRY.first(); ; pause = RETRY.after(pause)) {
      try {
        return call.get();
      } catch (UnreachableKeyException lost) {
        if (System.nanoTime() - start + pause.toNanos() > patience.toNanos()) {
          throw new RootKeyException(
              lost.getMessage() + " (tried for " + patience.toSeconds() + " s)", lost);
        }
        if (pause.equals(RETRY.first())) {
          LOG.warn(
              "cannot open the root key yet, trying for {} s: {}",
              patience.toSeconds(),
              lost.getMessage());
        }
      }
      pause(pause);
    }
  }

  private static void pause(Duration time) {
    try {
      Thread.sleep(time);
    } catch (InterruptedException stopping) {
      Thread.currentThread().interrupt();
      throw new RootKeyException("interrupted while waiting for the root key", stopping);
    }
  }

  /**
   * Asks whether the key could open the root key again now, and logs when that changes. Blocks for
   * as long as one call takes.
   */
  public void check() {
    Optional<Unwrapped> known;
    synchronized (this) {
      known = unwrapped;
    }
    if (known.isEmpty()) {
      return;
    }
    var problem = problem(known.get());
    if (reachable && problem.isPresent()) {
      LOG.warn(
          "this node keeps running with the root key in memory, but a restart would fail: {}",
          problem.get());
    } else if (!reachable && problem.isEmpty()) {
      LOG.info("{} can unseal the root key again", name());
    }
    reachable = problem.isEmpty();
  }

  private Optional<String> problem(Unwrapped known) {
    try {
      return MessageDigest.isEqual(known.key, key.unwrap(known.wrapped))
          ? Optional.empty()
          : Optional.of(name() + " is another key now");
    } catch (TamperedException changed) {
      return Optional.of(name() + " is another key now");
    } catch (RootKeyException refused) {
      return Optional.of(String.valueOf(refused.getMessage()));
    }
  }

  /** Whether the last {@link #check} succeeded. */
  public boolean isReachable() {
    return reachable;
  }

  @Override
  public String toString() {
    return "OutsideSeal[" + name() + "]";
  }
}
