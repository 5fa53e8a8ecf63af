package coffer.node.lab;

import coffer.stage.Reason;
import coffer.stage.StageFailure;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.UUID;

/**
 * The port through which a lab reaches the {@link LabSteps} of a node. It listens on loopback, and
 * writes its number and a password into a file. A request is the password, a step and its argument,
 * with spaces between. The answer is {@code done} and the result, or the reason of a failure.
 */
final class LabControl {
  private static final int REQUEST_BYTES_MAX = 16 << 20;
  private static final int REQUEST_MILLIS = 5000;

  private final LabSteps steps;
  private final String password = UUID.randomUUID().toString();

  private LabControl(LabSteps steps) {
    this.steps = steps;
  }

  /** Starts listening, and has the process end with the lab. */
  static void start(Path file, LabSteps steps) throws IOException {
    Thread.ofPlatform().daemon().name("lab-watch").start(LabControl::endWithLab);
    var control = new LabControl(steps);
    var server = new ServerSocket(0, 50, InetAddress.ofLiteral("127.0.0.1"));
    var aside = file.resolveSibling(file.getFileName() + ".new");
    Files.writeString(aside, server.getLocalPort() + " " + control.password);
    Files.move(aside, file, StandardCopyOption.ATOMIC_MOVE);
    Thread.ofPlatform().daemon().name("lab-control").start(() -> control.accept(server));
  }

  /** The lab holds the other end of the standard input, however it ends. */
  private static void endWithLab() {
    try {
      System.in.transferTo(OutputStream.nullOutputStream());
    } catch (IOException broken) {
      // That is an end too.
    }
    Runtime.getRuntime().halt(1);
  }

  /** Each request has a thread, so that a step that waits for a hung drive lets its fault end. */
  private void accept(ServerSocket server) {
    while (!server.isClosed()) {
      try {
        var lab = server.accept();
        Thread.ofPlatform().daemon().name("lab-step").start(() -> serve(lab));
      } catch (IOException gone) {
        // Whoever asked has given up.
      }
    }
  }

  private void serve(Socket lab) {
    try (lab) {
      lab.setSoTimeout(REQUEST_MILLIS);
      var request = lab.getInputStream().readNBytes(REQUEST_BYTES_MAX);
      var words = new String(request, StandardCharsets.UTF_8).split(" ", 3);
      if (words.length == 3 && words[0].equals(password)) {
        lab.getOutputStream().write(answer(words[1], words[2]).getBytes(StandardCharsets.UTF_8));
      }
    } catch (IOException gone) {
      // Whoever asked has given up.
    }
  }

  private String answer(String step, String argument) {
    try {
      return "done " + steps.take(step, argument);
    } catch (IOException | RuntimeException failed) {
      return Reason.of(StageFailure.cause(failed));
    }
  }
}
