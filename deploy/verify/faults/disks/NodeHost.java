import static java.nio.charset.StandardCharsets.UTF_8;

import coffer.node.Main;
import coffer.node.cli.CommandFailure;
import coffer.node.config.NodeConfiguration;
import coffer.node.config.NodeOptions;
import coffer.node.start.NodeSupervisor;
import coffer.node.start.Platform;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.PrintStream;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Scanner;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Runs nodes and commands in one JVM, which then loads and compiles their code only once.
 *
 * <p>Standard input is a socket. A request is a line of words between tabs: {@code start NAME
 * OPTION...}, {@code stop NAME} or {@code run WORD...}. Requests run at the same time, and each is
 * answered with its exit code when it ends.
 */
final class NodeHost {
  private final Map<String, NodeSupervisor> nodes = new ConcurrentHashMap<>();

  void main() {
    var requests = new Scanner(System.in, UTF_8);
    var answers = new PrintStream(new FileOutputStream(FileDescriptor.in), true, UTF_8);
    while (requests.hasNextLine()) {
      var words = List.of(requests.nextLine().split("\t"));
      Thread.ofPlatform().name("request").start(() -> answers.println(execute(words)));
    }
    Runtime.getRuntime().halt(0);
  }

  private int execute(List<String> words) {
    try {
      return switch (words.getFirst()) {
        case "start" -> start(words.get(1), words.subList(2, words.size()));
        case "stop" -> stop(words.get(1));
        case "run" -> Main.run(words.subList(1, words.size()));
        default -> throw new IllegalArgumentException("unknown request " + words);
      };
    } catch (RuntimeException failed) {
      System.err.println("coffer: " + CommandFailure.message(failed));
      return 1;
    }
  }

  /** Does what {@code coffer serve} does, unless the node is running. */
  private int start(String name, List<String> options) {
    if (!nodes.containsKey(name)) {
      var configuration =
          NodeConfiguration.of(
              NodeOptions.parse(options.toArray(String[]::new)),
              Map.of("COFFER_SINGLE_NODE_ZONES", "true", "COFFER_SIMULATED_ZONES", "true"));
      var supervisor = new NodeSupervisor(configuration, Platform.ofMachine(Clock.systemUTC()), NodeSupervisor.Exit.HALT);
      supervisor.start();
      nodes.put(name, supervisor);
    }
    return 0;
  }

  private int stop(String name) {
    var supervisor = nodes.remove(name);
    if (supervisor != null) {
      supervisor.close();
    }
    return 0;
  }
}
