package coffer.node.runtime.dispatch;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The deadlock, in a JVM of its own, since it stops all virtual threads. */
final class CarrierWatchTest {
  private static final int CARRIERS = 2;
  private static final CompletableFuture<Void> RELEASE = new CompletableFuture<>();

  /** Pins the carrier of each virtual thread that uses it, until the release. */
  private static final class Loading {
    static {
      RELEASE.join();
    }

    static void use() {}
  }

  public static void main(String[] none) throws InterruptedException {
    var watch = new CarrierWatch();
    var pinned = new CountDownLatch(CARRIERS);
    Runnable loading =
        () -> {
          pinned.countDown();
          Loading.use();
        };
    // The first carriers that are added get pinned too.
    IntStream.range(0, 5 * CARRIERS).forEach(_ -> Thread.startVirtualThread(loading));
    pinned.await();
    var releasing = Thread.startVirtualThread(() -> RELEASE.complete(null));
    assertFalse(releasing.join(Duration.ofMillis(300)), "there is no deadlock to end");
    while (!releasing.join(Duration.ofMillis(100))) {
      watch.check();
    }
  }

  @Test
  void virtualThreadRunsAlthoughAllCarriersArePinned(@TempDir Path folder) throws Exception {
    var output = folder.resolve("output");
    var builder =
        new ProcessBuilder(
            Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "-XX:TieredStopAtLevel=1",
            "-Djdk.virtualThreadScheduler.parallelism=" + CARRIERS,
            CarrierWatchTest.class.getName());
    builder.environment().put("CLASSPATH", System.getProperty("java.class.path"));
    var process = builder.redirectErrorStream(true).redirectOutput(output.toFile()).start();
    try {
      assertTrue(process.waitFor(Duration.ofMinutes(1)), "the deadlock remains");
      assertEquals(0, process.exitValue(), Files.readString(output));
    } finally {
      process.destroyForcibly().waitFor();
    }
  }
}
