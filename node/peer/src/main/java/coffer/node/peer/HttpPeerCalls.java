package coffer.node.peer;

import coffer.metrics.CallTimes;
import coffer.node.peer.tls.NodeTls;
import coffer.node.runtime.clock.AwakeTime;
import coffer.stage.Span;
import coffer.stage.Step;
import coffer.stage.Timeline;
import coffer.stage.Timeouts;
import coffer.worker.Worker;
import coffer.worker.Workers;
import java.io.InputStream;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/**
 * The client for calls to other nodes, with pooled connections and a virtual thread per call. It
 * knows exactly whether a call was sent, never sends one twice, and closes the connection of a call
 * that timed out, so that an unresponsive node blocks nobody.
 *
 * <p>Each kind of {@link PeerTraffic} has its own connections. A node that owes an answer is probed
 * until it gives one; see {@link Liveness}.
 *
 * <p>It uses sockets, since the client of Pekko HTTP reports neither whether a request was sent nor
 * the certificate of a pooled connection.
 */
public final class HttpPeerCalls implements PeerCalls, AutoCloseable {
  private static final Duration TICK = Duration.ofMillis(200);

  private static final Duration PROBE_TIMEOUT = Duration.ofSeconds(3);

  /** One handshake may have lost its packets. More would only add to the work of a slow node. */
  private static final int PROBE_HANDSHAKES_MAX = 2;

  private record Address(String nodeId, String host, int port) {}

  private final PeerNetwork network;
  private final NodeTls tls;
  private final ConcurrentHashMap<Address, PeerLink> links = new ConcurrentHashMap<>();
  private final AwakeTime awake = new AwakeTime(System::nanoTime, TICK);
  private final Worker ticks;
  private final PeerGate gate;

  /**
   * Virtual threads would queue behind those that encrypt chunks. The pools limit their number, and
   * they end when they are idle.
   */
  private final Executor statusThreads =
      new ThreadPoolExecutor(
          0,
          Integer.MAX_VALUE,
          10,
          TimeUnit.SECONDS,
          new SynchronousQueue<>(),
          Thread.ofPlatform().daemon().name("peer-status-call").factory());

  /** For a command, which lists no workers. */
  public HttpPeerCalls(PeerNetwork network, NodeTls tls) {
    this(network, tls, PeerGate.OPEN, new Workers());
  }

  /**
   * @param gate decides which calls are sent
   */
  public HttpPeerCalls(PeerNetwork network, NodeTls tls, PeerGate gate, Workers workers) {
    this.network = network;
    this.gate = gate;
    this.tls = tls;
    ticks = workers.every(TICK, "watching the connections to other nodes", this::tick);
  }

  @Override
  public CompletionStage<byte[]> call(Member to, String path, byte[] body, Duration timeout) {
    return call(to, path, body, timeout, byte[]::new);
  }

  @Override
  public CompletionStage<byte[]> call(
      Member to, String path, byte[] body, Duration timeout, IntFunction<byte[]> array) {
    return stream(to).call(path, body, timeout, array);
  }

  @Override
  public PeerStream stream(Member to) {
    var latest = new AtomicReference<@Nullable PeerExchange>();
    return (path, body, timeout, array) -> {
      requirePath(path);
      if (body.length > BODY_BYTES_MAX) {
        throw new IllegalArgumentException("body too long: " + body.length + " bytes");
      }
      if (!gate.admitsCallTo(to.nodeId(), path)) {
        return CompletableFuture.failedFuture(notAdmitted(to));
      }
      if (Timeline.current() == null) {
        return start(link(to), latest, path, body, timeout, array);
      }
      return Span.begin(Step.ofPeer(to.nodeId(), PeerTraffic.of(path).label()))
          .watch(start(link(to), latest, path, body, timeout, array));
    };
  }

  /**
   * @param latest the last exchange of the call's stream
   */
  private CompletionStage<byte[]> start(
      PeerLink link,
      AtomicReference<@Nullable PeerExchange> latest,
      String path,
      byte[] body,
      Duration timeout,
      IntFunction<byte[]> array) {
    var answer = new CompletableFuture<byte[]>();
    var traffic = PeerTraffic.of(path);
    var exchange = exchange(link, traffic, timeout);
    var before = latest.getAndSet(exchange);
    long begun = System.nanoTime();
    Timeouts.SHARED.unless(
        answer,
        timeout.toNanos(),
        () -> exchange.expire().ifPresent(answer::completeExceptionally));
    Runnable calling =
        () -> {
          try {
            var answered = exchange.call(before, path, body, array);
            link.ended(traffic, begun);
            answer.complete(answered);
          } catch (PeerException failed) {
            // A node that is down refuses at once, and must not look fast for it.
            if (failed instanceof PeerException.Unanswered) {
              link.ended(traffic, begun);
            }
            answer.completeExceptionally(failed);
          }
        };
    if (traffic == PeerTraffic.STATUS) {
      statusThreads.execute(calling);
    } else {
      Thread.ofVirtual().name("peer-call").start(calling);
    }
    return answer;
  }

  /**
   * {@inheritDoc}
   *
   * @throws PeerException when there is no answer in time, or a refusal
   */
  @Override
  public InputStream open(Member to, String path, byte[] body, Duration timeout) {
    requirePath(path);
    if (!gate.admitsCallTo(to.nodeId(), path)) {
      throw notAdmitted(to);
    }
    var exchange = exchange(link(to), PeerTraffic.STREAMS, timeout);
    var begun = new CompletableFuture<Void>();
    Timeouts.SHARED.unless(begun, timeout.toNanos(), exchange::expire);
    try {
      return exchange.open(path, body, Math.toIntExact(timeout.toMillis()));
    } finally {
      begun.complete(null);
    }
  }

  private PeerException notAdmitted(Member to) {
    var why =
        gate.outdated().test(to.nodeId())
            ? " last ran a release that is too old for this cluster"
            : " is not a member of the cluster";
    return new PeerException.Unreached("node " + to.nodeId() + why);
  }

  private PeerLink link(Member to) {
    return links.computeIfAbsent(address(to), _ -> new PeerLink(to, network)).wanted();
  }

  private PeerExchange exchange(PeerLink link, PeerTraffic traffic, Duration timeout) {
    // A node that has died breaks its connections, and refuses the probe.
    Runnable broken =
        () -> {
          if (traffic != PeerTraffic.STATUS && !link.pool(PeerTraffic.STATUS).busy()) {
            probe(link);
          }
        };
    return new PeerExchange(tls, link, traffic, broken, System.nanoTime() + timeout.toNanos());
  }

  /** Its exchange tells the link of the outcome. */
  private void probe(PeerLink link) {
    if (link.pool(PeerTraffic.STATUS).handshakes() < PROBE_HANDSHAKES_MAX) {
      var _ =
          start(
              link,
              new AtomicReference<>(),
              PeerPath.PING.text(),
              new byte[0],
              PROBE_TIMEOUT,
              byte[]::new);
    }
  }

  @Override
  public boolean reachable(Member member) {
    return contact(member) == Contact.ANSWERING;
  }

  @Override
  public long lastAbsence(Member member) {
    var link = links.get(address(member));
    return link == null ? 0 : link.liveness().lastAbsence();
  }

  @Override
  public Contact contact(Member member) {
    if (!gate.admits(member.nodeId())) {
      return Contact.REFUSING;
    }
    var link = links.get(address(member));
    return link == null ? Contact.ANSWERING : link.wanted().liveness().contact();
  }

  /** The latency of the nodes that were called lately, by their id and the kind of traffic. */
  public Map<List<String>, CallTimes> times() {
    var all = new HashMap<List<String>, CallTimes>();
    for (var link : links.values()) {
      link.times()
          .forEach((kind, times) -> all.put(List.of(link.to().nodeId(), kind.label()), times));
    }
    return all;
  }

  private static Address address(Member member) {
    return new Address(member.nodeId(), member.host(), member.port());
  }

  private static void requirePath(String path) {
    if (!path.startsWith("/") || !path.chars().allMatch(letter -> letter > ' ' && letter < 127)) {
      throw new IllegalArgumentException("not a path");
    }
  }

  private void tick() {
    var passed = awake.tick();
    links.forEach(
        (address, link) -> {
          boolean due = link.tick(passed);
          if (link.abandoned()) {
            links.remove(address, link);
            // A caller may have looked the link up before, and not started yet.
            link.retire();
          } else if (due) {
            probe(link);
          }
        });
  }

  /** Closes connections once they are idle. No calls may follow. */
  @Override
  public void close() {
    ticks.close();
    links.values().forEach(PeerLink::retire);
  }
}
