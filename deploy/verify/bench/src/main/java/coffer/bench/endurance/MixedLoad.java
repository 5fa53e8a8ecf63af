package coffer.bench.endurance;

import coffer.bench.wire.Body;
import coffer.bench.wire.Client;
import coffer.bench.work.ParallelTask;
import java.io.IOException;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/**
 * Clients that each overwrite and use a fixed set of objects, of all sizes that are stored
 * differently.
 */
final class MixedLoad {
  private static final int CLIENTS = 9;
  private static final int PART_BYTES = 5 << 20;
  private static final int SETS = 8;
  private static final List<Body> BODIES =
      IntStream.of(1, 2, 4, 8, 12, 15, 24, 64, 100, 300, 700, 1_500, 3_000, 11_000)
          .mapToObj(kib -> Body.ofLength(kib * 1024L))
          .toList();

  private final IntFunction<Client> connector;
  private final int[] visits = new int[CLIENTS];

  /**
   * @param connector gives a new client of the node that a number selects
   */
  MixedLoad(IntFunction<Client> connector) {
    this.connector = connector;
  }

  /** The number of objects that were written, without copies. */
  long objects() {
    return Arrays.stream(visits).asLongStream().sum() * BODIES.size();
  }

  /** Goes on for at least this time; fails if any request does. */
  void run(Duration time) throws IOException, InterruptedException {
    long end = System.nanoTime() + time.toNanos();
    ParallelTask.each(
        CLIENTS,
        number -> {
          do {
            visit(number, number + "/" + visits[number]++ % SETS + "/");
          } while (System.nanoTime() - end < 0);
        });
  }

  /** One connection, which ends in the middle of a download. */
  private void visit(int number, String prefix) throws IOException {
    try (var client = connector.apply(number)) {
      for (var body : BODIES) {
        use(client, prefix + body.length(), body);
      }
      client.list(prefix, BODIES.size(), Optional.empty());
      client.abandonGet(prefix + BODIES.getLast().length());
    }
  }

  private static void use(Client client, String key, Body body) throws IOException {
    if (body.length() > PART_BYTES) {
      client.putInParts(key, body, PART_BYTES);
    } else {
      client.put(key, body);
    }
    client.head(key);
    client.getRange(key, body, body.length() / 3, body.length() / 3);
    var copy = "copies/" + UUID.randomUUID();
    client.copy(key, copy);
    client.get(copy, body);
    client.delete(copy);
  }
}
