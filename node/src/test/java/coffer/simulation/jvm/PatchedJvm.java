package coffer.simulation.jvm;

import coffer.node.runtime.Folders;
import coffer.simulation.jvm.hook.Hooks;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** Starts a JVM in which patches apply. No other JVM is affected, and no jar is changed. */
public final class PatchedJvm {
  private static final Path MEMORY = Path.of("/dev/shm");
  private static final long FOLDER_BYTES = 2L << 30;

  private static final List<String> OPTIONS =
      List.of(
          "--patch-module=java.base=jdk",
          "--add-exports=java.base/" + Hooks.class.getPackageName() + "=ALL-UNNAMED",
          "--add-opens=java.base/java.lang=ALL-UNNAMED",
          "--add-opens=java.base/jdk.internal.misc=ALL-UNNAMED",
          "--add-opens=java.base/java.util.concurrent=ALL-UNNAMED",
          "--enable-native-access=ALL-UNNAMED",
          "--sun-misc-unsafe-memory-access=allow",
          "-XX:+UnlockDiagnosticVMOptions",
          "-XX:+UnlockExperimentalVMOptions",
          "-XX:-PrintWarnings",
          "-XX:-DisplayVMOutput",
          "-XX:-BytecodeVerificationRemote",
          // Every identity hash is 1, so that the order of a hash table depends only on its
          // history.
          "-XX:hashCode=2",
          // The product sizes its pools and budgets by these two.
          "-XX:ActiveProcessorCount=2",
          "-Xmx3g",
          "-Xms768m",
          "-XX:MaxDirectMemorySize=16g",
          "-Xmn256m",
          "-XX:+UseSerialGC",
          "-XX:+ExitOnOutOfMemoryError",
          // The list of all threads would keep those of crashed nodes from being collected.
          "-Djdk.trackAllThreads=false");

  private PatchedJvm() {}

  /** The sites that name no method, because it has been renamed or removed. */
  public static List<Site> unmatched(List<Site> sites) throws IOException {
    var unmatched = new ArrayList<Site>();
    for (var site : sites) {
      var type = Rewriter.FORMAT.parse(RewritingLoader.read(site.owner()));
      if (type.methods().stream().noneMatch(site::matches)) {
        unmatched.add(site);
      }
    }
    return unmatched;
  }

  /**
   * Runs a program in a temporary working directory, and returns its exit status.
   *
   * @param program the name of the main class, and its arguments
   * @param output gets each line that the program prints
   */
  public static int run(
      List<Site> sites, List<String> options, List<String> program, Consumer<String> output)
      throws IOException, InterruptedException {
    var unmatched = unmatched(sites);
    if (!unmatched.isEmpty()) {
      throw new IllegalStateException("patches name methods that do not exist: " + unmatched);
    }
    var folder =
        Files.isWritable(MEMORY) && MEMORY.toFile().getUsableSpace() > FOLDER_BYTES
            ? Files.createTempDirectory(MEMORY, "coffer-simulation")
            : Files.createTempDirectory("coffer-simulation");
    try {
      JdkPatch.writeTo(folder.resolve("jdk"), sites);
      Files.write(folder.resolve(RewritingLoader.SITES), sites.stream().map(Site::key).toList());
      var command = new ArrayList<String>();
      command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
      command.addAll(OPTIONS);
      command.addAll(options);
      command.addAll(
          List.of("-cp", System.getProperty("java.class.path"), RewritingLoader.class.getName()));
      command.addAll(program);
      var builder =
          new ProcessBuilder(command).directory(folder.toFile()).redirectErrorStream(true);
      builder.environment().clear();
      builder.environment().put("LC_ALL", "C.UTF-8");
      var process = builder.start();
      try (var lines = process.inputReader()) {
        lines.lines().forEach(output);
        return process.waitFor();
      } finally {
        process.destroyForcibly().waitFor();
      }
    } finally {
      Folders.delete(folder);
    }
  }
}
