package coffer.http.server;

import coffer.http.server.socket.Acceptor;
import coffer.http.server.socket.SocketAbort;
import coffer.http.server.socket.SocketStage;
import coffer.stage.Timeouts;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSession;
import org.apache.pekko.NotUsed;
import org.apache.pekko.http.impl.engine.server.HttpAttributes;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.model.headers.Connection;
import org.apache.pekko.http.scaladsl.Http$;
import org.apache.pekko.http.scaladsl.settings.ServerSettings;
import org.apache.pekko.stream.Attributes;
import org.apache.pekko.stream.Materializer;
import org.apache.pekko.stream.SystemMaterializer;
import org.apache.pekko.stream.TLSProtocol.SendBytes;
import org.apache.pekko.stream.TLSProtocol.SessionBytes;
import org.apache.pekko.stream.TLSProtocol.SslTlsInbound;
import org.apache.pekko.stream.TLSProtocol.SslTlsOutbound;
import org.apache.pekko.stream.javadsl.BidiFlow;
import org.apache.pekko.stream.javadsl.Flow;
import org.apache.pekko.stream.scaladsl.TLSPlacebo$;
import org.apache.pekko.util.ByteString;
import scala.Option;

/**
 * The stream of each connection of a port, from the socket through Pekko HTTP's layers to the
 * handler of requests. Pekko HTTP itself stacks them only on the sockets of Pekko's TCP actors.
 */
final class ConnectionLayers implements Acceptor.Handler {
  /**
   * Clients expect a used connection to be closed at any time, but not one that they have just
   * opened.
   */
  private static final Duration FIRST_REQUEST_WAIT = Duration.ofSeconds(2);

  /** A feed that begins while the server stops is found after this time. */
  private static final Duration FEED_CHECK = Duration.ofMillis(250);

  private final BidiFlow<
          org.apache.pekko.http.scaladsl.model.HttpResponse,
          SslTlsOutbound,
          SslTlsInbound,
          org.apache.pekko.http.scaladsl.model.HttpRequest,
          NotUsed>
      protocol;
  private final Function<HttpRequest, CompletionStage<HttpResponse>> handler;
  private final Traffic traffic;
  private final Optional<SSLContext> tls;
  private final Attributes cancellation;
  private final ConnectionRegistry connections;
  private final Materializer materializer;
  private final Map<SocketStage, OutgoingResponses> open = new ConcurrentHashMap<>();
  private volatile boolean keepAlive = true;
  private volatile boolean stopping;

  ConnectionLayers(
      LimitedHttp http,
      Optional<SSLContext> tls,
      ServerSettings settings,
      Function<HttpRequest, CompletionStage<HttpResponse>> handler) {
    this.tls = tls;
    var system = http.actors();
    connections = http.connections();
    cancellation =
        Http$.MODULE$.cancellationStrategyAttributeForDelay(settings.streamCancellationDelay());
    materializer = SystemMaterializer.get(system).materializer();
    this.handler = handler;
    traffic = http.traffic();
    protocol =
        new BidiFlow<>(
            http.serverLayer(settings, Option.empty(), system.log(), tls.isPresent())
                .atop(http.limits()));
  }

  /** Pekko HTTP's layers with the handler on top, which gets one request at a time. */
  private Flow<SslTlsInbound, SslTlsOutbound, NotUsed> layers(OutgoingResponses responses) {
    return Flow.of(org.apache.pekko.http.scaladsl.model.HttpRequest.class)
        .mapAsync(
            1,
            request ->
                handler.apply(
                    ((HttpRequest) request).addAttribute(OutgoingResponses.KEY, responses)))
        .map(
            response ->
                (org.apache.pekko.http.scaladsl.model.HttpResponse)
                    (keepAlive ? response : closing(response)))
        .join(protocol);
  }

  private static HttpResponse closing(HttpResponse response) {
    return response.removeHeader("Connection").addHeader(Connection.create("close"));
  }

  /** Pekko HTTP speaks to a TLS layer, from which requests learn their version and cipher. */
  private static BidiFlow<SslTlsOutbound, ByteString, ByteString, SslTlsInbound, NotUsed>
      messagesOf(Supplier<SSLSession> session) {
    return BidiFlow.fromFunctions(
        sent -> sent instanceof SendBytes send ? send.bytes() : ByteString.emptyByteString(),
        received -> new SessionBytes(session.get(), received));
  }

  @Override
  public CompletionStage<Void> serve(InetSocketAddress client, SocketStage socket) {
    var session = tls.map(socket::secure).orElse(TLSPlacebo$.MODULE$::dummySession);
    var attributes =
        cancellation
            .and(new HttpAttributes.RemoteAddress(client))
            .and(new SocketAbort(socket::abort));
    var responses = new OutgoingResponses(traffic, socket.window());
    socket.reportTo(responses);
    layers(responses)
        .join(messagesOf(session))
        .join(socket)
        .addAttributes(attributes.and(socket.readSize()).and(socket.queueTime()))
        .run(materializer);
    open.put(socket, responses);
    if (stopping) {
      drain(socket, responses);
    }
    return socket.closed().thenRun(() -> open.remove(socket));
  }

  void disableKeepAlive() {
    keepAlive = false;
  }

  boolean hasTls() {
    return tls.isPresent();
  }

  /**
   * Closes each connection once the kernel has taken its last response, and the remaining ones at
   * the deadline. Pekko HTTP's own termination is not used, because it cuts downloads off at once.
   */
  CompletionStage<Void> terminate(Duration hardDeadline) {
    disableKeepAlive();
    stopping = true;
    connections.flush();
    var sockets = List.copyOf(open.keySet());
    open.forEach(ConnectionLayers::drain);
    var closed =
        CompletableFuture.allOf(
            sockets.stream()
                .map(socket -> socket.closed().toCompletableFuture())
                .toArray(CompletableFuture<?>[]::new));
    Timeouts.SHARED.unless(
        closed,
        hardDeadline.toNanos(),
        () -> sockets.forEach(socket -> socket.abort("the server has stopped")));
    abortFeedsUntil(closed);
    return closed;
  }

  private static void drain(SocketStage socket, OutgoingResponses responses) {
    if (responses.hasHadRequest()) {
      socket.closeWhenIdle();
    } else {
      Timeouts.SHARED.unless(
          socket.closed().toCompletableFuture(),
          FIRST_REQUEST_WAIT.toNanos(),
          socket::closeWhenIdle);
    }
  }

  private void abortFeedsUntil(CompletableFuture<Void> closed) {
    open.forEach(
        (socket, responses) -> {
          if (responses.isSendingFeed()) {
            socket.abort("the server is stopping");
          }
        });
    Timeouts.SHARED.unless(closed, FEED_CHECK.toNanos(), () -> abortFeedsUntil(closed));
  }
}
