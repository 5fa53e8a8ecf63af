package coffer.bench.work;

import coffer.bench.wire.Body;
import coffer.bench.wire.Client;
import java.io.IOException;
import java.util.Optional;
import java.util.SplittableRandom;

/** The random sequence of operations on a connection. */
final class OperationSequence {
  private final PreparedTarget stage;
  private final Client client;
  private final Case testCase;
  private final Load load;
  private final KeySequence keys;
  private final Body body;
  private final SplittableRandom random;
  private Optional<String> page = Optional.empty();

  OperationSequence(
      PreparedTarget stage,
      Client client,
      Case testCase,
      Load load,
      KeySequence keys,
      int connection) {
    this.stage = stage;
    this.client = client;
    this.testCase = testCase;
    this.load = load;
    this.keys = keys;
    this.body = stage.body(testCase.bytes());
    this.random = new SplittableRandom(connection);
  }

  /** Runs the next operation and returns the transferred bytes of content. */
  long next() throws IOException {
    var drawn = testCase.work().draw(random);
    boolean nothingThere = testCase.work() == Work.MIXED && keys.removable() == 0;
    return run(nothingThere ? Operation.PUT : drawn);
  }

  private long run(Operation operation) throws IOException {
    return switch (operation) {
      case PUT -> {
        var key = keys.written();
        client.put(key, body);
        keys.wrote(key);
        yield testCase.bytes();
      }
      case GET -> {
        client.get(keys.read(), body);
        yield testCase.bytes();
      }
      case HEAD -> {
        client.head(keys.read());
        yield 0;
      }
      case DELETE -> {
        client.delete(keys.removed());
        yield 0;
      }
      case LIST -> {
        page = client.list(stage.readPrefix(testCase.bytes()), load.listKeys(), page);
        yield 0;
      }
      case RANGE -> {
        long count = Math.min(load.rangeBytes(), testCase.bytes());
        long from = random.nextLong(testCase.bytes() - count + 1);
        client.getRange(keys.read(), body, from, count);
        yield count;
      }
      case MULTIPART -> {
        client.putInParts(keys.written(), body, load.partBytes());
        yield testCase.bytes();
      }
      case SESSION -> {
        client.createSession();
        yield 0;
      }
    };
  }
}
