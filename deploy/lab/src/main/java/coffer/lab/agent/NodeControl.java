package coffer.lab.agent;

import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/**
 * The part of the lab within a node that moves its time and resets it. It listens on loopback, and
 * writes its port and a password into a file. A request is the password, a step and its argument,
 * with spaces between. The answer is {@link #DONE} and the result, or the reason of a failure.
 */
public final class NodeControl {
  /** The system property that names the file with the port. Only a lab sets it. */
  public static final String FILE = "coffer.lab.control-file";

  /** The file beside it that has the {@link ClockAdvances}. */
  public static final String ADVANCES = "advances";

  public static final String DONE = "done ";

  /** Reads the advances again, and lets retention count. */
  public static final String FOLLOW_CLOCK = "follow-clock";

  /** Makes all retention count as ended, until {@link #FOLLOW_CLOCK}. */
  public static final String END_RETENTION = "end-retention";

  private static final Duration BEYOND_ALL_RETENTION = Duration.ofDays(366L * 10_000);
  private static final int REQUEST_BYTES_MAX = 16 << 20;
  private static final int REQUEST_MS = 5000;

  private final Path advancesFile;
  private final String password = UUID.randomUUID().toString();
  private volatile ClockAdvances advances = ClockAdvances.NONE;
  private volatile boolean retentionEnded;
  private volatile Map<String, UnaryOperator<String>> steps = Map.of();

  private NodeControl(Path advancesFile) {
    this.advancesFile = advancesFile;
  }

  /** Takes control of the node that this process starts next. */
  static void start(Path file) throws IOException, ReflectiveOperationException {
    Thread.ofPlatform().daemon().name("lab-watch").start(NodeControl::endWithLab);
    var control = new NodeControl(file.resolveSibling(ADVANCES));
    var server = new ServerSocket(0, 50, InetAddress.getByName("127.0.0.1"));
    var aside = file.resolveSibling(file.getFileName() + ".new");
    Files.writeString(aside, server.getLocalPort() + " " + control.password);
    Files.move(aside, file, StandardCopyOption.ATOMIC_MOVE);
    // From here on, the lab announces each change of the file.
    control.advances = ClockAdvances.read(control.advancesFile);
    control.connect();
    Thread.ofPlatform().daemon().name("lab-control").start(() -> control.serve(server));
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

  private void connect() throws ReflectiveOperationException {
    Function<Instant, Duration> lead = real -> advances.at(real);
    UnaryOperator<Instant> ofIndex = now -> retentionEnded ? now.plus(BEYOND_ALL_RETENTION) : now;
    Consumer<Map<String, UnaryOperator<String>>> started = offered -> steps = offered;
    Class.forName("coffer.node.start.LabAccess")
        .getMethod("grant", Function.class, UnaryOperator.class, Consumer.class)
        .invoke(null, lead, ofIndex, started);
  }

  private void serve(ServerSocket server) {
    while (!server.isClosed()) {
      try (Socket lab = server.accept()) {
        lab.setSoTimeout(REQUEST_MS);
        var request = lab.getInputStream().readNBytes(REQUEST_BYTES_MAX);
        var words = new String(request, StandardCharsets.UTF_8).split(" ", 3);
        if (words.length == 3 && words[0].equals(password)) {
          lab.getOutputStream().write(answer(words[1], words[2]).getBytes(StandardCharsets.UTF_8));
        }
      } catch (IOException gone) {
        // Whoever asked has given up.
      }
    }
  }

  private String answer(String name, String argument) {
    try {
      switch (name) {
        case FOLLOW_CLOCK -> {
          retentionEnded = false;
          advances = ClockAdvances.read(advancesFile);
        }
        case END_RETENTION -> retentionEnded = true;
        default -> {
          var step = steps.get(name);
          return step == null ? "it has not started yet" : DONE + step.apply(argument);
        }
      }
      return DONE;
    } catch (IOException | RuntimeException failed) {
      var cause = failed instanceof CompletionException ? failed.getCause() : failed;
      var reason = Objects.requireNonNullElse(cause, failed);
      return Objects.requireNonNullElse(reason.getMessage(), reason.toString());
    }
  }
}
