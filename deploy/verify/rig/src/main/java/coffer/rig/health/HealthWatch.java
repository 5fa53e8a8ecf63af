package coffer.rig.health;

import coffer.lab.cluster.LocalCluster;
import coffer.lab.cluster.NodeId;
import coffer.rig.check.Finding;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** The watch that keeps asking each node for its health during a run, and looks at the truth. */
public final class HealthWatch implements AutoCloseable {
  private static final Duration TRUTH_INTERVAL = Duration.ofMillis(500);

  /** For each node of the cluster, since every question makes a node ask all others. */
  private static final Duration REPORT_INTERVAL = Duration.ofMillis(333);

  /** A disk with less room takes no write. */
  private static final long FULL_BYTES = 1 << 20;

  private final LocalCluster cluster;
  private final Witnesses witnesses;
  private final Supplier<Disturbance> faults;
  private final LongSupplier clock;
  private final Queue<Truth> truths = new ConcurrentLinkedQueue<>();
  private final Queue<HealthReport> reports = new ConcurrentLinkedQueue<>();
  private final List<Thread> threads = new ArrayList<>();

  /**
   * Starts to watch.
   *
   * @param clock of the history, in ns
   */
  public HealthWatch(
      LocalCluster cluster, Witnesses witnesses, Supplier<Disturbance> faults, LongSupplier clock) {
    this.cluster = cluster;
    this.witnesses = witnesses;
    this.faults = faults;
    this.clock = clock;
    var nodes = cluster.nodesByZone().nodes();
    repeat(TRUTH_INTERVAL, this::look);
    nodes.forEach(node -> repeat(REPORT_INTERVAL.multipliedBy(nodes.size()), () -> ask(node)));
  }

  /** Returns the finding of a run whose cluster cannot be watched. */
  public static Finding notWatched() {
    return Finding.notChecked(HealthCheck.NAME, "unknown for an external cluster");
  }

  private void repeat(Duration pause, Runnable task) {
    Runnable loop =
        () -> {
          try {
            while (true) {
              task.run();
              Thread.sleep(pause);
            }
          } catch (InterruptedException closed) {
            // The run is over.
          }
        };
    threads.add(Thread.ofVirtual().name("health-watch").start(loop));
  }

  private void look() {
    var topology = cluster.nodesByZone();
    var disturbance = faults.get();
    var running = topology.nodes().stream().filter(cluster::running).collect(Collectors.toSet());
    var full = running.stream().filter(this::isFull).collect(Collectors.toSet());
    var copies = witnesses.copies(running, disturbance.lostZones());
    truths.add(new Truth(clock.getAsLong(), topology, running, full, copies, disturbance));
  }

  private boolean isFull(NodeId node) {
    var data = cluster.data(node).toFile();
    return data.getUsableSpace() < FULL_BYTES && data.getTotalSpace() > 0;
  }

  private void ask(NodeId node) {
    if (!upgraded()) {
      return;
    }
    HealthReport.ask(node, cluster.network().endpoint(node), clock).ifPresent(reports::add);
  }

  /** Earlier versions are not judged, nor what others conclude from their answers. */
  private boolean upgraded() {
    return cluster.versions().allCurrent(cluster.nodesByZone());
  }

  /**
   * Ends the watch and checks the reports.
   *
   * @param log receives all reports, one per line
   */
  public Finding finish(Path log) throws IOException {
    close();
    var reported = List.copyOf(reports);
    Files.write(log, reported.stream().map(HealthReport::toString).toList());
    return upgraded()
        ? HealthCheck.check(List.copyOf(truths), reported)
        : Finding.notChecked(HealthCheck.NAME, "some nodes have not been upgraded");
  }

  @Override
  public void close() {
    threads.forEach(Thread::interrupt);
  }
}
