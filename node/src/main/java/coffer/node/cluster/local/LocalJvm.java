package coffer.node.cluster.local;

import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** The command line that runs this program as another process. */
final class LocalJvm {
  /** Small heaps and the collector with the fewest threads, since many nodes share the machine. */
  private static final List<String> CROWDED = List.of("-Xmx256m", "-XX:+UseSerialGC");

  /**
   * With more nodes than cores, the warm-up of ciphers would hold up the nodes that still start.
   */
  private static final String NO_WARM_UP = "-Dcoffer.warming-rounds=0";

  /** So many nodes run as any other: large uploads keep a small heap collecting garbage. */
  private static final int UNCROWDED_MAX = 3;

  private LocalJvm() {}

  /**
   * Returns the command line for the given arguments of {@code coffer}.
   *
   * @param nodes number of nodes on this machine
   */
  static List<String> command(List<String> arguments, int nodes) {
    boolean crowded = nodes > UNCROWDED_MAX;
    var command = new ArrayList<String>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    for (var option : ManagementFactory.getRuntimeMXBean().getInputArguments()) {
      if (!crowded || !option.startsWith("-Xmx") && !option.matches("-XX:\\+Use\\w+GC")) {
        command.add(option);
      }
    }
    if (crowded) {
      command.addAll(CROWDED);
    }
    if (crowded && nodes > Runtime.getRuntime().availableProcessors()) {
      command.add(NO_WARM_UP);
    }
    var configured = System.getenv("COFFER_JAVA_OPTS");
    if (configured != null && !configured.isBlank()) {
      command.addAll(List.of(configured.strip().split("\\s+")));
    }
    command.addAll(List.of("-cp", System.getProperty("java.class.path"), "coffer.node.Main"));
    command.addAll(arguments);
    return command;
  }
}
