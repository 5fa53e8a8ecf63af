package coffer.rig.fault;

import coffer.lab.cluster.LocalCluster;
import coffer.rig.check.BusyPeriods;
import coffer.rig.check.CutOffZones;
import coffer.rig.check.DisabledKeys;
import coffer.rig.check.Finding;
import coffer.rig.check.Recovery;
import coffer.rig.health.Disturbance;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;

/**
 * A fault schedule generated from a seed and injected by one thread. Before a fault that makes
 * nodes unavailable, the cluster must have recovered from earlier ones; otherwise the fault is
 * skipped and logged. Delays postpone all later faults.
 */
public final class SeededFaultSchedule implements FaultSchedule {
  private static final Duration HEALTHY_MAX = Duration.ofSeconds(60);
  private static final Duration HEALED_MAX = Duration.ofMinutes(3);
  private static final Duration WRITE_PAUSE_MAX = Duration.ofSeconds(3);

  /** Prefix of the descriptions of the workload's KMS keys. */
  private static final String WORKLOAD_KEYS = "chaos rig";

  /** Faults that the AWS SDK's retries must hide. */
  private static final Set<FaultKind> HIDDEN =
      EnumSet.of(
          FaultKind.KILL,
          FaultKind.KILL_LEADER,
          FaultKind.RESTART,
          FaultKind.ROLLING_RESTART,
          FaultKind.CLOCK_JUMP);

  private record Event(Duration at, Fault fault, boolean begins) {}

  private record Open(Fault fault, FaultProcedures.Ending ending) {}

  private final LocalCluster cluster;
  private final FaultProcedures procedures;
  private final List<FaultKind> requested;
  private final List<Fault> faults;
  private final FaultTally tally;

  /** Number of faults that are being injected, hold, or are being reverted. */
  private final AtomicInteger active = new AtomicInteger();

  private final List<String> log = new ArrayList<>();
  private final Deque<Open> open = new ArrayDeque<>();

  private volatile Optional<RuntimeException> failure = Optional.empty();
  private final List<DisabledKeys.Window> disabled = new ArrayList<>();

  /** Start of the period in which keys are disabled without other faults; 0 for none. */
  private long disabledFrom;

  /** A fault of keys that was due to end while no node ran; it ends with the healing. */
  private Optional<Open> stillDisabled = Optional.empty();

  private final Thread thread = Thread.ofPlatform().name("rig-faults").unstarted(this::work);
  private final long created = System.nanoTime();
  private volatile boolean stopping;

  /**
   * Creates the schedule of a run.
   *
   * @param words kinds of faults; or only {@code all}, for all that the topology survives; or
   *     {@code none}
   * @throws IllegalArgumentException for an unknown kind
   */
  public static FaultSchedule of(
      LocalCluster cluster, List<String> words, long seed, Duration length) {
    return create(
        cluster,
        words,
        1,
        kinds -> ScheduleGenerator.generate(seed, cluster.nodesByZone(), kinds, length));
  }

  /** As {@link #of}, for a run that lasts until each kind has had a number of turns. */
  public static FaultSchedule ofRounds(
      LocalCluster cluster, List<String> words, long seed, int rounds) {
    return create(
        cluster,
        words,
        rounds,
        kinds -> ScheduleGenerator.rounds(seed, cluster.nodesByZone(), kinds, rounds));
  }

  private static FaultSchedule create(
      LocalCluster cluster,
      List<String> words,
      int turns,
      Function<List<FaultKind>, List<Fault>> plan) {
    var rule = new SafetyRule(cluster.nodesByZone());
    var requested =
        FaultKind.of(words).stream()
            .filter(kind -> !words.equals(List.of("all")) || rule.obstacle(kind).isEmpty())
            .toList();
    return requested.isEmpty()
        ? FaultSchedule.none()
        : new SeededFaultSchedule(cluster, requested, turns, plan);
  }

  /**
   * @param requested kinds; {@link #notInjected} reports those that cannot be injected here
   * @param turns how often each kind must be injected
   * @param plan generates the faults of the kinds that can be injected
   */
  private SeededFaultSchedule(
      LocalCluster cluster,
      List<FaultKind> requested,
      int turns,
      Function<List<FaultKind>, List<Fault>> plan) {
    var keys = new WorkloadKeyOutage(cluster, WORKLOAD_KEYS);
    this.cluster = cluster;
    this.procedures = new FaultProcedures(cluster, keys, this::awaitHealthy, this::say);
    this.requested = requested;
    this.tally = new FaultTally(requested, turns);
    var possible = new ArrayList<FaultKind>();
    for (var kind : requested) {
      var clash = possible.stream().filter(other -> !other.goesWith(kind)).findFirst();
      procedures
          .obstacle(kind)
          .or(() -> clash.map(other -> "cannot be in one run with " + other.word()))
          .ifPresentOrElse(why -> tally.leftOut(kind, why), () -> possible.add(kind));
    }
    this.faults = plan.apply(possible);
  }

  @Override
  public void prepare() throws InterruptedException {
    awaitHealthy(HEALTHY_MAX);
  }

  @Override
  public void start() {
    thread.start();
  }

  @Override
  public void awaitEnd(Duration atMost) throws InterruptedException {
    thread.join(atMost);
  }

  private void work() {
    var began = System.nanoTime();
    var shift = Duration.ZERO;
    try {
      for (var event : events()) {
        var due = event.at().plus(shift);
        if (!sleptUntil(began, due)) {
          return;
        }
        if (event.begins()) {
          begin(event.fault());
        } else {
          end(event.fault());
        }
        var late = Duration.ofNanos(System.nanoTime() - began).minus(event.at());
        shift = late.compareTo(shift) > 0 ? late : shift;
      }
    } catch (InterruptedException stopped) {
      say("the schedule was interrupted");
    } catch (RuntimeException fault) {
      say("the schedule failed: " + fault);
      failure = Optional.of(fault);
      throw fault;
    }
  }

  private List<Event> events() {
    var events = new ArrayList<Event>();
    for (var fault : faults) {
      events.add(new Event(fault.start(), fault, true));
      events.add(new Event(fault.end(), fault, false));
    }
    // The sort is stable, so that a fault without duration begins before it ends.
    events.sort(Comparator.comparing(Event::at));
    return events;
  }

  /** Sleeps until an event is due; false if the schedule was stopped. */
  private boolean sleptUntil(long began, Duration due) throws InterruptedException {
    synchronized (this) {
      while (!stopping) {
        var left = due.minusNanos(System.nanoTime() - began);
        if (!left.isPositive()) {
          return true;
        }
        wait(left.toMillis() + 1);
      }
      return false;
    }
  }

  private boolean awaitHealthy(Duration atMost) throws InterruptedException {
    var deadline = System.nanoTime() + atMost.toNanos();
    while (!cluster.awaitHealed(Duration.ofSeconds(1))) {
      if (stopping || System.nanoTime() > deadline) {
        return false;
      }
    }

    return true;
  }

  private void begin(Fault fault) throws InterruptedException {
    if (harms(fault) && noneHarms() && !awaitHealthy(HEALTHY_MAX)) {
      if (stopping) {
        return;
      }
      skip(
          fault,
          "the cluster was not healthy " + HEALTHY_MAX.toSeconds() + " s after earlier faults");
      return;
    }
    if (harms(fault)) {
      closeWindow();
    }
    say("begin " + fault);
    active.incrementAndGet();
    try {
      var ending = procedures.begin(fault);
      synchronized (this) {
        open.push(new Open(fault, ending));
        tally.injected(fault.kind());
        if (fault.kind() == FaultKind.KMS_DISABLE) {
          disabledFrom = noneHarms() ? System.nanoTime() : 0;
        }
      }
      if (fault.kind().after() == FaultKind.After.HEALS && !stopping) {
        end(fault);
        say(awaitHealthy(HEALED_MAX) ? "healed after " + fault : "not healed: " + fault);
      }
    } catch (IOException failed) {
      active.decrementAndGet();
      skip(fault, String.valueOf(failed.getMessage()));
    }
  }

  private static boolean harms(Fault fault) {
    return fault.kind().reach() != FaultKind.Reach.NOBODY;
  }

  private synchronized boolean noneHarms() {
    return open.stream().noneMatch(each -> harms(each.fault()));
  }

  private void skip(Fault fault, String why) {
    say("not injected: " + fault + ": " + why);
    tally.leftOut(fault.kind(), why);
  }

  private void end(Fault fault) throws InterruptedException {
    Optional<Open> found;
    synchronized (this) {
      found = open.stream().filter(each -> each.fault().equals(fault)).findFirst();
      found.ifPresent(open::remove);
    }
    if (found.isPresent()) {
      end(found.get());
    }
  }

  private void end(Open ended) throws InterruptedException {
    if (ended.fault().kind() == FaultKind.KMS_DISABLE) {
      closeWindow();
    }
    try {
      ended.ending().end();
      say("end " + ended.fault());
    } catch (IOException failed) {
      say("cannot end " + ended.fault() + ": " + failed.getMessage());
      if (ended.fault().kind() == FaultKind.KMS_DISABLE && stillDisabled.isEmpty()) {
        stillDisabled = Optional.of(ended);
        return;
      }
    }
    active.decrementAndGet();
  }

  private synchronized void closeWindow() {
    if (disabledFrom != 0) {
      disabled.add(new DisabledKeys.Window(disabledFrom, System.nanoTime()));
      disabledFrom = 0;
    }
  }

  @Override
  public synchronized List<DisabledKeys.Window> disabledKeys() {
    return List.copyOf(disabled);
  }

  @Override
  public List<CutOffZones.Window> cutOffZones() {
    return procedures.cutOffZones();
  }

  @Override
  public void stop() throws InterruptedException {
    synchronized (this) {
      stopping = true;
      notifyAll();
    }
    // Not interrupted, since a fault that has begun in part could not be reverted.
    if (thread.getState() != Thread.State.NEW) {
      thread.join();
    }
  }

  @Override
  public void heal() throws InterruptedException {
    while (true) {
      Open last;
      synchronized (this) {
        if (open.isEmpty()) {
          break;
        }
        last = open.pop();
      }
      end(last);
    }
    try {
      procedures.startAll();
    } catch (IOException failed) {
      say("cannot start nodes that are down: " + failed.getMessage());
    }
    if (stillDisabled.isPresent()) {
      end(stillDisabled.get());
    }
  }

  private void say(String line) {
    var at = (System.nanoTime() - created) / 1_000_000;
    synchronized (this) {
      log.add("%d.%03d %s".formatted(at / 1000, at % 1000, line));
    }
  }

  @Override
  public Map<String, Integer> counts() {
    return tally.counts();
  }

  @Override
  public Map<String, String> notInjected() {
    var missing = new TreeMap<>(tally.notInjected());
    failure.ifPresent(cause -> missing.put("the rest of the schedule", cause.toString()));
    return missing;
  }

  @Override
  public void afterRecovery(Aftermath aftermath) {
    procedures.quorums().afterRecovery(aftermath);
  }

  @Override
  public void readWith(Reader reader) {
    if (faults.stream().anyMatch(fault -> fault.kind() == FaultKind.CAN_FAIL)) {
      procedures.testClaims(reader);
    }
  }

  @Override
  public List<Recovery> recoveries() {
    return procedures.quorums().recoveries();
  }

  @Override
  public List<BusyPeriods.Window> busyPeriods() {
    return procedures.loads().busyPeriods();
  }

  @Override
  public List<Finding> findings() {
    return procedures.findings();
  }

  @Override
  public Disturbance disturbance() {
    return procedures.disturbance(active.get() > 0);
  }

  @Override
  public synchronized List<String> log() {
    return List.copyOf(log);
  }

  @Override
  public boolean hiddenByRetries() {
    return !cluster.nodesByZone().isStandalone() && HIDDEN.containsAll(requested);
  }

  @Override
  public Optional<Duration> writePauseMax() {
    return hiddenByRetries() ? Optional.of(WRITE_PAUSE_MAX) : Optional.empty();
  }

  @Override
  public void close() {
    try {
      stop();
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
    }
  }
}
