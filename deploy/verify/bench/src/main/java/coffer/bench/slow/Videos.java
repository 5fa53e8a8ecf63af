package coffer.bench.slow;

import coffer.bench.wire.Body;
import coffer.bench.wire.Client;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;

/** The large objects that downloads share. Every second one is a multipart object. */
final class Videos {
  private static final int PART_BYTES = 5 << 20;

  /** Linux buffers up to 4 MiB for a socket, and a paused download must have much more left. */
  private static final long BYTES_MIN = 12 << 20;

  private final List<Body> bodies = new ArrayList<>();

  /** Writes objects of at least the given size. */
  Videos(IntFunction<Client> clients, int count, long bytes) throws IOException {
    for (int number = 0; number < count; number++) {
      var body = Body.distinct(number, Math.max(bytes, BYTES_MIN));
      bodies.add(body);
      try (var client = clients.apply(number)) {
        if (number % 2 == 0) {
          client.put(key(number), body);
        } else {
          client.putInParts(key(number), body, PART_BYTES);
        }
      }
    }
  }

  private String key(int number) {
    return "slow/video-" + number % bodies.size();
  }

  /** Reads and verifies the last bytes of the object that the number selects, or all it has. */
  void play(Client client, int number, long bytes) throws IOException {
    var body = bodies.get(number % bodies.size());
    if (bytes >= body.length()) {
      client.get(key(number), body);
    } else {
      client.getRange(key(number), body, body.length() - bytes, bytes);
    }
  }
}
