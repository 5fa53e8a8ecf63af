package coffer.simulation.fault;

import coffer.node.peer.placement.GroupDirectory;
import coffer.simulation.check.Checks;
import coffer.simulation.client.Clients;
import coffer.simulation.cluster.SimulatedCluster;
import coffer.simulation.cluster.SimulatedNode;
import coffer.simulation.cluster.Time;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

/** One fault in progress: its choices, and the nodes and drives that it has to itself. */
public final class Injection implements AutoCloseable {
  private static final int REQUESTS_AT_EDGE = 4;

  final SimulatedCluster cluster;
  final Clients clients;
  final Checks checks;
  final RandomGenerator random;
  final Duration duration;
  private final Map<Object, Injection> claims;
  private final Consumer<String> onBegin;

  /**
   * @param claims is shared by all faults of a run
   * @param onBegin is told what the fault hits
   */
  public Injection(
      Checks checks,
      long seed,
      Duration duration,
      Map<Object, Injection> claims,
      Consumer<String> onBegin) {
    this.checks = checks;
    this.duration = duration;
    this.claims = claims;
    this.onBegin = onBegin;
    cluster = checks.cluster();
    clients = checks.clients();
    random = new SplittableRandom(seed);
  }

  <T> T anyOf(List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }

  /** The region's group, or half of the time that of the index nodes if there are any. */
  String group() {
    return cluster.hasIndexNodes() && random.nextBoolean() ? GroupDirectory.OBJECTS : "region";
  }

  /** A random node, which is a leader more often than its share. */
  SimulatedNode victim() {
    var any = anyOf(cluster.nodes());
    return random.nextInt(3) == 0 ? cluster.leader(group()).orElse(any) : any;
  }

  /** Keeps other faults from claiming a node or drive; false if one has it already. */
  boolean claim(Object target) {
    return claims.putIfAbsent(target, this) == null;
  }

  /** Reports the fault, and returns while requests are under way for it to hit. */
  void begin(Object target) {
    sendRequests(target);
    onBegin.accept(target.toString());
  }

  /** Waits for the fault's duration. Its end meets requests too. */
  void hold(Object target) {
    Time.sleep(duration);
    sendRequests(target);
  }

  private void sendRequests(Object target) {
    for (int request = 0; request < REQUESTS_AT_EDGE; request++) {
      clients.sendAny(
          target instanceof SimulatedNode node && node.serves() && random.nextBoolean()
              ? node
              : cluster.any());
      Time.sleep(Duration.ofMillis(random.nextInt(6 + 2 * cluster.setup().latencyMillis())));
    }
  }

  @Override
  public void close() {
    claims.values().removeIf(this::equals);
  }
}
