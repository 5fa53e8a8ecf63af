package coffer.lab.cluster;

import java.io.IOException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;

/**
 * The wait for a new scrub of all nodes. Between two passes a node rests two minutes for each GiB
 * that it holds, so a wait that lasts shortens the scrub's period, as an operator would.
 */
record ScrubWait(Passes passes, Pace pace) {
  private static final Duration UNHURRIED = Duration.ofSeconds(15);

  /** The passes that are waited for. */
  interface Passes {
    boolean endWithin(Duration time) throws InterruptedException;
  }

  /** Runs {@code coffer pace --all} with an option. */
  interface Pace {
    void set(String option) throws IOException;
  }

  /** Returns the wait for passes that begin from now on. */
  static ScrubWait of(LocalCluster cluster) {
    long since = System.currentTimeMillis();
    var health = new Health(cluster.nodesByZone(), cluster.network());
    var node = cluster.nodesByZone().nodes().getFirst();
    return new ScrubWait(
        time -> health.awaitScrubbed(since, time),
        option -> new Operator(cluster).run(node, "pace", "--all", option));
  }

  boolean await(Duration atMost) throws InterruptedException {
    var first = Collections.min(List.of(UNHURRIED, atMost));
    if (passes.endWithin(first)) {
      return true;
    }
    ask("--scrub-period=1m");
    boolean ended = passes.endWithin(atMost.minus(first));
    ask("--reset");
    return ended;
  }

  /** A node that is down or starting does not take the pace, and scrubs in its own time. */
  private void ask(String option) {
    try {
      pace.set(option);
    } catch (IOException refused) {
      System.out.println("cannot change the pace of the scrub: " + Reason.of(refused));
    }
  }
}
