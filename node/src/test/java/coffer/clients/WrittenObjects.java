package coffer.clients;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;

/** A bucket with numbered objects, which are stored in the index, as copies, and as shards. */
final class WrittenObjects {
  private static final List<Integer> SIZES = List.of(100, 40_000, 10_000, 600_000);
  private static final Duration PAUSE = Duration.ofMillis(150);

  private final String bucket;
  private final AtomicInteger count = new AtomicInteger();

  /** Creates the bucket, with an object of each size. */
  WrittenObjects(StartedServer node, String bucket) {
    this.bucket = bucket;
    try (var s3 = node.s3()) {
      s3.createBucket(b -> b.bucket(bucket));
    }
    add(node);
  }

  /** Adds an object of each size. */
  void add(StartedServer node) {
    try (var s3 = node.s3()) {
      SIZES.forEach(_ -> writeNext(s3));
    }
  }

  /** Writes through the node for as long as the work takes, and fails if any write does. */
  void addDuring(StartedServer node, Runnable work)
      throws ExecutionException, InterruptedException {
    var done = new AtomicBoolean();
    var writes =
        new FutureTask<>(
            () -> {
              try (var s3 = node.s3()) {
                while (!done.get()) {
                  writeNext(s3);
                  Thread.sleep(PAUSE);
                }
                return count.get();
              }
            });
    Thread.ofPlatform().start(writes);
    try {
      work.run();
    } finally {
      done.set(true);
    }
    writes.get();
  }

  private void writeNext(S3Client s3) {
    int number = count.get();
    s3.putObject(b -> b.bucket(bucket).key("k" + number), RequestBody.fromBytes(content(number)));
    count.incrementAndGet();
  }

  private static byte[] content(int number) {
    return Bytes.of(number, SIZES.get(number % SIZES.size()));
  }

  /** Fails unless the node lists and serves all of them. */
  void assertServedBy(StartedServer node) {
    try (var s3 = node.s3()) {
      assertEquals(
          count.get(),
          s3.listObjectsV2Paginator(b -> b.bucket(bucket)).contents().stream().count());
      for (int number = 0; number < count.get(); number++) {
        var key = "k" + number;
        assertArrayEquals(
            content(number), s3.getObjectAsBytes(b -> b.bucket(bucket).key(key)).asByteArray());
      }
    }
  }
}
