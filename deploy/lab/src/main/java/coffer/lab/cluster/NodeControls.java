package coffer.lab.cluster;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;

/**
 * The way to the control port of each node, by the files in a folder. The node's side is the
 * package {@code coffer.node.lab}.
 */
public final class NodeControls {
  /** The step that has a node read the advances of the clock again, and lets retention count. */
  public static final String FOLLOW_CLOCK = "follow-clock";

  private static final String DONE = "done ";
  private static final int CONNECT_MS = 5000;
  private static final int ANSWER_MS = 150_000;
  private static final int ANSWER_BYTES_MAX = 16 << 20;

  private final Path folder;

  NodeControls(Path folder) {
    this.folder = folder.toAbsolutePath();
  }

  /** Forgets the node's last process, and returns the JVM option for its next. */
  String prepare(NodeId node) throws IOException {
    Files.createDirectories(folder);
    Files.deleteIfExists(file(node));
    return "-Dcoffer.lab.control-file=" + file(node);
  }

  /** Returns the file from which all nodes read the advances of the clock. */
  public Path advances() {
    return folder.resolve("advances");
  }

  /**
   * Replaces the file from which a node reads its faults, when it starts and when it is told to.
   */
  public void writeConditions(NodeId node, String json) throws IOException {
    var file = folder.resolve(node.name() + ".conditions");
    var aside = Files.writeString(file.resolveSibling(file.getFileName() + ".new"), json);
    Files.move(aside, file, StandardCopyOption.ATOMIC_MOVE);
  }

  /** Whether the node's process has come far enough to take requests. */
  public boolean listens(NodeId node) {
    return Files.exists(file(node));
  }

  /**
   * Has a node take a step, and returns its result.
   *
   * @throws IOException with the node's reason, if the step fails
   */
  public String ask(NodeId node, String step, String argument) throws IOException {
    try (var socket = new Socket()) {
      send(socket, node, step, argument);
      var bytes = socket.getInputStream().readNBytes(ANSWER_BYTES_MAX);
      var answer = new String(bytes, StandardCharsets.UTF_8);
      if (!answer.startsWith(DONE)) {
        throw new IOException(node + ": " + (answer.isEmpty() ? "it has ended" : answer));
      }
      return answer.substring(DONE.length());
    }
  }

  /** Leaves a request for a paused node, which finds it when it goes on. */
  public void tell(NodeId node, String step) throws IOException {
    try (var socket = new Socket()) {
      send(socket, node, step, "");
    }
  }

  private void send(Socket socket, NodeId node, String step, String argument) throws IOException {
    var words = Files.readString(file(node)).split(" ", -1);
    socket.connect(new InetSocketAddress("127.0.0.1", Integer.parseInt(words[0])), CONNECT_MS);
    socket.setSoTimeout(ANSWER_MS);
    var request = String.join(" ", words[1], step, argument);
    socket.getOutputStream().write(request.getBytes(StandardCharsets.UTF_8));
    socket.shutdownOutput();
  }

  private Path file(NodeId node) {
    return folder.resolve(node.name());
  }
}
