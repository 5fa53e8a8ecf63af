package coffer.node.peer;

import coffer.node.peer.PeerHandler.Answer;
import coffer.node.peer.tls.NodeName;
import coffer.node.peer.tls.NodeTls;
import coffer.simulation.jvm.After;
import coffer.simulation.jvm.Internals;
import coffer.simulation.jvm.Replace;
import coffer.simulation.machine.Connection;
import coffer.simulation.machine.Host;
import coffer.simulation.machine.Network;
import coffer.simulation.scheduler.SimulatedProcess;
import io.netty.channel.ChannelFuture;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.http.DefaultHttpRequest;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpVersion;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Field;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * Carries the calls between simulated nodes, in place of sockets, TLS and HTTP. The client's pools,
 * timeouts and failure detector are the product's, and so are the server's gate and routes.
 */
public final class SimulatedPeerPort {
  private static final String CONNECTION = "coffer.node.peer.PeerConnection#";
  private static final String SERVER = "coffer.node.peer.PeerServer#";

  private static final int CONNECT_MILLIS = 1_000;

  private record Request(Optional<NodeName> caller, String path, byte[] body) {}

  private record Port(Network.Port listening, NodeTls tls) {}

  /** The state of a {@link PeerConnection}. As a stream, it yields the bodies of the answers. */
  private static final class Client extends InputStream {
    private static final Field ATTACHMENT =
        Internals.field(PeerConnection.class, Internals.ATTACHMENT);

    private @Nullable Connection connection;
    private Optional<NodeName> caller = Optional.empty();
    private ByteBuffer unread = ByteBuffer.allocate(0);
    private int timeoutMillis;
    private boolean streams;

    static Client of(PeerConnection connection) {
      return Internals.get(ATTACHMENT, connection);
    }

    /** Returns the name in the server's certificate. */
    NodeName connect(String host, int port, int acceptMillis) throws IOException {
      connection = Host.current().network().dial(host, port);
      connection.awaitAccepted(acceptMillis);
      return (NodeName) connection.receive(timeoutMillis);
    }

    AnswerHead readHead() throws IOException {
      var head = (AnswerHead) connection.receive(timeoutMillis);
      streams = head.streams();
      return head;
    }

    @Override
    public int read() throws IOException {
      return Byte.toUnsignedInt(readNBytes(1)[0]);
    }

    @Override
    public int read(byte[] into, int offset, int length) throws IOException {
      if (length > 0 && !unread.hasRemaining()) {
        unread = ByteBuffer.wrap((byte[]) connection.receive(timeoutMillis));
      }
      int count = Math.min(length, unread.remaining());
      unread.get(into, offset, count);
      return count;
    }

    @Override
    public void close() {
      if (connection != null) {
        connection.close();
      }
    }
  }

  private SimulatedPeerPort() {}

  @Replace(CONNECTION + "unconnected")
  static PeerConnection unconnected() {
    var connection = Internals.create(PeerConnection.class, new Object[1]);
    Internals.set(Client.ATTACHMENT, connection, new Client());
    return connection;
  }

  @Replace(CONNECTION + "connect")
  static void connect(PeerConnection self, NodeTls tls, Member to) throws IOException {
    Client.of(self).caller = Optional.of(tls.name());
    if (!Client.of(self).connect(to.host(), to.port(), CONNECT_MILLIS).node().equals(to.nodeId())) {
      throw new PeerException.Unreached("the address belongs to another node");
    }
  }

  @Replace(CONNECTION + "send")
  static void send(
      PeerConnection self, String method, Member to, String path, String headers, byte[] body) {
    Client.of(self).connection.send(new Request(Client.of(self).caller, path, body.clone()));
  }

  @Replace(CONNECTION + "readHead")
  static AnswerHead readHead(PeerConnection self) throws IOException {
    return Client.of(self).readHead();
  }

  @Replace(CONNECTION + "readBody")
  static byte[] readBody(PeerConnection self, byte[] body) throws IOException {
    new DataInputStream(Client.of(self)).readFully(body);
    return body;
  }

  @Replace(CONNECTION + "in")
  static InputStream in(PeerConnection self) {
    return Client.of(self);
  }

  @Replace(CONNECTION + "streams")
  static boolean streams(PeerConnection self) {
    return Client.of(self).streams;
  }

  @Replace(CONNECTION + "waitAtMost")
  static void waitAtMost(PeerConnection self, int millis) {
    Client.of(self).timeoutMillis = millis;
  }

  /** The simulation has no TLS. */
  @Replace(CONNECTION + "bytesUnderOneKey")
  static long bytesUnderOneKey(PeerConnection self) {
    return 0;
  }

  @Replace(CONNECTION + "silent")
  static boolean silent(PeerConnection self) {
    return Client.of(self).connection.isSilent();
  }

  @Replace(CONNECTION + "abort")
  static void abort(PeerConnection self) {
    Client.of(self).close();
  }

  @Replace("coffer.node.peer.UnauthenticatedCall#post")
  static byte[] post(
      SSLContext tls, String host, int port, String path, byte[] body, int timeoutMillis)
      throws IOException {
    try (var client = new Client()) {
      client.timeoutMillis = timeoutMillis;
      client.connect(host, port, timeoutMillis);
      // A member that looks for the others shows its certificate, and a newcomer has none.
      var own =
          SimulatedProcess.current()
              .find(Port.class)
              .map(Port::tls)
              .filter(mine -> mine.context() == tls);
      client.connection.send(new Request(own.map(NodeTls::name), path, body.clone()));
      var head = client.readHead();
      if (head.status() != 200) {
        var text = new String(client.readNBytes((int) head.length()), StandardCharsets.UTF_8);
        throw PeerException.ofResponse(head.status(), text);
      }
      return client.readNBytes((int) head.length());
    }
  }

  @Replace({"coffer.node.peer.ServerThreads#<init>", "coffer.node.peer.ServerThreads#common"})
  static void startNoEventLoops() {}

  @Replace("io.netty.bootstrap.ServerBootstrap#group")
  static Object useNoEventLoops(Object bootstrap) {
    return bootstrap;
  }

  @Replace("io.netty.bootstrap.AbstractBootstrap#bind")
  static ChannelFuture bindNoSocket() {
    return new EmbeddedChannel().newSucceededFuture();
  }

  @After(SERVER + "<init>")
  static void listen(PeerServer server, NodeTls tls, String host, int port) {
    var calls =
        (PeerChannel.Calls)
            Internals.create(Internals.type(PeerServer.class.getName() + "$Arriving"), server);
    Network.Service service =
        connection -> {
          connection.send(tls.name());
          while (true) {
            serve(calls, (Request) connection.receive(0), connection);
          }
        };
    SimulatedProcess.current()
        .put(Port.class, new Port(Host.current().network().listen(port, service), tls));
  }

  @Replace(SERVER + "close")
  static void stopListening() {
    SimulatedProcess.current().get(Port.class).listening().close();
  }

  private static void serve(PeerChannel.Calls calls, Request request, Connection connection)
      throws IOException {
    var head = new DefaultHttpRequest(HttpVersion.HTTP_1_1, HttpMethod.POST, request.path());
    boolean streams = PeerTraffic.of(request.path()) == PeerTraffic.CHUNKS;
    switch (calls.admit(head, request.caller(), InetAddress.getLoopbackAddress())) {
      case CallAdmission.Turned turned ->
          refuse(connection, turned.status().code(), turned.message());
      case CallAdmission.Accepted accepted -> {
        int length = request.body().length;
        var body = length == 0 ? request.body() : accepted.array().apply(length);
        System.arraycopy(request.body(), 0, body, 0, length);
        try {
          switch (accepted.handling().of(body).toCompletableFuture().join()) {
            case Answer.Whole(var bytes) -> {
              reply(
                  connection,
                  new AnswerHead(200, bytes.length, false, true, streams, ""),
                  bytes.clone());
              accepted.sent().accept(bytes);
            }
            case Answer.Refused(var refusal, var detail) ->
                refuse(connection, refusal.status(), refusal.text(detail));
            case Answer.Streamed(var writer) -> stream(connection, writer);
          }
        } catch (RuntimeException failed) {
          LoggerFactory.getLogger(PeerChannel.class)
              .warn("call to {} failed", request.path(), failed);
          connection.send(new AnswerHead(500, 0, false, false, false, ""));
          connection.close();
        }
      }
    }
  }

  private static void refuse(Connection connection, int status, String message) {
    var bytes = message.getBytes(StandardCharsets.UTF_8);
    reply(connection, new AnswerHead(status, bytes.length, true, true, false, ""), bytes);
  }

  private static void reply(Connection connection, AnswerHead head, byte[] body) {
    connection.send(head);
    if (body.length > 0) {
      connection.send(body);
    }
  }

  /** Sends a chunk whenever the writer flushes. */
  private static void stream(Connection connection, PeerHandler.BodyWriter writer)
      throws IOException {
    connection.send(new AnswerHead(200, -1, false, true, false, ""));
    var chunks =
        new ByteArrayOutputStream() {
          @Override
          public void flush() throws IOException {
            if (!connection.isSilent()) {
              throw new EOFException("the caller has left");
            }
            if (size() > 0) {
              sendChunk(connection, toString(StandardCharsets.ISO_8859_1));
              reset();
            }
          }
        };
    try {
      writer.writeTo(chunks);
    } catch (RuntimeException failed) {
      throw new IOException(failed);
    }
    chunks.flush();
    sendChunk(connection, "");
  }

  private static void sendChunk(Connection connection, String bytes) {
    connection.send(
        "%x\r\n%s\r\n".formatted(bytes.length(), bytes).getBytes(StandardCharsets.ISO_8859_1));
  }
}
