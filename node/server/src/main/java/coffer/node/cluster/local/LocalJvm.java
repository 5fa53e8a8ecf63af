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
   * With more nodes than cores, the compilers would take half of the CPU time of a start. With
   * these options the first compiler's code collects no profile, and the second compiler takes only
   * code that runs twenty times as often as usual. The first compiler keeps two threads and its
   * usual thresholds, because nodes that stay in the interpreter answer each other too slowly.
   */
  private static final List<String> FEW_CORES =
      List.of(
          "-Dcoffer.warming-rounds=0",
          "-XX:+UnlockDiagnosticVMOptions",
          "-XX:-AOTReplayTraining",
          "-XX:-C1UpdateMethodData",
          "-XX:CICompilerCount=6",
          "-XX:Tier4InvocationThreshold=100000",
          "-XX:Tier4MinInvocationThreshold=12000",
          "-XX:Tier4CompileThreshold=300000",
          "-XX:Tier4BackEdgeThreshold=1000000",
          // All nodes map the ahead-of-time cache at one address, and so share its pages.
          "-XX:ArchiveRelocationMode=0");

  /** So many nodes run as any other: large uploads keep a small heap collecting garbage. */
  private static final int UNCROWDED_MAX = 3;

  private LocalJvm() {}

  /**
   * Returns the command line for the given arguments of {@code coffer}.
   *
   * @param nodes number of nodes on this machine
   */
  static List<String> command(List<String> arguments, int nodes) {
    var configured = System.getenv().getOrDefault("COFFER_JAVA_OPTS", "").strip();
    var command = new ArrayList<String>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(
        options(
            ManagementFactory.getRuntimeMXBean().getInputArguments(),
            configured.isEmpty() ? List.of() : List.of(configured.split("\\s+")),
            nodes,
            Runtime.getRuntime().availableProcessors()));
    command.addAll(List.of("-cp", System.getProperty("java.class.path"), "coffer.node.Main"));
    command.addAll(arguments);
    return command;
  }

  /**
   * @param own the options of this JVM, which include the configured ones
   * @param configured the user's options, which override all others
   */
  static List<String> options(List<String> own, List<String> configured, int nodes, int cores) {
    var options = new ArrayList<>(own);
    // An agent that is named twice would be loaded twice.
    options.removeIf(option -> option.matches("-(java)?agent.*") && configured.contains(option));
    if (nodes > UNCROWDED_MAX) {
      options.removeIf(option -> option.matches("-Xmx.*|-XX:\\+Use\\w+GC"));
      options.addAll(CROWDED);
      if (nodes > cores) {
        options.addAll(FEW_CORES);
      }
    }
    options.addAll(configured);
    return options;
  }
}
