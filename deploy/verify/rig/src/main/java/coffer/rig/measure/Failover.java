package coffer.rig.measure;

import static coffer.rig.measure.DurationSummary.seconds;

import coffer.lab.cluster.NodeId;
import coffer.rig.workload.StallDetector;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * A measurement of failover. It kills the leader of a zone's group and a follower in turn, and
 * prints how long writes paused at the other two nodes.
 */
public final class Failover {
  /** Time for JIT compilation. */
  private static final Duration WARM_UP = Duration.ofSeconds(20);

  private static final Duration PAUSE = Duration.ofSeconds(1);

  /** Observation time after the first writes, for delayed effects. */
  private static final Duration OBSERVATION = Duration.ofSeconds(2);

  private static final Duration TIMEOUT = Duration.ofSeconds(60);
  private static final int WRITES = 20;

  /** The role of the killed node. */
  private enum Role {
    LEADER,
    FOLLOWER
  }

  /**
   * The result of a kill.
   *
   * @param pause longest time without an acknowledged PUT after the kill
   * @param longestPut longest duration of a PUT
   * @param pauseOfReturn longest time without an acknowledged PUT while the node rejoins
   */
  private record Measured(Role role, Duration pause, Duration longestPut, Duration pauseOfReturn) {}

  private final MeasuredCluster cluster;
  private final WriteLoad writers;
  private final Acknowledgements acknowledgements;

  private Failover(MeasuredCluster cluster, WriteLoad writers) {
    this.cluster = cluster;
    this.writers = writers;
    this.acknowledgements = writers.acknowledgements();
  }

  /**
   * Runs the measurement and prints the results.
   *
   * @param folder for the cluster, which is created
   * @param clientsPerNode number of writing clients per node
   * @param kills number of kills of the leader, and of followers
   * @return whether no error reached a client
   */
  public static boolean run(Path folder, int clientsPerNode, int kills)
      throws IOException, InterruptedException {
    try (var cluster = MeasuredCluster.start(folder);
        var writers = WriteLoad.start(cluster, clientsPerNode)) {
      Thread.sleep(WARM_UP);
      return new Failover(cluster, writers).kill(kills);
    }
  }

  private boolean kill(int kills) throws IOException, InterruptedException {
    var all = new ArrayList<Measured>();
    for (int number = 1; number <= kills; number++) {
      for (var role : Role.values()) {
        all.add(kill(role, number));
      }
    }
    System.out.println();
    for (var role : Role.values()) {
      print(role, all.stream().filter(one -> one.role == role).toList());
    }
    var errors = acknowledgements.errors();
    int count = errors.values().stream().mapToInt(Integer::intValue).sum();
    System.out.printf(
        "errors that the SDK's retries did not hide: %d %s; %d PUTs acknowledged%n",
        count, errors.isEmpty() ? "" : errors, acknowledgements.count());
    return errors.isEmpty();
  }

  private static void print(Role role, List<Measured> measured) {
    System.out.printf(
        "%d kills of %s%n  write pause: %s%n  longest PUT: %s%n"
            + "  write pause while the node comes back: %s%n",
        measured.size(),
        role == Role.LEADER ? "the leader" : "a follower",
        DurationSummary.of(measured.stream().map(Measured::pause).toList()),
        DurationSummary.of(measured.stream().map(Measured::longestPut).toList()),
        DurationSummary.of(measured.stream().map(Measured::pauseOfReturn).toList()));
  }

  private Measured kill(Role role, int number) throws IOException, InterruptedException {
    try (var stalls = StallDetector.watching()) {
      var victim = victim(role, number);
      writers.pause(victim);
      Thread.sleep(PAUSE);
      if (cluster.leader().equals(victim) != (role == Role.LEADER)) {
        writers.spareNone();
        return kill(role, number);
      }
      long killed = System.nanoTime();
      cluster.nodes().kill(victim);
      if (!acknowledgements.awaitBegunAfter(killed, WRITES, TIMEOUT)) {
        throw new IOException("no writes " + TIMEOUT + " after " + victim + " was killed");
      }
      Thread.sleep(OBSERVATION);
      long back = System.nanoTime();
      cluster.nodes().restart(victim);
      cluster.awaitHealed();
      long end = System.nanoTime();
      var measured =
          new Measured(
              role,
              acknowledgements.longestPause(killed, back),
              acknowledgements.longestPut(killed, back),
              acknowledgements.longestPause(back, end));
      System.out.printf(
          "%s %s %d: pause %.2f s, longest PUT %.2f s, back after %.1f s with a pause of %.2f s;"
              + " the clients stood still for %.2f s at most%n",
          role,
          victim,
          number,
          seconds(measured.pause),
          seconds(measured.longestPut),
          (end - back) / 1e9,
          seconds(measured.pauseOfReturn),
          seconds(stalls.longest()));
      writers.spareNone();
      Thread.sleep(PAUSE);
      return measured;
    }
  }

  private NodeId victim(Role role, int number) throws IOException, InterruptedException {
    var leader = cluster.leader();
    return switch (role) {
      case LEADER -> leader;
      case FOLLOWER -> {
        var followers = cluster.all().stream().filter(node -> !node.equals(leader)).toList();
        yield followers.get(number % followers.size());
      }
    };
  }
}
