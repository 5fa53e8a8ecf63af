package coffer.node.peer;

import coffer.kms.stage.Timeouts;
import coffer.node.peer.tls.NodeTls;
import coffer.node.runtime.dispatch.RepeatedTask;
import java.io.InputStream;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.IntFunction;

/**
 * The client for calls to other nodes, with pooled connections and a virtual thread per call. It
 * knows exactly whether a call was sent, never sends one twice, and closes the connection of a call
 * that timed out, so that an unresponsive node blocks nobody.
 *
 * <p>It uses sockets, since the client of Pekko HTTP reports neither whether a request was sent nor
 * the certificate of a pooled connection.
 */
public final class HttpPeerCalls implements PeerCalls, AutoCloseable {
  private static final long SWEEP_SECONDS = 10;

  private record Address(String nodeId, String host, int port) {}

  private final NodeTls tls;
  private final ConcurrentHashMap<Address, PeerPool> pools = new ConcurrentHashMap<>();
  private final ScheduledExecutorService sweeps;

  public HttpPeerCalls(NodeTls tls) {
    this.tls = tls;
    this.sweeps =
        Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().daemon().name("peer-sweeps").factory());
    sweeps.scheduleWithFixedDelay(
        new RepeatedTask("closing idle connections", this::sweep),
        SWEEP_SECONDS,
        SWEEP_SECONDS,
        TimeUnit.SECONDS);
  }

  @Override
  public CompletionStage<byte[]> call(Member to, String path, byte[] body, Duration timeout) {
    return call(to, path, body, timeout, byte[]::new);
  }

  @Override
  public CompletionStage<byte[]> call(
      Member to, String path, byte[] body, Duration timeout, IntFunction<byte[]> array) {
    requirePath(path);
    if (body.length > BODY_BYTES_MAX) {
      throw new IllegalArgumentException("body too long: " + body.length + " bytes");
    }
    var answer = new CompletableFuture<byte[]>();
    var exchange = exchange(to, false, timeout);
    Timeouts.SHARED.unless(
        answer,
        timeout.toNanos(),
        () -> exchange.expire().ifPresent(answer::completeExceptionally));
    Thread.ofVirtual()
        .name("peer-call")
        .start(
            () -> {
              try {
                answer.complete(exchange.call(path, body, array));
              } catch (PeerException failed) {
                answer.completeExceptionally(failed);
              }
            });
    return answer;
  }

  /**
   * {@inheritDoc}
   *
   * @throws PeerException when there is no answer in time, or a refusal
   */
  @Override
  public InputStream open(Member to, String path, Duration timeout) {
    requirePath(path);
    var exchange = exchange(to, true, timeout);
    var begun = new CompletableFuture<Void>();
    Timeouts.SHARED.unless(begun, timeout.toNanos(), exchange::expire);
    try {
      return exchange.open(path, Math.toIntExact(timeout.toMillis()));
    } finally {
      begun.complete(null);
    }
  }

  private PeerExchange exchange(Member to, boolean stream, Duration timeout) {
    var pool = pools.computeIfAbsent(address(to), address -> new PeerPool());
    return new PeerExchange(tls, pool, to, stream, System.nanoTime() + timeout.toNanos());
  }

  @Override
  public boolean reachable(Member member) {
    var pool = pools.get(address(member));
    return pool == null || pool.reachable();
  }

  private static Address address(Member member) {
    return new Address(member.nodeId(), member.host(), member.port());
  }

  private static void requirePath(String path) {
    if (!path.startsWith("/") || !path.chars().allMatch(letter -> letter > ' ' && letter < 127)) {
      throw new IllegalArgumentException("not a path");
    }
  }

  private void sweep() {
    pools.forEach(
        (address, pool) -> {
          pool.sweep();
          if (pool.unused() && pool.reachable()) {
            pools.remove(address, pool);
            // A caller may have looked the pool up before, and not started yet.
            pool.retire();
          }
        });
  }

  /** Closes connections once they are idle. No calls may follow. */
  @Override
  public void close() {
    sweeps.shutdownNow();
    pools.values().forEach(PeerPool::retire);
  }
}
