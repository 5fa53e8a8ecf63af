package coffer.rig;

import coffer.lab.cluster.ClusterUnderTest;
import coffer.lab.cluster.LocalCluster;
import coffer.lab.cluster.Topology;
import coffer.rig.check.BusyPeriods;
import coffer.rig.check.CanaryScan;
import coffer.rig.check.CutOffZones;
import coffer.rig.check.DisabledKeys;
import coffer.rig.check.Finding;
import coffer.rig.check.HistoryChecks;
import coffer.rig.check.LostValues;
import coffer.rig.check.NonceReuseScan;
import coffer.rig.event.EventRun;
import coffer.rig.fault.FaultSchedule;
import coffer.rig.fault.IndexRole;
import coffer.rig.health.HealthWatch;
import coffer.rig.health.Witnesses;
import coffer.rig.history.History;
import coffer.rig.history.Operation;
import coffer.rig.verdict.Verdict;
import coffer.rig.workload.StallDetector;
import coffer.rig.workload.Value;
import coffer.rig.workload.Workload;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ConcurrentLinkedQueue;

/** A run: load under faults, healing, final reads, checks and the verdict. */
final class ChaosRun {
  /** Faults start after the clients and stop before them, so that the load covers the recovery. */
  private static final Duration WARM_UP = Duration.ofSeconds(5);

  /** About the time that a new cluster needs to reach its full rate. */
  private static final Duration BEFORE_UPGRADE = Duration.ofMinutes(2);

  private static final Duration COOL_DOWN = Duration.ofSeconds(10);

  /** Shorter than the cool-down, since the last fault of a round has ended when it begins. */
  private static final Duration AFTER_ROUNDS = Duration.ofSeconds(4);

  /** Nodes check the replicas of new blobs only after this delay. */
  private static final Duration SETTLE_TIME = Duration.ofSeconds(7);

  /** The writers of events add one operation to this many of the other clients. */
  private static final int EVENTS_ONE_IN = 3;

  private final RunOptions options;
  private final ClusterUnderTest cluster;
  private final FaultSchedule faults;
  private final Duration healing;

  /** The end of the load in a run of rounds, by {@link System#nanoTime}. */
  private volatile Optional<Long> stoppedAt = Optional.empty();

  /**
   * @param healing limit of the time to heal
   */
  ChaosRun(RunOptions options, ClusterUnderTest cluster, FaultSchedule faults, Duration healing) {
    this.healing = healing;
    this.options = options;
    this.cluster = cluster;
    this.faults = faults;
  }

  /** Makes the run, and leaves its verdict in its folder. */
  Verdict judge() throws IOException, InterruptedException {
    var verdict = judge(System.getProperty("rig.commit", "unknown"));
    Files.writeString(options.folder().resolve("verdict.txt"), verdict.page());
    return verdict;
  }

  private Verdict judge(String commit) throws IOException, InterruptedException {
    Files.createDirectories(options.folder());
    var history = new History(options.folder().resolve("history.jsonl"));
    Optional<HealthWatch> watch = Optional.empty();
    Optional<EventRun> events = Optional.empty();
    try (history;
        var stalls = StallDetector.watching()) {
      var run = Long.toString(System.currentTimeMillis() / 1000, 36);
      var load =
          new Workload(cluster, history, options.seed(), run, options.clients(), options.rate());
      if (options.indexNodes() > 0 && cluster instanceof LocalCluster local) {
        say("choosing index nodes");
        new IndexRole(local).choose(options.indexNodes());
        load.addLaterBuckets();
      }
      if (options.events() && cluster instanceof LocalCluster local) {
        events = Optional.of(new EventRun(local, options.folder(), options.seed(), history::now));
      }
      watch = watch(load, history);
      var unreadable = new ConcurrentLinkedQueue<Operation>();
      faults.afterRecovery(
          recovered -> {
            for (var group : recovered) {
              unreadable.addAll(load.salvage(group.zone(), !group.survived()));
            }
          });
      faults.readWith(load::readThrough);
      faults.prepare();
      var failed = new ArrayList<>(beforeUpgrade(load));
      say("load and faults for " + options.length());
      long begin = history.now();
      events.ifPresent(beside -> beside.begin(Math.max(1, options.rate() / EVENTS_ONE_IN)));
      failed.addAll(underFaults(load, events));
      long end = history.now();
      if (events.isPresent()) {
        events.get().end();
      }
      var stalled = stalls.longest();
      // Also now, since healing may take minutes, and the run may be aborted meanwhile.
      writeFaultLog();
      say("healing");
      boolean healed = awaitHealed();
      long quiescent = history.now();
      say("reading everything");
      load.readAll();
      var health =
          watch.isEmpty()
              ? HealthWatch.notWatched()
              : watch.get().finish(options.folder().resolve("health.log"));
      var operations = history.operations();
      say("checking " + operations.size() + " operations");
      var findings = new ArrayList<Finding>();
      var recoveries = faults.recoveries().stream().map(each -> each.by(history::at)).toList();
      findings.addAll(
          HistoryChecks.all(operations, quiescent, cluster.endpoints().size(), recoveries));
      findings.add(health);
      findings.addAll(faults.findings());
      findings.add(LostValues.check(operations, List.copyOf(unreadable), recoveries));
      findings.add(CanaryScan.scan(cluster.dataFolders(), Value.magic()));
      findings.add(NonceReuseScan.scan(cluster.dataFolders()));
      findings.add(
          DisabledKeys.check(
              operations,
              faults.disabledKeys().stream().map(window -> window.by(history::at)).toList()));
      findings.add(
          BusyPeriods.check(
              operations,
              faults.busyPeriods().stream().map(window -> window.by(history::at)).toList()));
      findings.add(
          CutOffZones.check(
              operations,
              faults.cutOffZones().stream().map(window -> window.by(history::at)).toList()));
      findings.add(
          Finding.of(
              "the cluster heals",
              "waited %.1f s".formatted((quiescent - end) / 1e9),
              healed ? List.of() : List.of("not within " + healing.toSeconds() + " s")));
      var errors = load.finalErrors().counts();
      findings.add(
          Finding.of(
              "after healing the SDK's retries hide every error",
              errors.values().stream().mapToInt(Integer::intValue).sum() + " errors",
              errors.isEmpty() ? List.of() : List.of(errors.toString())));
      if (events.isPresent()) {
        say("waiting for events and the second site");
        findings.addAll(events.get().judge(healing));
      }
      findings.add(replicas());
      findings.addAll(ofNodes(cluster));
      findings.add(Finding.of("every call ends", options.clients() + " clients", failed));
      return new Verdict(
          new Verdict.Facts(
              options.seed(),
              commit,
              cluster.topology(),
              begin,
              Math.min(end, loadEnd(history, begin)),
              load.buckets(),
              options.faults(),
              faults.counts(),
              faults.notInjected(),
              load.errors().counts(),
              faults.hiddenByRetries(),
              faults.writePauseMax(),
              load.moves(),
              stalled),
          operations.stream().filter(operation -> operation.invoked() >= begin).toList(),
          findings);
    } finally {
      watch.ifPresent(HealthWatch::close);
      writeFaultLog();
      if (events.isPresent()) {
        events.get().close();
      }
    }
  }

  /** Judges how the nodes have stopped, and what their own checks have found. */
  static List<Finding> ofNodes(ClusterUnderTest cluster) throws IOException {
    var name = "no node finds an invariant violated";
    return List.of(
        Finding.of("nodes stop on SIGTERM", "within 30 s", cluster.hungStops()),
        cluster
            .violations()
            .map(lines -> Finding.of(name, "searched the logs", lines))
            .orElseGet(() -> Finding.notChecked(name, "unknown for an external cluster")));
  }

  private boolean awaitHealed() throws InterruptedException {
    long begin = System.nanoTime();
    // Damage that no read has hit yet must be found and repaired too.
    if (!cluster.awaitHealed(healing) || !cluster.awaitScrubbed(healing)) {
      return false;
    }
    if (hasReplicas()) {
      Thread.sleep(SETTLE_TIME.minusNanos(System.nanoTime() - begin));
    }
    return cluster.awaitHealed(healing);
  }

  private boolean hasReplicas() {
    return !(cluster instanceof LocalCluster local
        && local.nodesByZone().equals(new Topology(1, 1)));
  }

  private void writeFaultLog() throws IOException {
    Files.write(options.folder().resolve("faults.log"), faults.log());
  }

  /** Writes the objects that the load leaves alone, and starts to watch a local cluster. */
  private Optional<HealthWatch> watch(Workload load, History history)
      throws IOException, InterruptedException {
    if (!(cluster instanceof LocalCluster local)) {
      return Optional.empty();
    }
    var witnesses = Witnesses.create(local, load::writeStill);
    return Optional.of(new HealthWatch(local, witnesses, faults::disturbance, history::now));
  }

  /** Returns the time after which no client began a call. */
  private long loadEnd(History history, long begin) {
    long latest = begin + options.duration().toNanos();
    return Math.min(stoppedAt.map(history::at).orElse(latest), latest);
  }

  private static void say(String phase) {
    System.out.println("rig: " + phase);
  }

  /**
   * Lets the earlier release serve the load first, as it has in a cluster that is upgraded. Its
   * pauses in that time say nothing about this release; errors and the history still count.
   */
  private List<String> beforeUpgrade(Workload load) throws InterruptedException {
    if (options.upgradeFrom().isEmpty()) {
      return List.of();
    }
    say("load on the earlier release for " + BEFORE_UPGRADE);
    return load.run(BEFORE_UPGRADE, false);
  }

  private List<String> underFaults(Workload load, Optional<EventRun> events)
      throws InterruptedException {
    var injector = Thread.ofPlatform().name("faults").start(() -> inject(load, events));
    var failed = load.run(options.duration(), faults.writePauseMax().isPresent());
    injector.join();
    return failed;
  }

  private void inject(Workload load, Optional<EventRun> events) {
    var pause = options.duration().minus(WARM_UP).minus(COOL_DOWN);
    try {
      if (pause.isPositive()) {
        Thread.sleep(WARM_UP);
        faults.start();
        if (options.rounds() > 0) {
          faults.awaitEnd(pause);
        } else {
          Thread.sleep(pause);
        }
      }
      faults.stop();
      faults.heal();
      if (options.rounds() > 0) {
        if (events.isPresent()) {
          events.get().awaitRound();
        }
        Thread.sleep(AFTER_ROUNDS);
        stoppedAt = Optional.of(System.nanoTime());
        load.stop();
      }
    } catch (InterruptedException ended) {
      Thread.currentThread().interrupt();
    }
  }

  private Finding replicas() throws InterruptedException {
    var name = "replicas are byte-identical";
    say("comparing replicas");
    var differences = cluster.replicaDifferences();
    return differences.isEmpty()
        ? Finding.notChecked(
            name, hasReplicas() ? "unknown for an external cluster" : "one drive has no replicas")
        : Finding.of(name, "compared", differences.get());
  }
}
