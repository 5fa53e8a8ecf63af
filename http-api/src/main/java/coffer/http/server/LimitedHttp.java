package coffer.http.server;

import coffer.http.server.socket.Acceptor;
import coffer.http.server.socket.SocketSelector;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import org.apache.pekko.NotUsed;
import org.apache.pekko.actor.AbstractExtensionId;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.http.scaladsl.HttpExt;
import org.apache.pekko.http.scaladsl.settings.ServerSettings;
import org.apache.pekko.stream.TLSProtocol.SslTlsInbound;
import org.apache.pekko.stream.TLSProtocol.SslTlsOutbound;
import org.apache.pekko.stream.javadsl.Flow;
import org.apache.pekko.stream.scaladsl.BidiFlow;

/**
 * Pekko HTTP's server with {@link RequestLimits} between TLS and the HTTP parser. The public API
 * offers no hook there, so this class extends an internal one; tests pin it to Pekko HTTP 1.4.2.
 */
final class LimitedHttp extends HttpExt {
  private static final Id ID = new Id();

  /** The dispatcher for the turns of the selector, if one is configured. */
  private static final String SELECTOR = "coffer.selector-dispatcher";

  private static final String OWN_THREAD = "pekko.io.pinned-dispatcher";

  /** The AWS SDK for Java waits 10 s for a session. */
  private static final Duration QUEUE_TIME = Duration.ofSeconds(7);

  /** Faster, a thousand handshakes make the requests in progress on a small node time out. */
  private static final Duration TLS_QUEUE_TIME = Duration.ofSeconds(20);

  /** Longer than any pause of a slow operation, but short enough to remove dead connections. */
  private static final Duration IDLE_TIME = Duration.ofMinutes(2);

  private final ReadBufferBudget memory = ReadBufferBudget.ofHeap();
  private final ConnectionRegistry connections;
  private final Traffic traffic;
  private final ActorSystem actors;
  private final SocketSelector selector;

  private LimitedHttp(ExtendedActorSystem system) {
    super(system.settings().config().getConfig("pekko.http"), system);
    this.connections = new ConnectionRegistry(ConnectionLimit.ofThisProcess());
    this.actors = system;
    this.traffic = Traffic.of(system);
    var dispatchers = system.dispatchers();
    this.selector =
        SocketSelector.start(
            dispatchers.lookup(dispatchers.hasDispatcher(SELECTOR) ? SELECTOR : OWN_THREAD));
    system.registerOnTermination((Runnable) selector::close);
  }

  /** The extension ID: one instance per actor system. */
  private static final class Id extends AbstractExtensionId<LimitedHttp> {
    @Override
    public LimitedHttp createExtension(ExtendedActorSystem system) {
      return new LimitedHttp(system);
    }
  }

  static LimitedHttp of(ActorSystem system) {
    return ID.apply(system);
  }

  /** The connections of all ports. */
  ConnectionRegistry connections() {
    return connections;
  }

  /** The bytes of all ports. */
  Traffic traffic() {
    return traffic;
  }

  /** The layers below the HTTP parser. */
  BidiFlow<SslTlsOutbound, SslTlsOutbound, SslTlsInbound, SslTlsInbound, NotUsed> limits() {
    return BidiFlow.fromFlows(
        Flow.of(SslTlsOutbound.class).asScala(),
        Flow.of(SslTlsInbound.class)
            .map(traffic::receiving)
            .via(new RequestLimits(memory, connections))
            .asScala());
  }

  ActorSystem actors() {
    return actors;
  }

  /** Starts listening. */
  Acceptor listen(InetSocketAddress address, ServerSettings settings, ConnectionLayers layers)
      throws IOException {
    var limits =
        new Acceptor.Limits(
            settings.backlog(),
            ConnectionLimit.queued(),
            settings.maxConnections(),
            layers.hasTls() ? TLS_QUEUE_TIME : QUEUE_TIME,
            IDLE_TIME);
    return Acceptor.bind(selector, address, limits, actors.getDispatcher(), layers);
  }
}
