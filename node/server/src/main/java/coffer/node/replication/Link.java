package coffer.node.replication;

import coffer.node.client.SignedClient;
import coffer.node.runtime.pace.Throttle;
import coffer.outbound.TargetNetwork;
import coffer.store.event.Site;
import coffer.trust.Authorities;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.ConnectException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;

/** The connections of one rule to its site. */
final class Link implements AutoCloseable {

  /** Sockets have no timeout for writes. */
  static final Duration STALL = Duration.ofMinutes(1);

  private final Site site;
  private final TargetNetwork network;
  private final Predicate<String> ownNodes;
  private final SignedClient client;
  private final Throttle rate;
  private final Map<Thread, Long> writingSince = new ConcurrentHashMap<>();

  /**
   * @param ownNodes whether an id is that of a node of this store
   */
  Link(Site site, String secret, TargetNetwork network, Throttle rate, Predicate<String> ownNodes) {
    this.network = network;
    this.ownNodes = ownNodes;
    this.site = site;
    var keys = new SignedClient.Keys(site.accessKeyId(), secret, Optional.empty());
    var trust =
        Optional.ofNullable(site.authorities()).map(pem -> Authorities.ofTarget(pem).orElseThrow());
    client = new SignedClient(site.endpoint(), site.region(), () -> keys, trust);
    this.rate = rate;
  }

  Site site() {
    return site;
  }

  boolean isOwnNode(String id) {
    return ownNodes.test(id);
  }

  /** The client for one request. */
  SignedClient client() {
    try {
      network.requireReachable(site.id());
    } catch (ConnectException unreachable) {
      throw new UncheckedIOException(unreachable);
    }
    return client;
  }

  /** Writes a piece of a body, within the rate limit. */
  void write(OutputStream to, byte[] bytes, int length) throws IOException {
    try {
      rate.take(length);
      writingSince.put(Thread.currentThread(), System.nanoTime());
      to.write(bytes, 0, length);
    } catch (InterruptedException stopping) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException();
    } finally {
      writingSince.remove(Thread.currentThread());
    }
  }

  /** Whether the site has stopped reading a body. Only closing the link ends that write. */
  boolean isStalled() {
    long now = System.nanoTime();
    return writingSince.values().stream().anyMatch(since -> now - since > STALL.toNanos());
  }

  @Override
  public void close() {
    client.close();
  }
}
