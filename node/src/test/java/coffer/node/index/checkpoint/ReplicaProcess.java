package coffer.node.index.checkpoint;

import coffer.fixture.FreePorts;
import coffer.node.index.log.raft.RatisServer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.jspecify.annotations.Nullable;

/** A {@link ReplicaMain} in a process of its own, whose log goes to this one's. */
final class ReplicaProcess implements AutoCloseable {
  private static final String ENDED = "the process has ended";

  final String name;
  final String raftId;
  final int raftPort;

  /** The port of a relay to the one for calls, which changes with each start. */
  private final int relayPort;

  private final Path folder;
  private volatile int port;
  private @Nullable Process process;
  private BlockingQueue<String> answers = new LinkedBlockingQueue<>();

  ReplicaProcess(Path folder, ThrottledLink link) throws IOException {
    this.folder = folder;
    name = folder.getFileName().toString();
    raftId = RatisServer.peerId(folder.resolve("raft"));
    raftPort = FreePorts.one();
    relayPort = link.relayTo(() -> port);
  }

  /** Starts the process without waiting for it. */
  void launch(List<ReplicaProcess> all) throws IOException {
    var command = new ArrayList<String>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(List.of("-Xmx192m", "-XX:+UseSerialGC", "--enable-native-access=ALL-UNNAMED"));
    command.add("--sun-misc-unsafe-memory-access=allow");
    if (CatchUpIT.INDEX_BYTES < 64 << 20) {
      // The build's options for short-lived JVMs.
      command.addAll(
          List.of(
              System.getenv()
                  .getOrDefault("COFFER_JAVA_OPTS", "-XX:TieredStopAtLevel=1")
                  .split(" +")));
    }
    command.add("-Dcoffer.test.log=INFO");
    // A killed process leaves the native libraries that it has unpacked.
    command.add("-Djava.io.tmpdir=" + folder);
    System.getProperties().stringPropertyNames().stream()
        .filter(property -> property.startsWith("coffer.catchup."))
        .forEach(property -> command.add("-D" + property + "=" + System.getProperty(property)));
    command.addAll(List.of("-cp", System.getProperty("java.class.path")));
    command.addAll(List.of(ReplicaMain.class.getName(), folder.toString(), "" + raftPort));
    all.stream()
        .filter(other -> !other.equals(this))
        .forEach(other -> command.add(other.name + ":" + other.relayPort + ":" + other.raftId));
    var started = new ProcessBuilder(command).redirectErrorStream(true).start();
    var queue = new LinkedBlockingQueue<String>();
    process = started;
    answers = queue;
    Thread.ofPlatform().daemon().start(() -> read(started, queue));
  }

  void awaitReady() {
    port = (int) number("port");
  }

  private void read(Process from, BlockingQueue<String> to) {
    try (var lines = from.inputReader(StandardCharsets.UTF_8)) {
      for (String line; (line = lines.readLine()) != null; ) {
        if (line.startsWith(ReplicaMain.ANSWER)) {
          to.add(line.substring(ReplicaMain.ANSWER.length()));
        } else {
          System.out.println(name + ": " + line);
        }
      }
    } catch (IOException killed) {
      // As at its end.
    }
    to.add(ENDED);
  }

  String ask(String command) {
    try {
      var in = Objects.requireNonNull(process).outputWriter(StandardCharsets.UTF_8);
      in.write(command + "\n");
      in.flush();
      var answer = answers.take();
      if (answer.equals(ENDED)) {
        throw new AssertionError(name + ": " + ENDED);
      }
      return answer;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (InterruptedException e) {
      throw new AssertionError(name + " does not answer " + command, e);
    }
  }

  long number(String command) {
    return Long.parseLong(ask(command));
  }

  /** SIGKILL. */
  @Override
  public void close() {
    port = 0;
    if (process != null) {
      process.destroyForcibly().onExit().join();
    }
  }
}
