package coffer.node.peer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.node.peer.PeerHandler.Answer;
import coffer.node.peer.tls.NodeTls;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.net.SocketException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests with malformed input, which must be neither handled nor answered with details. */
final class PeerServerTest {
  @TempDir private Path folder;

  private final AtomicInteger handled = new AtomicInteger();

  @SuppressWarnings("NullAway.Init") // by JUnit
  private PeerNode node;

  @SuppressWarnings("NullAway.Init") // by JUnit
  private PeerNode other;

  @BeforeEach
  void startNodes() {
    var authority = PeerNode.authority(folder);
    node = new PeerNode(authority, "n1");
    other = new PeerNode(authority, "n2");
    node.server()
        .serve(
            Responders.everywhere(
                call -> {
                  handled.incrementAndGet();
                  return CompletableFuture.completedFuture(new Answer.Whole(call.body()));
                }));
  }

  @AfterEach
  void stopNodes() {
    node.close();
    other.close();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "nonsense, and more of it\r\n\r\n",
        "GET /x\r\n\r\n",
        "POST /check/ HTTP/1.1\r\nHost: a\r\nContent-Length: -1\r\n\r\n",
        "POST /check/ HTTP/1.1\r\nHost: a\r\nContent-Length: 1\r\nContent-Length: 2\r\n\r\nab",
        "POST /check/ HTTP/1.1\r\nHost: a\r\nContent-Length: 9000000\r\n\r\n",
        "POST /check/ HTTP/1.1\r\nHost: a\r\nTransfer-Encoding: chunked\r\n\r\n1\r\na\r\n0\r\n\r\n",
        "POST /check/ HTTP/3.0\r\nHost: a\r\n\r\n",
        "\0\0\0\0\0\0\0\0\0\0\0\0\0\0\0\0\0\0\r\n\r\n",
      })
  void malformedCallClosesConnection(String request) throws IOException {
    var answer = exchange(request);
    assertTrue(
        answer.isEmpty() || answer.startsWith("HTTP/1.1 4") || answer.startsWith("HTTP/1.1 5"),
        answer);
    assertTrue(answer.isEmpty() || answer.endsWith("\r\n\r\n"), answer);
    assertEquals(0, handled.get());
  }

  @Test
  void validCallIsHandled() throws IOException {
    var answer =
        exchange(
            "POST /check/ HTTP/1.1\r\nHost: a\r\nConnection: close\r\nContent-Length: 2\r\n\r\nab");
    assertTrue(answer.startsWith("HTTP/1.1 200 OK\r\n"), answer);
    assertTrue(answer.endsWith("\r\n\r\nab"), answer);
    assertFalse(answer.toLowerCase(Locale.ROOT).contains("server:"), answer);
    assertEquals(1, handled.get());
  }

  @Test
  void plainHttpGetsNoResponse() throws IOException {
    try (var socket = new Socket("127.0.0.1", node.server().port())) {
      socket.setSoTimeout(10_000);
      socket.getOutputStream().write("GET / HTTP/1.1\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
      assertFalse(readAll(socket.getInputStream()).contains("HTTP"));
    }
    assertEquals(0, handled.get());
  }

  @Test
  void pipelinedCallClosesConnection() throws IOException {
    var unanswered = new CompletableFuture<Answer>();
    node.serve(PeerPath.BACKUP, call -> unanswered);
    var one = "POST /backup HTTP/1.1\r\nHost: a\r\nContent-Length: 1\r\n\r\na";
    assertEquals("", exchange(one + one));
    unanswered.complete(new Answer.Whole(new byte[0]));
  }

  @Test
  void tooLargeHeadIsRejected() throws IOException {
    var many = "POST /check/ HTTP/1.1\r\n" + "A: b\r\n".repeat(17) + "Content-Length: 1\r\n\r\na";
    assertTrue(exchange(many).startsWith("HTTP/1.1 431 "));
    var line = "POST /" + "x".repeat(5_000) + " HTTP/1.1\r\nContent-Length: 1\r\n\r\na";
    assertTrue(exchange(line).startsWith("HTTP/1.1 414 "));
    var value =
        "POST /check/ HTTP/1.1\r\nA: " + "b".repeat(9_000) + "\r\nContent-Length: 1\r\n\r\na";
    assertTrue(exchange(value).startsWith("HTTP/1.1 431 "));
    assertEquals(0, handled.get());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "POST /check/ HTTP/1.1\r\nHost:",
        "POST /check/ HTTP/1.1\r\nContent-Length: 9\r\n\r\nab",
        "POST /backup HTTP/1.1\r\nContent-Length: 1\r\n\r\na",
      })
  void slowCallerIsDisconnected(String request) throws IOException {
    try (var impatient =
        PeerServer.bind(
            new SocketNetwork(Duration.ofMillis(300)), node.tls(), PeerGate.OPEN, "127.0.0.1", 0)) {
      impatient.serve(
          new Responder(PeerPath.CHECK, call -> CompletableFuture.failedFuture(new IOException())));
      impatient.serve(new Responder(PeerPath.BACKUP, call -> new CompletableFuture<>()));
      assertEquals("", exchange(impatient.port(), request));
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "nonsense\r\n\r\n",
        "POST /index/ HTTP/1.1\r\n\r\n",
        "POST /chunks/ HTTP/1.1\r\nHost:",
        "POST /chunks/ HTTP/1.1\r\nContent-Length: 9\r\n\r\nab",
        "POST /chunks/ HTTP/1.1\r\nContent-Length: -1\r\n\r\n",
        "POST /chunks/ HTTP/1.1\r\nContent-Length: 4294967296\r\n\r\n",
        "POST /chunks/ HTTP/1.1\r\nTransfer-Encoding: chunked\r\n\r\n0\r\n\r\n",
      })
  void streamEndsAtASlowOrMalformedCall(String request) throws IOException {
    try (var impatient =
        PeerServer.bind(
            new SocketNetwork(Duration.ofSeconds(2)), node.tls(), PeerGate.OPEN, "127.0.0.1", 0)) {
      impatient.serve(
          Responders.everywhere(
              _ -> CompletableFuture.completedFuture(new Answer.Whole(new byte[0]))));
      try (var socket = connect(impatient.port())) {
        send(socket, "POST /chunks/ HTTP/1.1\r\n" + IncomingStream.HEADER_LINE + "\r\n");
        assertTrue(AnswerHead.read(socket.getInputStream()).streams());
        send(socket, request);
        assertEquals("", readAll(socket.getInputStream()));
      }
    }
  }

  private String exchange(String request) throws IOException {
    return exchange(node.server().port(), request);
  }

  private String exchange(int port, String request) throws IOException {
    try (var socket = connect(port)) {
      send(socket, request);
      return readAll(socket.getInputStream());
    }
  }

  private Socket connect(int port) throws IOException {
    var socket =
        (SSLSocket) other.tls().context().getSocketFactory().createSocket("127.0.0.1", port);
    socket.setSoTimeout(10_000);
    socket.setSSLParameters(NodeTls.clientParameters());
    return socket;
  }

  private static void send(Socket socket, String request) throws IOException {
    socket.getOutputStream().write(request.getBytes(StandardCharsets.ISO_8859_1));
  }

  /** Reads until the other side closes the connection. */
  private static String readAll(InputStream in) throws IOException {
    var text = new StringBuilder();
    try {
      for (int next = in.read(); next >= 0; next = in.read()) {
        text.append((char) next);
      }
    } catch (SSLException | SocketException cut) {
      // Closed as well.
    }
    return text.toString();
  }
}
