package coffer.bench.option;

import static coffer.bench.option.NumberRange.check;

import coffer.bench.turn.InterleavedTurns.Order;
import coffer.bench.work.ByteSize;
import coffer.bench.work.Case;
import coffer.bench.work.Load;
import coffer.bench.work.Work;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * The plan of a run.
 *
 * @param subject the subject of the measurement
 * @param cases the cases, in order
 * @param turns number of turns per side and case
 * @param order whether the sides alternate
 * @param ceilingSeconds duration of the turns that measure the client's own limit; 0 for none
 * @param limits whether to measure the machine's limits first
 * @param limitsFolder folder to measure fsync in
 * @param certificates PEM file of trusted certificates; empty for those of the JVM
 */
public record Plan(
    Subject subject,
    List<Case> cases,
    Load load,
    int turns,
    Order order,
    int ceilingSeconds,
    boolean limits,
    Path limitsFolder,
    Optional<Path> certificates,
    Optional<Path> csv,
    Optional<Path> html) {
  /** The subject of a measurement. */
  public enum Subject {
    /** S3 endpoints. */
    SERVERS,
    /** The client, against a stub server. */
    CLIENT,
    /** The machine, and bare HTTP on it. */
    LIMITS
  }

  private static final List<Work> SIMPLE = List.of(Work.PUT, Work.GET, Work.HEAD);
  private static final int SECONDS_MAX = 3_600;
  private static final int TURNS_MAX = 1_000;
  private static final int CONNECTIONS_MAX = 1_024;
  private static final int KEYS_MAX = 10_000_000;
  private static final int RATE_MAX = 10_000_000;

  public Plan {
    cases = List.copyOf(cases);
  }

  /**
   * Creates the plan for endpoints, or for the client if the work is {@code ceiling}.
   *
   * @throws IllegalArgumentException for invalid options
   */
  public static Plan of(BenchmarkOptions options) {
    return options.work.works.filter("ceiling"::equals).isPresent()
        ? of(options, Subject.CLIENT, SIMPLE)
        : of(
            options,
            Subject.SERVERS,
            works(options)
                .orElseThrow(() -> new IllegalArgumentException("--work is missing; see --help")));
  }

  /**
   * Creates the plan for the machine's limits.
   *
   * @throws IllegalArgumentException for invalid options
   */
  public static Plan ofLimits(BenchmarkOptions options) {
    return of(options, Subject.LIMITS, works(options).orElse(SIMPLE));
  }

  private static Plan of(BenchmarkOptions options, Subject subject, List<Work> works) {
    boolean compared = options.second.endpoints.isPresent();
    if (options.second.atOnce && !compared) {
      throw new IllegalArgumentException("--at-once needs --vs");
    }
    return new Plan(
        subject,
        cases(options, works),
        load(options.work, compared),
        check("--turns", options.work.turns.orElse(compared ? 5 : 1), 1, TURNS_MAX),
        options.second.atOnce ? Order.AT_ONCE : Order.ALTERNATING,
        check("--ceiling-seconds", options.limit.ceilingSeconds, 0, SECONDS_MAX),
        options.limit.measured,
        options.limit.folder,
        options.server.certificates,
        options.result.csv,
        options.result.html);
  }

  private static Optional<List<Work>> works(BenchmarkOptions options) {
    return options.work.works.map(Work::list);
  }

  private static Load load(BenchmarkOptions.WorkOptions work, boolean compared) {
    if (!(work.rate >= 0 && work.rate < RATE_MAX)) {
      throw new IllegalArgumentException(
          "--rate needs a number of operations per second, not " + work.rate);
    }
    return new Load(
        check("--seconds", work.seconds.orElse(compared ? 6 : 10), 1, SECONDS_MAX),
        check("--warmup", work.warmup, 0, SECONDS_MAX),
        check("--operations", work.operations, 0, Integer.MAX_VALUE),
        work.rate,
        check("--keys", work.keys, 1, KEYS_MAX),
        0,
        ByteSize.parse(work.space),
        (int) Math.min(ByteSize.parse(work.partSize), Integer.MAX_VALUE),
        ByteSize.parse(work.rangeSize),
        check("--list-keys", work.listKeys, 1, 1000),
        check("--errors", work.errors, 0, Integer.MAX_VALUE));
  }

  /** Combines all kinds of work, sizes and numbers of connections; sizes only if they matter. */
  private static List<Case> cases(BenchmarkOptions options, List<Work> works) {
    var cases = new ArrayList<Case>();
    var numbers = NumberRange.list("--connections", options.work.connections, CONNECTIONS_MAX);
    for (var work : works) {
      for (long bytes : sizes(options, work)) {
        for (int connections : numbers) {
          cases.add(new Case(work, bytes, connections));
        }
      }
    }
    return cases;
  }

  private static List<Long> sizes(BenchmarkOptions options, Work work) {
    if (options.work.sizes.isEmpty()) {
      return List.of(work.defaultBytes());
    }
    var all = Arrays.stream(options.work.sizes.get().split(",", -1)).map(ByteSize::parse).toList();
    return work.sized() ? all : List.of(all.getFirst());
  }
}
