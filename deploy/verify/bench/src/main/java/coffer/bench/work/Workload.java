package coffer.bench.work;

import coffer.bench.wire.Client;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicLong;
import org.HdrHistogram.Histogram;

/**
 * A case on a target. Each turn continues with the objects that the previous ones left in the
 * target.
 */
public final class Workload {
  /** Number of objects written before any is overwritten, as a multiple of those read. */
  private static final int WRITTEN_FOR_READ = 100;

  /** Number of objects that a turn can delete, as a multiple of those read. */
  private static final int DELETED_FOR_READ = 10;

  private final PreparedTarget stage;
  private final Case testCase;
  private final Load load;
  private final List<KeySequence> keys = new ArrayList<>();

  /**
   * The result of a turn.
   *
   * @param seconds time from the first request to the last response
   * @param nanos latencies of successful operations
   * @param bytes content transferred by them
   * @param error the first error, if any
   */
  public record Outcome(
      double seconds, Histogram nanos, long bytes, int errors, Optional<String> error) {}

  public Workload(PreparedTarget stage, Case testCase, Load load) {
    this.stage = stage;
    this.testCase = testCase;
    this.load = load;
    var random = new SplittableRandom(testCase.hashCode());
    var next = new AtomicLong();
    var prefix = stage.prefix(testCase.work(), testCase.bytes());
    for (int c = 0; c < testCase.connections(); c++) {
      keys.add(
          owned()
              ? new KeySequence.Own(prefix + c + "/", random.split())
              : new KeySequence.Shared(
                  stage.readPrefix(testCase.bytes()),
                  load.readable(testCase.bytes()),
                  load.objects() > 0 ? stage.readPrefix(testCase.bytes()) : prefix,
                  writable(),
                  next));
    }
  }

  private int writable() {
    return load.objects() > 0
        ? load.objects()
        : load.keysThatFit(testCase.bytes(), (long) load.keys() * WRITTEN_FOR_READ);
  }

  private boolean owned() {
    return testCase.work() == Work.DELETE || testCase.work() == Work.MIXED;
  }

  /** A turn with open connections and sessions. */
  public final class Turn implements AutoCloseable {
    private final List<Client> clients = new ArrayList<>();

    /** Runs the turn and returns its result. */
    public Outcome run() throws IOException, InterruptedException {
      return run(load.seconds(), load.operationsMax());
    }

    /** Runs the warm-up. */
    public void warmUp() throws IOException, InterruptedException {
      run(load.warmupSeconds(), 0);
    }

    /**
     * Runs operations on all connections until the time is over or the number, unless 0, is
     * reached.
     */
    private Outcome run(int seconds, int operationsMax) throws IOException, InterruptedException {
      long start = System.nanoTime();
      long until = start + seconds * 1_000_000_000L;
      var loops = new ArrayList<RequestLoop>();
      for (int c = 0; c < clients.size(); c++) {
        var schedule = new Schedule(start, load.perSecond(), c, clients.size());
        loops.add(new RequestLoop(Ticker.SYSTEM, schedule));
      }
      ParallelTask.each(
          clients.size(),
          c -> {
            var steps =
                new OperationSequence(stage, clients.get(c), testCase, load, keys.get(c), c);
            loops.get(c).run(steps::next, until, limit(c, operationsMax), load.errorsMax());
          });
      return outcome((System.nanoTime() - start) / 1e9, loops);
    }

    @Override
    public void close() {
      clients.forEach(Client::close);
    }
  }

  private Outcome outcome(double seconds, List<RequestLoop> loops) throws IOException {
    var total = RequestLoop.histogram();
    long bytes = 0;
    int errors = 0;
    Optional<String> error = Optional.empty();
    for (var loop : loops) {
      total.add(loop.nanos());
      bytes += loop.bytes();
      errors += loop.errors();
      error = error.or(() -> Optional.ofNullable(loop.firstError()).map(Throwable::toString));
    }
    if (errors > load.errorsMax()) {
      throw new IOException(errors + " operations failed; the first: " + error.orElse(""));
    }
    return new Outcome(seconds, total, bytes, errors, error);
  }

  private long limit(int connection, int operationsMax) {
    long asked =
        operationsMax == 0 ? Long.MAX_VALUE : Math.ceilDiv(operationsMax, testCase.connections());
    return testCase.work() == Work.DELETE
        ? Math.min(asked, keys.get(connection).removable())
        : asked;
  }

  /** Writes the objects that the next turn needs, and opens its connections. */
  public Turn open() throws IOException, InterruptedException {
    switch (testCase.work()) {
      case GET, HEAD, LIST, RANGE ->
          stage.fill(testCase.bytes(), load.readable(testCase.bytes()), load.partBytes());
      case MIXED -> fillOwn(1);
      case DELETE -> fillOwn(DELETED_FOR_READ);
      case PUT, MULTIPART, SESSION -> {
        if (load.objects() > 0) {
          stage.fill(testCase.bytes(), load.objects(), load.partBytes());
        }
      }
    }
    var turn = new Turn();
    for (int c = 0; c < testCase.connections(); c++) {
      turn.clients.add(stage.client(c));
    }
    ParallelTask.each(testCase.connections(), c -> turn.clients.get(c).connect());
    return turn;
  }

  private void fillOwn(int times) throws IOException, InterruptedException {
    long all = load.keysThatFit(testCase.bytes(), (long) load.keys() * times);
    long each = Math.max(1, all / testCase.connections());
    var body = stage.body(testCase.bytes());
    ParallelTask.each(
        testCase.connections(),
        c -> {
          try (var client = stage.client(c)) {
            for (var own = keys.get(c); own.removable() < each; ) {
              var key = own.written();
              client.put(key, body);
              own.wrote(key);
            }
          }
        });
  }
}
