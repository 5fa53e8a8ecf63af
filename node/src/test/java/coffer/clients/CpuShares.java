package coffer.clients;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Namespace;

/**
 * Limits the integration test classes that run at the same time, whichever JVMs they run in. The
 * machine has three shares. A class that {@link StartsCluster starts a cluster} takes two of them,
 * and any other class takes one. So a JVM that waits for its cluster's turn leaves no core idle,
 * and a cluster never has more than one test beside it.
 *
 * <p>A share is a lock on one byte of a file, so a JVM that dies gives it back.
 */
public final class CpuShares implements BeforeAllCallback {
  private static final int SHARES = 3;
  private static final int CLUSTER_SHARES = 2;
  private static final Duration POLL_INTERVAL = Duration.ofMillis(200);

  @Override
  public void beforeAll(ExtensionContext context) throws IOException, InterruptedException {
    var store = context.getStore(Namespace.create(CpuShares.class));
    // A nested class uses the shares of the class around it.
    if (store.get(FileChannel.class) != null) {
      return;
    }
    var file = Path.of(System.getProperty("coffer.checkout"), "node/target/cpu-shares");
    var channel = FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
    // JUnit closes the channel when the class ends, also after a failure, which frees its locks.
    store.put(FileChannel.class, channel);
    if (context.getRequiredTestClass().isAnnotationPresent(StartsCluster.class)) {
      channel.lock(0, CLUSTER_SHARES, false);
    } else {
      while (!tryLockOne(channel)) {
        Thread.sleep(POLL_INTERVAL);
      }
    }
  }

  /** Begins with the share that clusters do not use. */
  private static boolean tryLockOne(FileChannel channel) throws IOException {
    for (int share = SHARES - 1; share >= 0; share--) {
      if (channel.tryLock(share, 1, false) != null) {
        return true;
      }
    }
    return false;
  }
}
