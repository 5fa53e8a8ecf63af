package coffer.rig.workload;

import coffer.lab.cluster.ClusterUnderTest;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import software.amazon.awssdk.awscore.exception.AwsServiceException;
import software.amazon.awssdk.awscore.retry.AwsRetryStrategy;
import software.amazon.awssdk.core.checksums.RequestChecksumCalculation;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.http.apache5.Apache5HttpClient;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.BucketAlreadyOwnedByYouException;

/**
 * Hundreds of further connections, which write and read small and large objects in a bucket of
 * their own as fast as they can. They do not retry, so that each error shows, and they pause after
 * one as an SDK does.
 */
public final class Crowd implements AutoCloseable {
  /** The outcome of a request that has succeeded. */
  public static final String OK = "ok";

  /** The outcome of a request that a busy node has turned away. */
  public static final String SLOW_DOWN = "SlowDown";

  /** The outcome of a read that has returned other bytes than were written. */
  public static final String WRONG_BYTES = "wrong bytes";

  private static final String BUCKET = "rig-crowd";
  private static final String SHARED = "shared-";
  private static final int LARGE_ONE_IN = 5;
  private static final int SMALL_BYTES = 4 << 10;
  private static final int LARGE_BYTES = 8 << 20;
  private static final int READ_BYTES = 16 << 10;
  private static final long PAUSE_MS_MAX = 2_000;

  /** Overwritten objects keep their space for minutes. Beyond this, large ones are only read. */
  private static final long LARGE_WRITES_MAX = 96;

  private final byte[] content = new byte[LARGE_BYTES];
  private final List<S3Client> clients = new ArrayList<>();
  private final List<Thread> threads = new ArrayList<>();
  private final CountDownLatch over = new CountDownLatch(1);
  private final AtomicLong largeWrites = new AtomicLong();
  private final ErrorCounts outcomes = new ErrorCounts();

  /**
   * Creates the bucket, and the objects that a connection reads until it has written one.
   *
   * @throws IOException if the cluster refuses that
   */
  public Crowd(ClusterUnderTest cluster) throws IOException {
    new Random(1).nextBytes(content);
    try (var connection = Connection.to(cluster, 0)) {
      try {
        connection.s3().createBucket(bucket -> bucket.bucket(BUCKET));
      } catch (BucketAlreadyOwnedByYouException earlier) {
        // From an earlier fault.
      }
      put(connection.s3(), SHARED + SMALL_BYTES, SMALL_BYTES);
      put(connection.s3(), SHARED + LARGE_BYTES, LARGE_BYTES);
    } catch (SdkException refused) {
      throw new IOException("cannot prepare the bucket " + BUCKET + ": " + refused, refused);
    }
    for (var endpoint : cluster.endpoints()) {
      clients.add(
          S3Client.builder()
              .endpointOverride(endpoint)
              .region(Connection.REGION)
              .credentialsProvider(Connection.credentials(cluster))
              .forcePathStyle(true)
              .requestChecksumCalculation(RequestChecksumCalculation.WHEN_REQUIRED)
              .httpClientBuilder(Apache5HttpClient.builder().maxConnections(Integer.MAX_VALUE))
              .overrideConfiguration(all -> all.retryStrategy(AwsRetryStrategy.doNotRetry()))
              .build());
    }
  }

  /** Starts the connections, spread over all nodes. */
  public void start(int connections) {
    for (int number = 0; number < connections; number++) {
      var s3 = clients.get(number % clients.size());
      int bytes = number / clients.size() % LARGE_ONE_IN == 0 ? LARGE_BYTES : SMALL_BYTES;
      var key = number + "-" + bytes;
      threads.add(Thread.ofVirtual().name("crowd").start(() -> repeat(s3, key, bytes)));
    }
  }

  private void repeat(S3Client s3, String own, int bytes) {
    var random = ThreadLocalRandom.current();
    var readable = SHARED + bytes;
    try {
      for (long pauseMs = 0; !over.await(pauseMs, TimeUnit.MILLISECONDS); ) {
        boolean writes = random.nextBoolean() && mayWrite(bytes);
        var outcome = attempt(s3, writes, writes ? own : readable, bytes);
        outcomes.add(outcome);
        if (writes && outcome.equals(OK)) {
          readable = own;
        } else if (writes && bytes == LARGE_BYTES && outcome.equals(SLOW_DOWN)) {
          largeWrites.decrementAndGet();
        }
        pauseMs = outcome.equals(OK) ? 0 : random.nextLong(PAUSE_MS_MAX);
      }
    } catch (InterruptedException stopped) {
      Thread.currentThread().interrupt();
    }
  }

  private boolean mayWrite(int bytes) {
    return bytes != LARGE_BYTES
        || largeWrites.getAndUpdate(begun -> Math.min(begun + 1, LARGE_WRITES_MAX))
            < LARGE_WRITES_MAX;
  }

  private String attempt(S3Client s3, boolean writes, String key, int bytes) {
    try {
      if (writes) {
        put(s3, key, bytes);
        return OK;
      }
      try (var body = s3.getObject(get -> get.bucket(BUCKET).key(key))) {
        return isContent(body, bytes) ? OK : WRONG_BYTES;
      }
    } catch (AwsServiceException answered) {
      var code = answered.awsErrorDetails().errorCode();
      return SLOW_DOWN.equals(code) ? SLOW_DOWN : answered.statusCode() + " " + code;
    } catch (IOException | RuntimeException failed) {
      return (writes ? "PUT: " : "GET: ") + CallRecorder.root(failed);
    }
  }

  private void put(S3Client s3, String key, int bytes) {
    s3.putObject(
        put -> put.bucket(BUCKET).key(key),
        RequestBody.fromContentProvider(
            () -> new ByteArrayInputStream(content, 0, bytes), bytes, "application/octet-stream"));
  }

  private boolean isContent(InputStream body, int bytes) throws IOException {
    var buffer = new byte[READ_BYTES];
    int at = 0;
    for (int some = body.read(buffer); some >= 0; some = body.read(buffer)) {
      if (at + some > bytes || !Arrays.equals(buffer, 0, some, content, at, at + some)) {
        return false;
      }
      at += some;
    }
    return at == bytes;
  }

  /** Returns the number of requests so far, by their outcome. */
  public Map<String, Integer> outcomes() {
    return outcomes.counts();
  }

  /** Begins no further requests, and waits for those under way; one that goes on is an error. */
  public void stop(Duration atMost) throws InterruptedException {
    over.countDown();
    long deadline = System.nanoTime() + atMost.toNanos();
    for (var thread : threads) {
      if (!thread.join(Duration.ofNanos(deadline - System.nanoTime()))) {
        outcomes.add("no end within " + atMost.toSeconds() + " s");
      }
    }
  }

  @Override
  public void close() {
    over.countDown();
    clients.forEach(S3Client::close);
  }
}
