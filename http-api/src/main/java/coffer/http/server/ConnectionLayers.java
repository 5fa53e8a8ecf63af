package coffer.http.server;

import coffer.http.server.socket.Acceptor;
import coffer.http.server.socket.SocketStage;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSession;
import org.apache.pekko.Done;
import org.apache.pekko.NotUsed;
import org.apache.pekko.http.impl.engine.HttpConnectionIdleTimeoutBidi;
import org.apache.pekko.http.impl.engine.server.GracefulTerminatorStage;
import org.apache.pekko.http.impl.engine.server.HttpAttributes;
import org.apache.pekko.http.impl.engine.server.MasterServerTerminator;
import org.apache.pekko.http.impl.engine.server.ServerTerminator;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.scaladsl.Http$;
import org.apache.pekko.http.scaladsl.settings.ServerSettings;
import org.apache.pekko.japi.Pair;
import org.apache.pekko.stream.Attributes;
import org.apache.pekko.stream.Materializer;
import org.apache.pekko.stream.SystemMaterializer;
import org.apache.pekko.stream.TLSProtocol.SendBytes;
import org.apache.pekko.stream.TLSProtocol.SessionBytes;
import org.apache.pekko.stream.TLSProtocol.SslTlsInbound;
import org.apache.pekko.stream.TLSProtocol.SslTlsOutbound;
import org.apache.pekko.stream.javadsl.BidiFlow;
import org.apache.pekko.stream.javadsl.Flow;
import org.apache.pekko.stream.javadsl.Keep;
import org.apache.pekko.stream.scaladsl.TLSPlacebo$;
import org.apache.pekko.util.ByteString;
import scala.Option;
import scala.jdk.javaapi.DurationConverters;
import scala.jdk.javaapi.FutureConverters;

/**
 * The stream of each connection of a port, from the socket through Pekko HTTP's layers to the
 * handler of requests. Pekko HTTP itself stacks them only on the sockets of Pekko's TCP actors.
 */
final class ConnectionLayers implements Acceptor.Handler {
  /** The materialized value: the end of the requests, and the means to bring it about. */
  private final Flow<SslTlsInbound, SslTlsOutbound, Pair<CompletionStage<Done>, ServerTerminator>>
      layers;

  private final BidiFlow<ByteString, ByteString, ByteString, ByteString, NotUsed> idleTimeout;
  private final Optional<SSLContext> tls;
  private final Attributes cancellation;
  private final ConnectionRegistry connections;
  private final Materializer materializer;
  private final MasterServerTerminator terminators;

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
    terminators = new MasterServerTerminator(system.log());
    var protocol =
        GracefulTerminatorStage.apply(system, settings)
            .atop(http.serverLayer(settings, Option.empty(), system.log(), tls.isPresent()))
            .atop(http.limits());
    idleTimeout =
        new BidiFlow<>(
            HttpConnectionIdleTimeoutBidi.apply(settings.timeouts().idleTimeout(), Option.empty()));
    layers = requests(handler).joinMat(new BidiFlow<>(protocol), Keep.both());
  }

  /** One request at a time; ends when requests and responses have ended. */
  private static Flow<
          org.apache.pekko.http.scaladsl.model.HttpRequest,
          org.apache.pekko.http.scaladsl.model.HttpResponse,
          CompletionStage<Done>>
      requests(Function<HttpRequest, CompletionStage<HttpResponse>> handler) {
    return Flow.of(org.apache.pekko.http.scaladsl.model.HttpRequest.class)
        .watchTermination(Keep.<NotUsed, CompletionStage<Done>>right())
        .mapAsync(1, handler::apply)
        .map(org.apache.pekko.http.scaladsl.model.HttpResponse.class::cast)
        .watchTermination((requests, responses) -> requests.thenCompose(ended -> responses));
  }

  /** Pekko HTTP speaks to a TLS layer, from which requests learn their version and cipher. */
  private static BidiFlow<SslTlsOutbound, ByteString, ByteString, SslTlsInbound, NotUsed>
      messagesOf(Supplier<SSLSession> session) {
    return BidiFlow.fromFunctions(
        sent -> sent instanceof SendBytes send ? send.bytes() : ByteString.emptyByteString(),
        received -> new SessionBytes(session.get(), received));
  }

  @Override
  public CompletionStage<Done> serve(InetSocketAddress client, SocketStage socket) {
    var session = tls.map(socket::secure).orElse(TLSPlacebo$.MODULE$::dummySession);
    var attributes = cancellation.and(new HttpAttributes.RemoteAddress(client));
    var running =
        layers
            .join(messagesOf(session).atop(idleTimeout))
            .watchTermination(Keep.both())
            .join(socket)
            .addAttributes(attributes.and(socket.readSize()).and(socket.queueTime()))
            .run(materializer);
    var terminator = running.first().second();
    terminators.registerConnection(terminator, materializer.executionContext());
    running.second().whenComplete((ended, failed) -> terminators.removeConnection(terminator));
    return running.first().first();
  }

  boolean hasTls() {
    return tls.isPresent();
  }

  /** Waits for requests in progress, and closes the remaining connections at the deadline. */
  CompletionStage<Void> terminate(Duration hardDeadline) {
    connections.flush();
    var deadline = DurationConverters.toScala(hardDeadline);
    return FutureConverters.asJava(terminators.terminate(deadline, materializer.executionContext()))
        .thenAccept(terminated -> {});
  }
}
