package coffer.rig.event;

import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;

import coffer.lab.cluster.LocalCluster;
import coffer.rig.check.CanaryScan;
import coffer.rig.check.Finding;
import coffer.rig.event.WebhookReceiver.Mood;
import coffer.rig.workload.Connection;
import coffer.rig.workload.Value;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * What {@code --events} adds to a run: writers on buckets with rules, a queue's consumer, a webhook
 * and a second site, and the outages of the last two.
 */
public final class EventRun implements AutoCloseable {
  private static final int WRITERS = 4;
  private static final Duration ROUND_MAX = Duration.ofMinutes(2);

  /** As long as the other clients get for their last calls. */
  private static final Duration LAST_CALLS = Duration.ofSeconds(150);

  private final LocalCluster cluster;
  private final Targets targets;
  private final Path folder;
  private final long seed;
  private final LongSupplier clock;
  private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
  private final CountDownLatch stop = new CountDownLatch(1);
  private final Queue<Write> writes = new ConcurrentLinkedQueue<>();
  private final Queue<Outages> outages = new ConcurrentLinkedQueue<>();
  private final Queue<String> failures = new ConcurrentLinkedQueue<>();
  private final Queue<String> log = new ConcurrentLinkedQueue<>();

  /**
   * Starts the targets, and creates the buckets.
   *
   * @param folder of the run
   * @param clock of the history, in ns
   */
  public EventRun(LocalCluster cluster, Path folder, long seed, LongSupplier clock)
      throws IOException, InterruptedException {
    this.cluster = cluster;
    this.folder = folder;
    this.seed = seed;
    this.clock = clock;
    this.targets = Targets.start(cluster, folder.resolve("second-site"), seed);
  }

  /**
   * Begins the writes and the outages.
   *
   * @param rate limit of writes per second
   */
  public void begin(int rate) {
    for (int number = 0; number < WRITERS; number++) {
      int writer = number;
      fork("writer " + writer, () -> write(writer, Math.max(1, 2000 * WRITERS / rate)));
    }
    var webhook = targets.webhook();
    disturb(
        seed + 1,
        Map.of(
            "webhook-503", () -> webhook.become(Mood.ANSWERS_503),
            "webhook-closes", () -> webhook.become(Mood.CLOSES),
            "webhook-hangs", () -> webhook.become(Mood.HANGS)));
    disturb(
        seed + 2,
        Map.of("site-cut-off", targets.site()::cutOff, "site-killed", targets.site()::kill));
  }

  private void disturb(long ownSeed, Map<String, Outages.Outage> kinds) {
    var schedule =
        new Outages(
            kinds, ownSeed, line -> log.add("%.3f %s".formatted(clock.getAsLong() / 1e9, line)));
    outages.add(schedule);
    fork("outages", () -> schedule.run(stop));
  }

  /**
   * Waits until each target has had each kind of outage. {@link #judge} reports those it has not.
   */
  public void awaitRound() throws InterruptedException {
    for (var schedule : outages) {
      schedule.awaitRound(ROUND_MAX);
    }
  }

  private interface Work {
    void run() throws IOException, InterruptedException;
  }

  private void fork(String name, Work work) {
    threads.execute(
        () -> {
          try {
            work.run();
          } catch (IOException | InterruptedException | RuntimeException failed) {
            failures.add(name + ": " + failed);
          }
        });
  }

  private void write(int number, int pauseMillisMax) throws InterruptedException {
    var random = new Random(seed * 1_000_033 + number);
    var buckets = number % 2 == 0 ? Targets.OF_QUEUE : Targets.OF_WEBHOOK;
    try (var connection = Connection.to(cluster, number)) {
      var writer = new Writer(connection, buckets, random, clock);
      while (!stop.await(random.nextInt(pauseMillisMax), TimeUnit.MILLISECONDS)) {
        writer.step().ifPresent(writes::add);
      }
    }
  }

  /** Ends the writes and the outages. Deliveries go on. */
  public void end() throws InterruptedException {
    stop.countDown();
    threads.shutdown();
    if (!threads.awaitTermination(LAST_CALLS.toMillis(), TimeUnit.MILLISECONDS)) {
      failures.add("calls did not end within " + LAST_CALLS.toSeconds() + " s");
    }
  }

  /**
   * Waits until everything has been delivered, and returns the checks.
   *
   * @param patience after which what is missing counts as lost
   */
  public List<Finding> judge(Duration patience) throws IOException, InterruptedException {
    long begin = System.nanoTime();
    var findings =
        new ArrayList<>(new Settlement(cluster, targets, List.copyOf(writes)).await(patience));
    var counts =
        outages.stream()
            .flatMap(schedule -> schedule.made().stream())
            .collect(groupingBy(name -> name, TreeMap::new, counting()));
    var summary = "%s; settled in %.1f s".formatted(counts, (System.nanoTime() - begin) / 1e9);
    findings.add(Finding.of("writers and outages of targets end", summary, List.copyOf(failures)));
    findings.add(
        Finding.of(
            "every kind of outage happened",
            counts.size() + " kinds",
            outages.stream().flatMap(schedule -> schedule.missing().stream()).toList()));
    var scan = CanaryScan.scan(targets.site().store().dataFolders(), Value.magic());
    findings.add(
        new Finding(
            "second site: " + scan.check(), scan.status(), scan.summary(), scan.offences()));
    return findings;
  }

  /** Stops the targets, and leaves what they and the writers saw in {@code events.log}. */
  @Override
  public void close() throws IOException {
    stop.countDown();
    threads.shutdownNow();
    targets.close();
    var lines = new ArrayList<Object>(log);
    lines.addAll(writes);
    lines.addAll(targets.queue().inbox().deliveries());
    lines.addAll(targets.webhook().inbox().deliveries());
    Files.write(
        folder.resolve("events.log"),
        lines.stream().map(line -> line.toString().replace("\n", "\\n")).toList());
  }
}
