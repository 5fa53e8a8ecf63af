package coffer.bench.store;

import coffer.bench.wire.Body;
import coffer.bench.wire.Client;
import coffer.bench.wire.Target;
import coffer.bench.wire.TrustedCertificates;
import coffer.bench.work.ParallelTask;
import java.io.IOException;
import java.util.BitSet;
import java.util.HexFormat;
import java.util.SplittableRandom;
import java.util.regex.Pattern;

/**
 * Numbered objects in a bucket, through the S3 API. Most lie in the index, one in a hundred is a
 * packed blob, and one in ten thousand a file. Their keys arrive in random order.
 */
record MixedObjects(Target bucket) {
  private static final int CONNECTIONS = 32;
  private static final int PACKED_EVERY = 100;
  private static final int FILE_EVERY = 10_000;

  /** A prime, so that the sample has each kind of object. */
  private static final int READ_EVERY = 97;

  private static final Body INLINE = Body.ofLength(256);
  private static final Body PACKED = Body.ofLength(32 << 10);
  private static final Body FILE = Body.ofLength(1 << 20);

  @FunctionalInterface
  private interface Request {
    void send(Client client, String key, Body body) throws IOException;
  }

  static String key(int number) {
    return "objects/%s/%d"
        .formatted(HexFormat.of().toHexDigits(new SplittableRandom(number).nextLong()), number);
  }

  private static Body body(int number) {
    return number % FILE_EVERY == 0 ? FILE : number % PACKED_EVERY == 0 ? PACKED : INLINE;
  }

  private Client client() {
    return new Client(bucket, 0, TrustedCertificates.ofJvm());
  }

  /** Writes the objects with the numbers {@code [from, to)}. */
  void write(int from, int to) throws IOException, InterruptedException {
    try (var client = client()) {
      client.createBucket();
    }
    send(from, to, 1, Client::put);
  }

  /** Reads and verifies a sample of the first objects. */
  void readSample(int count) throws IOException, InterruptedException {
    send(0, count, READ_EVERY, Client::get);
  }

  private void send(int from, int to, int step, Request request)
      throws IOException, InterruptedException {
    ParallelTask.each(
        CONNECTIONS,
        connection -> {
          try (var client = client()) {
            for (int number = from + connection * step; number < to; number += CONNECTIONS * step) {
              request.send(client, key(number), body(number));
            }
          }
        });
  }

  /** Lists the bucket; fails unless it has exactly the first objects. */
  void list(int count) throws IOException {
    var listing = new Listing(count);
    try (var client = client()) {
      for (var query = "list-type=2"; !query.isEmpty(); ) {
        var page = client.request("GET", "", query, "");
        listing.add(page);
        query =
            Client.find(page, "NextContinuationToken")
                .map(token -> "list-type=2&continuation-token=" + Client.encode(token))
                .orElse("");
      }
    }
    listing.requireComplete();
  }

  /** The check of a listing, page by page. */
  static final class Listing {
    private static final Pattern KEY = Pattern.compile("<Key>([^<]*/(\\d+))</Key>");

    private final BitSet missing = new BitSet();
    private String last = "";

    Listing(int count) {
      missing.set(0, count);
    }

    void add(String page) throws IOException {
      for (var found = KEY.matcher(page); found.find(); last = found.group(1)) {
        int number = Integer.parseInt(found.group(2));
        if (!missing.get(number) || found.group(1).compareTo(last) <= 0) {
          throw new IOException("the listing has " + found.group(1) + " after " + last);
        }
        missing.clear(number);
      }
    }

    void requireComplete() throws IOException {
      if (!missing.isEmpty()) {
        throw new IOException(
            "the listing lacks %d keys, such as %s"
                .formatted(missing.cardinality(), key(missing.nextSetBit(0))));
      }
    }
  }
}
