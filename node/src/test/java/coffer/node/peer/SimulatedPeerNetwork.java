package coffer.node.peer;

import coffer.node.peer.PeerHandler.Answer;
import coffer.node.peer.tls.NodeName;
import coffer.node.peer.tls.NodeTls;
import coffer.simulation.machine.Connection;
import coffer.simulation.machine.Network;
import io.netty.handler.codec.http.DefaultHttpRequest;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpVersion;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * The network of one simulated process, in place of sockets, TLS and HTTP. The client's pools,
 * timeouts and failure detector are the product's, and so are the server's gate and routes.
 */
public final class SimulatedPeerNetwork implements PeerNetwork {
  private static final int CONNECT_MILLIS = 1_000;

  private final Network network;

  /** The certificate of this process, once its node has opened its port. */
  private Optional<NodeTls> own = Optional.empty();

  private record Request(Optional<NodeName> caller, String path, byte[] body) {}

  private record OpenPort(int port, Network.Port listening) implements Listener {
    @Override
    public void close() {
      listening.close();
    }
  }

  private record Dialled<K>(Set<K> unconnected) implements Dials<K> {
    @Override
    public Set<K> unconnectedAfter(Duration wait) {
      return unconnected;
    }

    @Override
    public void close() {}
  }

  public SimulatedPeerNetwork(Network network) {
    this.network = network;
  }

  private final class Client extends PeerConnection {
    private @Nullable Connection connection;
    private Optional<NodeName> caller = Optional.empty();
    private ByteBuffer unread = ByteBuffer.allocate(0);
    private int timeoutMillis;
    private boolean streams;

    /** Returns the name in the server's certificate. */
    NodeName dial(String host, int port, int acceptMillis) throws IOException {
      connection = network.dial(host, port);
      connection.awaitAccepted(acceptMillis);
      return (NodeName) connection.receive(timeoutMillis);
    }

    @Override
    void connect(NodeTls tls, Member to, PeerTraffic traffic, int connectMillis)
        throws IOException {
      caller = Optional.of(tls.name());
      if (!dial(to.host(), to.port(), CONNECT_MILLIS).node().equals(to.nodeId())) {
        throw new PeerException.Unreached("the address belongs to another node");
      }
    }

    @Override
    void send(String method, Member to, String path, String headers, byte[] body) {
      connection.send(new Request(caller, path, body.clone()));
    }

    @Override
    AnswerHead readHead() throws IOException {
      var head = (AnswerHead) connection.receive(timeoutMillis);
      streams = head.streams();
      return head;
    }

    @Override
    boolean streams() {
      return streams;
    }

    @Override
    byte[] readBody(byte[] body) throws IOException {
      new DataInputStream(in()).readFully(body);
      return body;
    }

    @Override
    InputStream in() {
      return new InputStream() {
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
      };
    }

    @Override
    void waitAtMost(int millis) {
      timeoutMillis = millis;
    }

    @Override
    boolean isIntact(long bytesMax) {
      return connection.isSilent();
    }

    @Override
    void abort() {
      if (connection != null) {
        connection.close();
      }
    }
  }

  @Override
  public PeerConnection unconnected() {
    return new Client();
  }

  @Override
  public byte[] post(
      SSLContext tls, String host, int port, String path, byte[] body, int timeoutMillis)
      throws IOException {
    var client = new Client();
    try {
      client.waitAtMost(timeoutMillis);
      client.dial(host, port, timeoutMillis);
      // A member that looks for the others shows its certificate, and a newcomer has none.
      var caller = own.filter(mine -> mine.context() == tls).map(NodeTls::name);
      client.connection.send(new Request(caller, path, body.clone()));
      var head = client.readHead();
      var answer = client.readBody(new byte[(int) head.length()]);
      if (head.status() != 200) {
        throw PeerException.ofResponse(head.status(), new String(answer, StandardCharsets.UTF_8));
      }
      return answer;
    } finally {
      client.abort();
    }
  }

  @Override
  public boolean listens(InetSocketAddress port) {
    return network.accepts(network.route(port.getHostString(), port.getPort()));
  }

  @Override
  public <K> Dials<K> dial(Map<K, InetSocketAddress> ports) {
    var failing = new HashMap<>(ports);
    failing.values().removeIf(this::listens);
    return new Dialled<>(Set.copyOf(failing.keySet()));
  }

  @Override
  public Listener listen(NodeTls tls, String host, int port, PeerChannel.Calls calls) {
    own = Optional.of(tls);
    Network.Service service =
        connection -> {
          connection.send(tls.name());
          while (true) {
            serve(calls, (Request) connection.receive(0), connection);
          }
        };
    return new OpenPort(port, network.listen(port, service));
  }

  private static void serve(PeerChannel.Calls calls, Request request, Connection connection)
      throws IOException {
    var head = new DefaultHttpRequest(HttpVersion.HTTP_1_1, HttpMethod.POST, request.path());
    boolean streams = PeerTraffic.of(request.path()) == PeerTraffic.CHUNKS;
    switch (calls.admit(head, request.caller(), InetAddress.getLoopbackAddress(), false)) {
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
