package coffer.bench.overload;

import coffer.bench.wire.Body;
import coffer.bench.wire.Client;
import coffer.bench.wire.SdkClient;
import coffer.bench.work.ByteSize;
import java.io.IOException;
import java.util.concurrent.atomic.AtomicLong;

/** PUTs or GETs of objects of one size, which go round a limited number of keys. Thread-safe. */
public final class Transfers {
  private static final long WRITTEN_BYTES_MAX = 4L << 30;
  private static final long READ_BYTES_MAX = 192L << 20;

  private final boolean put;
  private final Body body;
  private final long keys;
  private final AtomicLong sent = new AtomicLong();

  public Transfers(boolean put, long bytes) {
    this.put = put;
    this.body = Body.ofLength(bytes);
    this.keys =
        put
            ? Math.clamp(WRITTEN_BYTES_MAX / bytes, 1, 100_000)
            : Math.clamp(READ_BYTES_MAX / bytes, 1, 100);
  }

  boolean isPut() {
    return put;
  }

  long bytes() {
    return body.length();
  }

  /** Writes the objects that GETs read. */
  void prepare(Client client) throws IOException {
    for (long written = 0; !put && written < keys; written++) {
      client.put(nextKey(), body);
    }
  }

  void send(Client client) throws IOException {
    if (put) {
      client.put(nextKey(), body);
    } else {
      client.get(nextKey(), body);
    }
  }

  void send(SdkClient client) throws IOException {
    if (put) {
      client.put(nextKey(), body);
    } else {
      client.get(nextKey(), body);
    }
  }

  private String nextKey() {
    return (put ? "put-" : "get-") + bytes() + "/" + sent.getAndIncrement() % keys;
  }

  @Override
  public String toString() {
    return (put ? "PUT " : "GET ") + ByteSize.text(bytes());
  }
}
