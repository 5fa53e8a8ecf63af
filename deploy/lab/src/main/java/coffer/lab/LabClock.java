package coffer.lab;

import coffer.lab.cluster.ClockAdvances;
import coffer.lab.cluster.LocalCluster;
import coffer.lab.cluster.NodeControls;
import coffer.lab.cluster.NodeId;
import coffer.lab.cluster.Reason;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.concurrent.locks.LockSupport;

/** The time that a lab's clients see. Only one thread at a time may change it. */
final class LabClock {
  private static final Duration LEAD_MAX = Duration.ofDays(200 * 365);

  private final LocalCluster cluster;
  private volatile ClockAdvances advances = ClockAdvances.NONE;

  LabClock(LocalCluster cluster) {
    this.cluster = cluster;
  }

  Instant now() {
    return Instant.now().plus(advances.present());
  }

  /** Moves the time of all nodes, and waits until those that run have done what became due. */
  void advance(Duration time) throws IOException {
    if (time.isNegative()) {
      throw new IllegalArgumentException("the clock moves only forward; a reset sets it back");
    }
    if (time.compareTo(LEAD_MAX.minus(advances.present())) > 0) {
      throw new IllegalArgumentException("the clock can be at most 200 years ahead");
    }
    var next = Instant.now().truncatedTo(ChronoUnit.SECONDS).plusSeconds(1);
    change(advances.with(time, next));
    var running = nodes().stream().filter(cluster::running).toList();
    askAll(running, "run-due");
    if (running.size() == nodes().size()) {
      askAll(running, "catch-up");
    }
    // Signatures have whole seconds, and must show whether they were made after the advance.
    while (Instant.now().isBefore(next) && !Thread.currentThread().isInterrupted()) {
      LockSupport.parkNanos(Duration.between(Instant.now(), next).toNanos());
    }
  }

  /** Sets all nodes to the real time. */
  void setBack() throws IOException {
    boolean ahead = advances.present().isPositive();
    change(ClockAdvances.NONE);
    if (ahead) {
      // A run that has read the old time must be over before anything new is stored.
      askAll(nodes(), "run-due");
    }
  }

  private void change(ClockAdvances next) throws IOException {
    var controls = cluster.controls();
    next.write(controls.advances());
    advances = next;
    // The others read the file when they start.
    for (var node : nodes().stream().filter(controls::listens).toList()) {
      try {
        if (cluster.running(node)) {
          controls.ask(node, NodeControls.FOLLOW_CLOCK, "");
        } else if (cluster.alive(node)) {
          controls.tell(node, NodeControls.FOLLOW_CLOCK);
        }
      } catch (IOException failed) {
        if (cluster.alive(node)) {
          throw failed;
        }
      }
    }
  }

  /** A node that is starting or cut off does the same by itself as soon as it can. */
  private void askAll(List<NodeId> nodes, String step) {
    for (var node : nodes) {
      try {
        cluster.controls().ask(node, step, "");
      } catch (IOException failed) {
        System.out.println("lab: what has become due happens later: " + Reason.of(failed));
      }
    }
  }

  private List<NodeId> nodes() {
    return cluster.nodesByZone().nodes();
  }
}
