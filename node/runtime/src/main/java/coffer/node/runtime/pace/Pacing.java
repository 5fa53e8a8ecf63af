package coffer.node.runtime.pace;

import coffer.metrics.LatencyListener;
import coffer.node.runtime.pace.Throttle.Sleeper;
import coffer.worker.TokenBucket;
import java.time.InstantSource;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * The pace of a node's background work. Every second the work itself collects the latencies of the
 * clients of all nodes, since a copy burdens the node that serves it, and a write waits for nodes
 * that have no clients. So there is no thread, and without work nothing is measured. Safe for use
 * by several threads; only the throttles block.
 */
public final class Pacing {
  private static final long WINDOW_NS = TimeUnit.SECONDS.toNanos(1);

  /** Work begins at its floor, and should soon learn that the store is idle. */
  private static final long FIRST_WINDOW_NS = TimeUnit.MILLISECONDS.toNanos(100);

  /** After so long without work, what was learnt says nothing about the clients of now. */
  private static final long STALE_NS = TimeUnit.SECONDS.toNanos(5);

  /** Makes up for sleeps that last longer than asked. */
  private static final double BURST_SECONDS = 0.02;

  private static final long SLEEP_NS_MAX = TimeUnit.MILLISECONDS.toNanos(100);

  /**
   * At the start of each half minute of the wall clock all nodes keep to their floors, so that the
   * baseline is measured anew. BBR finds the latency of an empty queue in this way.
   */
  private static final long PROBE_EVERY_MS = 30_000;

  private static final long PROBE_MS = 3_000;

  /** The most while a node runs without reporting on its clients. */
  private static final long BLIND_BYTES_PER_SECOND = 64L << 20;

  /** Silence, which does not say that other nodes have no clients. */
  private static final Map<String, byte[]> NOBODY_REPORTS = Map.of("?", new byte[0]);

  private final ClientLatency clients = new ClientLatency();
  private final Time time;
  private final Map<Work, Lane> lanes = new EnumMap<>(Work.class);
  private final Map<String, Long> scrubNeeds = new HashMap<>();
  private final Peers peers;
  private final LongSupplier trafficBytes;
  private PaceLimits limits;
  private Baseline baseline = new Baseline();
  private Map<String, Load> totals = Map.of();
  private boolean idle;
  private boolean blind;
  private boolean measuring;
  private long dueAt;
  private long windowAt;
  private long hastySteps;

  /** The other nodes. */
  @FunctionalInterface
  public interface Peers {
    /** Those of a standalone node. */
    Peers NONE = () -> CompletableFuture.completedStage(Map.of());

    /**
     * The {@link #report} of each that is reached, by its id; no bytes for one that is too busy to
     * answer in time. Does not block.
     */
    CompletionStage<Map<String, byte[]>> reports();
  }

  /** The clocks, and a way to wait. */
  record Time(LongSupplier nanos, InstantSource wall, Sleeper sleeper) {}

  /**
   * The rates of a kind of work, in bytes per second.
   *
   * @param allowed now
   * @param actual in the last second
   */
  public record Speed(long allowed, long actual) {}

  /**
   * One kind of work. Its tokens are bytes, but at least {@link Throttle#STEP_BYTES_MIN} a step.
   */
  private static final class Lane {
    final TokenBucket bucket;
    long rate;
    long actual;
    long bytesInWindow;
    double paidBeforeWindow;

    Lane(long now) {
      bucket = new TokenBucket(0, now);
    }
  }

  /**
   * @param trafficBytes the count of the bytes from and to clients, which shows long transfers
   * @param peers the nodes whose clients count too
   */
  public Pacing(PaceLimits limits, LongSupplier trafficBytes, Peers peers) {
    this(
        limits,
        trafficBytes,
        peers,
        new Time(System::nanoTime, InstantSource.system(), Sleeper.THREAD));
  }

  Pacing(PaceLimits limits, LongSupplier trafficBytes, Peers peers, Time time) {
    this.limits = limits;
    this.trafficBytes = trafficBytes;
    this.peers = peers;
    this.time = time;
    long now = time.nanos().getAsLong();
    dueAt = now - STALE_NS;
    windowAt = now;
    for (var work : Work.values()) {
      lanes.put(work, new Lane(now));
    }
  }

  /** The throttle that all work of a kind shares. */
  public Throttle throttle(Work work) {
    return bytes -> take(work, bytes);
  }

  /** Where requests are recorded. */
  public LatencyListener clients() {
    return clients;
  }

  /** What other nodes ask of this one. */
  public byte[] report() {
    return own().encoded();
  }

  public synchronized PaceLimits limits() {
    return limits;
  }

  /** Applies at once, also to steps that wait. */
  public synchronized void limit(PaceLimits changed) {
    limits = changed;
  }

  /**
   * Raises the scrub's floor, though not above its cap.
   *
   * @param part one of the few things that are scrubbed, whose needs add up
   * @param bytesPerSecond what it needs to end in time
   */
  public synchronized void scrubNeeds(String part, long bytesPerSecond) {
    scrubNeeds.put(part, Math.min(bytesPerSecond, limits.scrub().cap()));
  }

  public synchronized Speed speed(Work work) {
    boolean stale = time.nanos().getAsLong() - dueAt >= STALE_NS;
    return stale ? new Speed(range(work).floor(), 0) : new Speed(rate(work), lane(work).actual);
  }

  private void take(Work work, long bytes) throws InterruptedException {
    measureIfDue();
    double place = book(work, bytes);
    for (long wait = delay(work, place); wait > 0; wait = delay(work, place)) {
      time.sleeper().sleep(Math.min(wait, SLEEP_NS_MAX));
      measureIfDue();
    }
  }

  private synchronized double book(Work work, long bytes) {
    long rate = rate(work);
    if (rate > range(work).floor()) {
      hastySteps++;
    }
    lane(work).bytesInWindow += bytes;
    return filled(work, (double) rate).take((double) Math.max(bytes, Throttle.STEP_BYTES_MIN));
  }

  private synchronized long delay(Work work, double place) {
    double rate = (double) rate(work);
    return filled(work, rate).nanosUntil(place, rate);
  }

  private TokenBucket filled(Work work, double rate) {
    var bucket = lane(work).bucket;
    bucket.fill(rate, rate * BURST_SECONDS, time.nanos().getAsLong());
    return bucket;
  }

  private Lane lane(Work work) {
    return Objects.requireNonNull(lanes.get(work));
  }

  private long rate(Work work) {
    var range = range(work);
    if (idle) {
      return range.cap();
    }
    boolean probing = Math.floorMod(time.wall().millis(), PROBE_EVERY_MS) < PROBE_MS;
    return probing ? range.floor() : range.nearest(lane(work).rate);
  }

  private Rates range(Work work) {
    var range = limits.of(work);
    long needed = 0;
    if (work == Work.SCRUB) {
      for (long need : scrubNeeds.values()) {
        needed += need;
      }
    }
    long floor = range.nearest(needed);
    long cap = blind ? Math.clamp(BLIND_BYTES_PER_SECOND, floor, range.cap()) : range.cap();
    return new Rates(floor, cap);
  }

  private synchronized Load own() {
    return new Load(clients.total(), trafficBytes.getAsLong(), hastySteps);
  }

  private void measureIfDue() {
    if (beginMeasuring()) {
      var unused =
          CompletableFuture.completedStage(peers)
              .thenCompose(Peers::reports)
              .exceptionally(failed -> NOBODY_REPORTS)
              .thenAccept(this::measured);
    }
  }

  private synchronized boolean beginMeasuring() {
    long late = time.nanos().getAsLong() - dueAt;
    if (measuring || late < 0) {
      return false;
    }
    if (late >= STALE_NS) {
      baseline = new Baseline();
      totals = Map.of();
      idle = false;
      lanes.values().forEach(lane -> lane.rate = 0);
    }
    measuring = true;
    return true;
  }

  private synchronized void measured(Map<String, byte[]> reports) {
    long now = time.nanos().getAsLong();
    var before = totals;
    // A node that misses a window keeps its totals, so that its requests count in a later one.
    var after = new HashMap<>(before);
    blind = false;
    for (var report : reports.entrySet()) {
      var load = Load.decode(report.getValue());
      load.ifPresent(total -> after.put(report.getKey(), total));
      blind |= load.isEmpty();
    }
    after.put("", own());
    totals = after;
    measuring = false;
    dueAt = now + (before.isEmpty() ? FIRST_WINDOW_NS : WINDOW_NS);
    var window = Load.NONE;
    for (var node : after.entrySet()) {
      var total = node.getValue();
      window = window.plus(total.since(before.getOrDefault(node.getKey(), total)));
    }
    adjust(before.isEmpty() ? new Headroom.Unmeasured() : baseline.judge(window), now);
  }

  private void adjust(Headroom headroom, long now) {
    idle = headroom instanceof Headroom.Idle;
    double seconds = (double) Math.max(1, now - windowAt) / 1e9;
    windowAt = now;
    lanes.forEach(
        (work, lane) -> {
          long cost = (long) ((lane.bucket.paid() - lane.paidBeforeWindow) / seconds);
          var range = range(work);
          long next = headroom.next(work, range, range.nearest(lane.rate), cost);
          // At the floor it follows the floor, which moves with the scrub's needs.
          lane.rate = next > range.floor() ? next : 0;
          lane.actual = (long) ((double) lane.bytesInWindow / seconds);
          lane.bytesInWindow = 0;
          lane.paidBeforeWindow = lane.bucket.paid();
        });
  }
}
