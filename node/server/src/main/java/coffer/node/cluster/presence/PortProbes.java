package coffer.node.cluster.presence;

import coffer.node.cluster.report.NodeReport;
import coffer.node.cluster.report.PeerView.Link;
import coffer.node.cluster.report.PeerView.Port;
import coffer.node.peer.Member;
import coffer.node.peer.PeerNetwork;
import coffer.worker.Worker;
import coffer.worker.Workers;
import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the ports of other nodes that take no TCP connection from this one. Traffic cannot show
 * that: two followers do not use their Raft ports until an election depends on them.
 *
 * <p>The ports are tried when somebody asks for the status, and otherwise only rarely. The kernel
 * accepts connections for a busy process too, so overload does not look like a firewall. Safe for
 * use by several threads.
 */
public final class PortProbes {
  private static final Duration IDLE_PAUSE = Duration.ofSeconds(30);

  /** For this long a round answers all who ask. It is also the pause while a link fails. */
  private static final Duration FRESH = Duration.ofSeconds(1);

  /** A link counts as failing from then until it connects, so that the status need not wait. */
  private static final Duration ANSWER_WAIT = Duration.ofMillis(300);

  /** Long enough for the kernel to repeat a lost packet. */
  private static final Duration CONNECT_WAIT = Duration.ofMillis(1200);

  private final Supplier<Map<Link, InetSocketAddress>> targets;
  private final PeerNetwork network;
  private final Worker worker;
  private volatile Set<Link> failing = Set.of();

  @GuardedBy("this")
  private CompletableFuture<Void> round = CompletableFuture.completedFuture(null);

  @GuardedBy("this")
  private long begunNanos = System.nanoTime() - FRESH.toNanos();

  /**
   * @param targets may block to resolve host names
   */
  public PortProbes(
      Supplier<Map<Link, InetSocketAddress>> targets, PeerNetwork network, Workers workers) {
    this.network = network;
    this.targets = targets;
    worker = workers.add("probing the ports of other nodes", this::probe).retrying(IDLE_PAUSE);
  }

  /**
   * The ports of the nodes that this one would dial as a candidate or leader. Only voters have any,
   * so the number of probes grows with the cluster, and not with its square. May block to resolve
   * host names.
   */
  public static Map<Link, InetSocketAddress> targets(
      String self, List<NodeReport.Group> groups, List<Member> members) {
    var dialled =
        groups.stream()
            .filter(group -> group.voters().contains(self))
            .flatMap(group -> Stream.concat(group.voters().stream(), group.listeners().stream()))
            .collect(Collectors.toSet());
    var addresses = new HashMap<Link, InetSocketAddress>();
    for (var node : members) {
      if (dialled.contains(node.nodeId()) && !node.nodeId().equals(self)) {
        for (var port : Port.values()) {
          addresses.put(
              new Link(node.nodeId(), port), new InetSocketAddress(node.host(), port.of(node)));
        }
      }
    }
    return addresses;
  }

  public void start() {
    worker.wake();
  }

  public Set<Link> failing() {
    return failing;
  }

  /** Completes when {@link #failing} is about a second old at most. Never blocks. */
  public synchronized CompletableFuture<Void> refresh() {
    // While a link fails, rounds follow each other anyway.
    if (round.isDone() && failing.isEmpty() && System.nanoTime() - begunNanos >= FRESH.toNanos()) {
      // A name server that hangs must not hold up this node's report.
      round =
          new CompletableFuture<Void>()
              .completeOnTimeout(null, FRESH.toMillis(), TimeUnit.MILLISECONDS);
      worker.wake();
    }
    return round;
  }

  private synchronized CompletableFuture<Void> beginRound() {
    begunNanos = System.nanoTime();
    return round;
  }

  private Duration probe() throws IOException {
    var awaited = beginRound();
    try (var dials = network.dial(targets.get())) {
      failing = dials.unconnectedAfter(ANSWER_WAIT);
      awaited.complete(null);
      failing = dials.unconnectedAfter(CONNECT_WAIT);
    }
    return failing.isEmpty() ? IDLE_PAUSE : FRESH;
  }
}
