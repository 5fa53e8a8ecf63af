package coffer.kms.rootkey;

import coffer.kms.envelope.TamperedException;
import coffer.stage.Backoff;
import coffer.stage.Reason;
import coffer.vital.PrivateFile;
import coffer.vital.VitalFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.Optional;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The protection of a root key by a {@link WrappingKey}. While its module or service starts, calls
 * are repeated. What it has unwrapped stays in memory, so that a node that runs can do without it,
 * and also start again within the process, and seal the root key anew when the outside key is
 * rotated. Thread-safe.
 */
public final class OutsideSeal {
  private static final Logger LOG = LoggerFactory.getLogger(OutsideSeal.class);

  /** How long a start waits for a service that does not answer. */
  private static final Duration PATIENCE =
      Duration.ofMillis(Long.getLong("coffer.seal.patience.ms", 60_000));

  private static final Backoff RETRY = new Backoff(Duration.ofMillis(250), Duration.ofSeconds(5));
  private static final int KEY_BYTES = 32;

  /** How often the root key is sealed anew under a key that does not tell of its rotations. */
  private static final Duration RENEWAL_INTERVAL = Duration.ofHours(1);

  /** How long a backup or a stop waits for a renewal. */
  private static final Duration RENEWAL_WAIT =
      Duration.ofMillis(Long.getLong("coffer.seal.renewal.ms", 5_000));

  /** A mirror that a node goes on from may lack the last renewal. */
  private static final int REMEMBERED_MAX = 4;

  private final WrappingKey key;
  private final Duration patience;
  private final LongSupplier nanos;
  private final Deque<Unwrapped> unwrapped = new ArrayDeque<>();
  private volatile Optional<Opened> opened = Optional.empty();
  private volatile Optional<Consumer<Runnable>> writer = Optional.empty();
  private volatile boolean watching;
  private volatile boolean reachable = true;

  /** Held for a whole check. It guards the fields below. */
  private final ReentrantLock checking = new ReentrantLock();

  private long renewalDueNanos;
  private boolean renewalFails;

  /** A key as its module or service has wrapped it, and in plaintext. */
  private record Unwrapped(byte[] wrapped, byte[] key) {}

  /** The content of a file, with the key that opens it. */
  private record Opened(Path file, byte[] content, byte[] key) {
    byte[] rootKey() {
      return new WrappedRootKey(content).open(key);
    }
  }

  public OutsideSeal(WrappingKey key) {
    this(key, PATIENCE, System::nanoTime);
  }

  /**
   * @param patience how long calls are repeated while the key cannot be reached
   */
  OutsideSeal(WrappingKey key, Duration patience, LongSupplier nanos) {
    this.nanos = nanos;
    renewalDueNanos = nanos.getAsLong();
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
  byte[] seal(byte[] rootKey, SecureRandom random) {
    return seal(rootKey, random, this::patiently);
  }

  private byte[] seal(
      byte[] rootKey, SecureRandom random, Function<Supplier<byte[]>, byte[]> calls) {
    var made = new byte[KEY_BYTES];
    random.nextBytes(made);
    byte[] wrapped;
    byte[] content;
    try {
      wrapped = calls.apply(() -> key.wrap(made));
      content = WrappedRootKey.encode(rootKey, key, made, wrapped, random);
      if (!MessageDigest.isEqual(made, calls.apply(() -> key.unwrap(wrapped)))) {
        throw new TamperedException("another key came back");
      }
    } catch (TamperedException wrong) {
      throw new RootKeyException(name() + " does not unwrap what it has wrapped", wrong);
    }
    remember(new Unwrapped(wrapped, made));
    return content;
  }

  /**
   * Decrypts a root key.
   *
   * @param file where the content is from
   */
  byte[] open(byte[] content, Path file) {
    var now = open(content, file, this::unwrap);
    if (!watching) {
      opened = Optional.of(now);
    }
    return now.rootKey();
  }

  private byte[] unwrap(byte[] wrapped) {
    return remembered(wrapped).orElseGet(() -> patiently(() -> key.unwrap(wrapped)));
  }

  private Opened open(byte[] content, Path file, UnaryOperator<byte[]> unwrap) {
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
      var plain = unwrap.apply(sealed.wrappedKey());
      Arrays.fill(sealed.open(plain), (byte) 0);
      remember(new Unwrapped(sealed.wrappedKey(), plain));
      return new Opened(file, content, plain);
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

  private synchronized void remember(Unwrapped pair) {
    unwrapped.removeIf(earlier -> Arrays.equals(earlier.wrapped, pair.wrapped));
    unwrapped.addFirst(pair);
    if (unwrapped.size() > REMEMBERED_MAX) {
      unwrapped.removeLast();
    }
  }

  /** The file in use is known too, however many renewals could not be written. */
  private synchronized Optional<byte[]> remembered(byte[] wrapped) {
    var inUse =
        opened.map(now -> new Unwrapped(new WrappedRootKey(now.content).wrappedKey(), now.key));
    return Stream.concat(inUse.stream(), unwrapped.stream())
        .filter(pair -> Arrays.equals(pair.wrapped, wrapped))
        .map(Unwrapped::key)
        .findFirst();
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
   * Makes checks look at the file of a data folder that has been opened, whatever is opened later.
   *
   * @param writer lets checks replace the file: runs each write while it holds the folder's lock,
   *     or throws; empty for a folder that cannot be written
   * @throws RootKeyException if the file cannot be read
   */
  public void watch(Path dataDir, Optional<Consumer<Runnable>> writer) {
    var file = dataDir.resolve(RootKeys.WRAPPED_FILE);
    opened = Optional.of(open(read(file), file, this::unwrap));
    watching = true;
    this.writer = writer;
  }

  private static byte[] read(Path file) {
    try {
      return VitalFile.read(file);
    } catch (IOException failed) {
      throw new RootKeyException("cannot read " + file + ": " + Reason.of(failed), failed);
    }
  }

  /**
   * Does what a start would do: reads the file and has it unwrapped, and logs when the outcome
   * changes. If the outside key has been rotated or replaced, it seals the root key anew. Blocks
   * for as long as a few calls take.
   */
  public void check() {
    check(false);
  }

  /**
   * As {@link #check}, but assumes a rotation if the key does not tell. For the moments after which
   * the file must last: a backup and a stop. Blocks for at most five seconds.
   */
  public void renew() {
    var thread = Thread.ofVirtual().name("coffer-seal-renewal").start(() -> check(true));
    try {
      if (!thread.join(RENEWAL_WAIT)) {
        LOG.warn("{} is too slow for a renewal of the root key's seal", name());
      }
    } catch (InterruptedException stopping) {
      Thread.currentThread().interrupt();
    }
  }

  private void check(boolean assumesRotation) {
    checking.lock();
    try {
      opened.ifPresent(known -> report(problem(known, assumesRotation)));
    } finally {
      checking.unlock();
    }
  }

  private void report(Optional<String> problem) {
    if (Thread.currentThread().isInterrupted()) {
      // A stop has cut the check short, which says nothing about the key.
      return;
    }
    if (reachable && problem.isPresent()) {
      LOG.warn(
          "this node keeps running with the root key in memory, but a restart would fail: {}",
          problem.get());
    } else if (!reachable && problem.isEmpty()) {
      LOG.info("{} can unseal the root key again", name());
      // A renewal that still fails has another cause now.
      renewalFails = false;
    }
    reachable = problem.isEmpty();
  }

  private Optional<String> problem(Opened known, boolean assumesRotation) {
    var content = new byte[0];
    Opened found;
    try {
      content = read(known.file);
      found = open(content, known.file, key::unwrap);
    } catch (RootKeyException refused) {
      // A file that somebody else has put there may be the only one of another root key.
      if (Arrays.equals(content, known.content) && sealsAnew(known, () -> true)) {
        LOG.warn(
            "the earlier {} could not be unsealed, so neither can the root key in earlier backups:"
                + " make a backup. The cause: {}",
            known.file.getFileName(),
            refused.getMessage());
        return Optional.empty();
      }
      return Optional.of(Reason.of(refused));
    }
    if (!haveOneRootKey(known, found)) {
      return Optional.of(known.file + " has another root key now");
    }
    opened = Optional.of(found);
    sealsAnew(found, () -> isOutdated(found, assumesRotation));
    return Optional.empty();
  }

  private static boolean haveOneRootKey(Opened one, Opened other) {
    var first = one.rootKey();
    var second = other.rootKey();
    boolean same = MessageDigest.isEqual(first, second);
    Arrays.fill(first, (byte) 0);
    Arrays.fill(second, (byte) 0);
    return same;
  }

  private boolean isOutdated(Opened stored, boolean assumesRotation) {
    return switch (key.ageOf(new WrappedRootKey(stored.content).wrappedKey())) {
      case CURRENT -> false;
      case OUTDATED -> true;
      case UNKNOWN -> assumesRotation || nanos.getAsLong() - renewalDueNanos >= 0;
    };
  }

  /**
   * Returns whether it has replaced the file. A failure is logged, and the next check tries again.
   */
  private boolean sealsAnew(Opened stored, BooleanSupplier isDue) {
    var through = writer;
    if (through.isEmpty()) {
      return false;
    }
    var rootKey = stored.rootKey();
    try {
      if (!isDue.getAsBoolean()) {
        renewalFails = false;
        return false;
      }
      var content = seal(rootKey, new SecureRandom(), Supplier::get);
      var next = open(content, stored.file, wrapped -> remembered(wrapped).orElseThrow());
      through.get().accept(() -> write(next));
      renewalDueNanos = nanos.getAsLong() + RENEWAL_INTERVAL.toNanos();
      renewalFails = false;
      LOG.info("sealed the root key anew with {}", name());
      return true;
    } catch (RuntimeException failed) {
      if (!renewalFails) {
        LOG.warn("cannot seal the root key anew: {}", Reason.of(failed));
      }
      renewalFails = true;
      return false;
    } finally {
      Arrays.fill(rootKey, (byte) 0);
    }
  }

  /** The replacement is atomic. A link stays, since the operator keeps the file elsewhere. */
  private void write(Opened next) {
    try {
      var target = Files.isSymbolicLink(next.file) ? next.file.toRealPath() : next.file;
      PrivateFile.supersede(target, next.content);
      opened = Optional.of(next);
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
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
