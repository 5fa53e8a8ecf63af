package coffer.lab.command;

import coffer.lab.cluster.Reason;
import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * The socket in a lab's folder through which commands reach its supervisor. A request is a line;
 * the answer is {@code ok} or {@code error}, a line break, and text.
 */
record ControlSocket(Path path) {
  private static final int REQUEST_BYTES_MAX = 4096;
  private static final String OK = "ok\n";
  private static final String ERROR = "error\n";

  /** Answers requests. */
  interface Handler {
    /**
     * @throws IOException with a message for the user
     */
    String answer(String request) throws IOException;
  }

  /**
   * Sends a request and returns the answer.
   *
   * @throws IOException if no lab runs, or with the message of a refusal
   */
  String ask(String request) throws IOException {
    if (!Files.exists(path)) {
      throw new IOException("no lab is running: start one with coffer lab up");
    }
    String answer;
    try (var channel = SocketChannel.open(UnixDomainSocketAddress.of(path))) {
      channel.write(ByteBuffer.wrap((request + "\n").getBytes(StandardCharsets.UTF_8)));
      answer = new String(Channels.newInputStream(channel).readAllBytes(), StandardCharsets.UTF_8);
    } catch (java.net.ConnectException gone) {
      throw new IOException("the lab was killed: clean up with coffer lab down", gone);
    }
    if (answer.startsWith(OK)) {
      return answer.substring(OK.length());
    }
    throw new IOException(
        answer.startsWith(ERROR)
            ? answer.substring(ERROR.length()).strip()
            : "the lab has stopped");
  }

  /** Answers requests until the process ends. */
  void serve(Handler handler) throws IOException {
    var server = ServerSocketChannel.open(StandardProtocolFamily.UNIX);
    server.bind(UnixDomainSocketAddress.of(path));
    Thread.ofPlatform().name("lab-control").start(() -> accept(server, handler));
  }

  private static void accept(ServerSocketChannel server, Handler handler) {
    while (server.isOpen()) {
      try {
        var channel = server.accept();
        Thread.ofVirtual().name("lab-request").start(() -> answer(channel, handler));
      } catch (IOException refused) {
        System.out.println("lab: " + Reason.of(refused));
      }
    }
  }

  private static void answer(SocketChannel channel, Handler handler) {
    try (channel) {
      var answer = answer(handler, line(channel));
      channel.write(ByteBuffer.wrap(answer.getBytes(StandardCharsets.UTF_8)));
    } catch (IOException gone) {
      // Whoever asked has ended.
    }
  }

  private static String answer(Handler handler, String request) {
    try {
      return OK + handler.answer(request);
    } catch (IOException | RuntimeException refused) {
      return ERROR + Reason.of(refused);
    }
  }

  private static String line(SocketChannel channel) throws IOException {
    var buffer = ByteBuffer.allocate(REQUEST_BYTES_MAX);
    while (buffer.hasRemaining() && channel.read(buffer) >= 0) {
      if (buffer.get(buffer.position() - 1) == '\n') {
        return new String(buffer.array(), 0, buffer.position(), StandardCharsets.UTF_8).strip();
      }
    }
    throw new IOException("incomplete request");
  }
}
