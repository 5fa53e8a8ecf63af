package coffer.bench.work;

import coffer.bench.wire.Body;
import coffer.bench.wire.Client;
import coffer.bench.wire.Target;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import javax.net.ssl.SSLSocketFactory;

/**
 * A target with known contents: objects are written before they are first read, once for all kinds
 * of work that read them.
 */
public final class PreparedTarget {
  private static final String PREFIX = "bench/";
  private static final int WRITERS = 16;
  private static final long SINGLE_PUT_BYTES_MAX = 64L << 20;

  private final Target target;
  private final SSLSocketFactory tls;
  private final Map<Long, Body> bodies = new ConcurrentHashMap<>();
  private final Map<Long, Long> filled = new ConcurrentHashMap<>();

  /**
   * @param target the target
   */
  public PreparedTarget(Target target, SSLSocketFactory tls) {
    this.target = target;
    this.tls = tls;
  }

  /** Takes the objects of this size as written by an earlier run; reads fail if they are not. */
  public void assumeWritten(long bytes) {
    filled.put(bytes, Long.MAX_VALUE);
  }

  /** Creates the target's buckets if they do not exist. */
  public void createBuckets() throws IOException {
    for (var endpoints : target.endpointsByBucket()) {
      try (var client = client(endpoints.getFirst())) {
        client.createBucket();
      }
    }
  }

  public Target target() {
    return target;
  }

  Client client(int number) {
    return new Client(target, number, tls);
  }

  /** Returns the content of all objects of a size, as a single instance with cached digests. */
  Body body(long bytes) {
    return bodies.computeIfAbsent(bytes, Body::ofLength);
  }

  /** Returns the prefix of the objects to read. */
  String readPrefix(long bytes) {
    return PREFIX + "read/" + bytes + "/";
  }

  /** Returns the prefix of the objects of a kind of work. */
  String prefix(Work work, long bytes) {
    return PREFIX + work.word() + "/" + bytes + "/";
  }

  /** Writes the missing objects to read into each bucket. */
  void fill(long bytes, long count, int partBytes) throws IOException, InterruptedException {
    long there = filled.getOrDefault(bytes, 0L);
    if (there < count) {
      for (var endpoints : target.endpointsByBucket()) {
        fill(endpoints, bytes, there, count, partBytes);
      }
      filled.put(bytes, count);
    }
  }

  private void fill(List<Integer> endpoints, long bytes, long from, long count, int partBytes)
      throws IOException, InterruptedException {
    var next = new AtomicLong(from);
    var body = body(bytes);
    ParallelTask.each(
        (int) Math.min(count - from, WRITERS),
        number -> {
          try (var client = client(endpoints.get(number % endpoints.size()))) {
            for (long i = next.getAndIncrement(); i < count; i = next.getAndIncrement()) {
              var key = readPrefix(bytes) + i;
              if (bytes > SINGLE_PUT_BYTES_MAX) {
                client.putInParts(key, body, partBytes);
              } else {
                client.put(key, body);
              }
            }
          }
        });
  }
}
