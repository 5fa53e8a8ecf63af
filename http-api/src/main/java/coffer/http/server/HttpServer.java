package coffer.http.server;

import coffer.http.server.load.LoadControl;
import coffer.http.server.socket.Acceptor;
import coffer.http.wire.S3Request;
import coffer.http.wire.S3Response;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import javax.net.ssl.SSLContext;
import org.apache.pekko.actor.ClassicActorSystemProvider;

/**
 * The HTTP/1.1 server, which converts between HTTP messages and {@link S3Request} and {@link
 * S3Response}.
 */
public final class HttpServer {
  private HttpServer() {}

  /**
   * The address and protocol to listen on.
   *
   * @param port 0 for any free port
   * @param domains domain names of this server, in lower case and without port; {@code
   *     <bucket>.<domain>} addresses a bucket
   * @param tls empty for plain HTTP
   */
  public record Settings(
      String host,
      int port,
      List<String> domains,
      Optional<SSLContext> tls,
      TrustedProxies proxies) {
    public Settings {
      domains = List.copyOf(domains);
    }
  }

  /** A running server. */
  public interface Bound {
    int port();

    /** Closes each connection after its next response, so that its client can go elsewhere. */
    void disableKeepAlive();

    /**
     * Stops accepting connections, waits for requests in progress, and closes the remaining
     * connections at the deadline. Completes when all connections are closed.
     */
    CompletionStage<Void> terminate(Duration hardDeadline);
  }

  private record BoundSocket(Acceptor acceptor, ConnectionLayers connections) implements Bound {
    @Override
    public int port() {
      return acceptor.port();
    }

    @Override
    public void disableKeepAlive() {
      connections.disableKeepAlive();
    }

    @Override
    public CompletionStage<Void> terminate(Duration hardDeadline) {
      return acceptor.unbind().thenCompose(unbound -> connections.terminate(hardDeadline));
    }
  }

  /** Creates the admission control for the servers of an actor system. */
  public static LoadControl loadControl(ClassicActorSystemProvider system) {
    var process = Runtime.getRuntime();
    return new LoadControl(
        new LoadControl.Resources(
            process.availableProcessors(), process.maxMemory(), ConnectionLimit.ofThisProcess()),
        system.classicSystem().getDispatcher());
  }

  /**
   * Starts the server.
   *
   * @param handler handles requests. It may fail with {@link coffer.http.error.S3Exception}; other
   *     failures are logged and reported to the client as InternalError
   * @param listener is told of each exchange
   */
  public static CompletionStage<Bound> bind(
      ClassicActorSystemProvider system,
      Settings settings,
      Function<S3Request, CompletionStage<S3Response>> handler,
      Optional<ExchangeListener> listener) {
    var classic = system.classicSystem();
    var http = LimitedHttp.of(classic);
    var exchange = new Exchange(system, settings, http.connections(), handler, listener);
    var wire = (org.apache.pekko.http.scaladsl.settings.ServerSettings) WireSettings.of(classic);
    var layers = new ConnectionLayers(http, settings.tls(), wire, exchange::handle);
    try {
      var address = new InetSocketAddress(settings.host(), settings.port());
      return CompletableFuture.completedFuture(
          new BoundSocket(http.listen(address, wire, layers), layers));
    } catch (IOException failed) {
      return CompletableFuture.failedFuture(failed);
    }
  }
}
