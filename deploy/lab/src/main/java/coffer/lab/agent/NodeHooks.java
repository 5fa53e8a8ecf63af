package coffer.lab.agent;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.FileStore;
import java.util.Properties;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.LockSupport;

/** What the calls do that {@link NodeAgent} redirects: their work, unless a fault is under way. */
public final class NodeHooks {
  /** The name of a delay of flushes, in milliseconds. */
  public static final String FLUSH_MS = "flush-ms";

  /** The name of a delay of the key service, in milliseconds. */
  public static final String KEYS_MS = "keys-ms";

  /** The names of what is on or off. */
  public static final String DISK_FULL = "disk-full";

  public static final String KEYS_DOWN = "keys-down";

  /**
   * The time after which the node has measured its free space anew. It does so every 100 ms, and a
   * fault must hold, or be over, when it is said to.
   */
  private static final long MEASURED_AGAIN_MS = 150;

  /** The time after which the node itself gives up. */
  private static final long TIMEOUT_MS = 5000;

  private record Conditions(long flushMs, boolean diskFull, long keysMs, boolean keysDown) {}

  private static volatile Conditions conditions = new Conditions(0, false, 0, false);

  private NodeHooks() {}

  /**
   * Sets all conditions, and returns when they hold.
   *
   * @param text {@code name=value,name=value}; what is absent is off
   */
  static void set(String text) {
    var given = new Properties();
    for (var word : text.split(",")) {
      int equals = word.indexOf('=');
      if (equals > 0) {
        given.setProperty(word.substring(0, equals), word.substring(equals + 1));
      }
    }
    DriveHooks.set(text);
    TargetHooks.set(text);
    boolean wasFull = conditions.diskFull;
    conditions =
        new Conditions(
            Long.parseLong(given.getProperty(FLUSH_MS, "0")),
            Boolean.parseBoolean(given.getProperty(DISK_FULL)),
            Long.parseLong(given.getProperty(KEYS_MS, "0")),
            Boolean.parseBoolean(given.getProperty(KEYS_DOWN)));
    if (conditions.diskFull != wasFull) {
      LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(MEASURED_AGAIN_MS));
    }
  }

  /** Replaces {@link FileChannel#force}. */
  public static void force(FileChannel file, boolean metadata) throws IOException {
    long delay = conditions.flushMs;
    if (delay > 0) {
      LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(delay));
    }
    file.force(metadata);
  }

  /** Replaces {@link FileStore#getUsableSpace}. */
  public static long getUsableSpace(FileStore disk) throws IOException {
    return conditions.diskFull || DriveHooks.isFull(disk) ? 0 : disk.getUsableSpace();
  }

  /** Receives the answer of the key service, and returns the one that the caller gets. */
  public static Object answered(Object answer) {
    var now = conditions;
    if (now.keysMs == 0 && !now.keysDown) {
      return answer;
    }
    long wait = now.keysDown ? TIMEOUT_MS : Math.min(now.keysMs, TIMEOUT_MS);
    return CompletableFuture.supplyAsync(
            () -> wait < TIMEOUT_MS ? (CompletionStage<?>) answer : timedOut(),
            CompletableFuture.delayedExecutor(wait, TimeUnit.MILLISECONDS))
        .thenCompose(stage -> stage);
  }

  /** The failure that the node itself reports if its key service does not answer. */
  private static CompletionStage<?> timedOut() {
    try {
      var refusal =
          Class.forName("coffer.kms.actor.KmsActorClient")
              .getDeclaredMethod("refusal", Throwable.class);
      refusal.setAccessible(true);
      return CompletableFuture.failedFuture(
          (Throwable) refusal.invoke(null, new TimeoutException("the lab's fault")));
    } catch (ReflectiveOperationException changed) {
      return CompletableFuture.failedFuture(changed);
    }
  }
}
