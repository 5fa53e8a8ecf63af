package coffer.bench.expiry;

import coffer.bench.wire.Body;
import coffer.bench.wire.Client;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.LongStream;

/**
 * A client that writes a small object again and again, with pauses, and notes how long it takes.
 */
final class SteadyWrites implements AutoCloseable {
  static final String KEY = "steady";

  private static final Duration PAUSE = Duration.ofMillis(5);
  private static final Body BODY = Body.ofLength(4_096);

  private final CompletableFuture<long[]> sortedNanos;
  private volatile boolean stopped;

  /** Starts writing; the client is its own until it is closed. */
  SteadyWrites(Client client) {
    sortedNanos =
        CompletableFuture.supplyAsync(() -> write(client), Thread.ofPlatform().daemon()::start);
  }

  private long[] write(Client client) {
    var nanos = LongStream.builder();
    try {
      do {
        long start = System.nanoTime();
        client.put(KEY, BODY);
        nanos.add(System.nanoTime() - start);
        LockSupport.parkNanos(PAUSE.toNanos());
      } while (!stopped);
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
    return nanos.build().sorted().toArray();
  }

  /** Stops writing; fails if a write has. */
  double p99Millis() throws IOException {
    stopped = true;
    try {
      var nanos = sortedNanos.join();
      return nanos[(nanos.length - 1) * 99 / 100] / 1e6;
    } catch (CompletionException failed) {
      throw new IOException(
          "a write beside the deletions has failed: " + failed.getCause(), failed);
    }
  }

  @Override
  public void close() {
    stopped = true;
  }
}
