package coffer.accidents;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Runs histories side by side, in a process with a mount namespace of its own; {@link AccidentsIT}
 * starts it. Arguments: a folder, the first seed, the seconds for which seeds are drawn, and then
 * histories as text. Results are the lines that begin with {@link #MARK}.
 */
public final class Accidents {
  static final String MARK = "| ";

  private final Map<Step.Kind, Integer> applied = new ConcurrentSkipListMap<>();
  private final AtomicInteger histories = new AtomicInteger();
  private final AtomicInteger failures = new AtomicInteger();
  private final Path folder;

  private Accidents(Path folder) {
    this.folder = folder;
  }

  public static void main(String... arguments) {
    var run = new Accidents(Path.of(arguments[0]));
    var seeds = new AtomicLong(Long.parseLong(arguments[1]));
    var length = Duration.ofSeconds(Long.parseLong(arguments[2]));
    int threads = 2 * Runtime.getRuntime().availableProcessors();
    try (var pool = Executors.newFixedThreadPool(threads)) {
      Stream.of(arguments)
          .skip(3)
          .forEach(text -> pool.execute(() -> run.run("given", Step.parse(text))));
      for (int thread = 0; thread < threads; thread++) {
        pool.execute(() -> run.draw(seeds, length));
      }
    }
    print("steps that applied: " + run.applied);
    print(
        "%s histories, %s failed; seeds from %s to below %s"
            .formatted(run.histories, run.failures, arguments[1], seeds));
    System.exit(0);
  }

  private void draw(AtomicLong seeds, Duration length) {
    for (long end = System.nanoTime() + length.toNanos(); System.nanoTime() - end < 0; ) {
      long seed = seeds.getAndIncrement();
      run("seed" + seed, Step.draw(seed));
    }
  }

  private void run(String name, List<Step> steps) {
    int taken = 0;
    var state = "";
    try (var history = new History(folder.resolve(name + "-" + histories.incrementAndGet()))) {
      try {
        for (var step : steps) {
          taken++;
          applied.merge(step.kind(), history.take(step) ? 1 : 0, Integer::sum);
        }
      } catch (Exception | AssertionError failed) {
        state = history.server.describe();
        throw failed;
      }
    } catch (Exception | AssertionError failed) {
      failures.incrementAndGet();
      var causes =
          Stream.iterate(failed, Objects::nonNull, Throwable::getCause)
              .map(cause -> cause + " at " + Stream.of(cause.getStackTrace()).limit(1).toList())
              .collect(Collectors.joining("\n"));
      print(
          "FAILED %s: %s\n%s\n%s"
              .formatted(name, Step.text(steps.subList(0, taken)), causes, state));
    }
  }

  private static void print(String text) {
    System.out.print(text.lines().map(line -> MARK + line + "\n").collect(Collectors.joining()));
  }
}
