package coffer.lab.cluster;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/**
 * The {@code coffer} command of a built checkout or an installed package, run as a separate Java
 * process with the options of its launcher.
 *
 * @param java path of the {@code java} executable
 * @param main the main class, {@code coffer.node.Main}
 * @param options JVM options
 */
public record ProductCommand(Path java, String classPath, String main, List<String> options) {
  /**
   * Options that let nine nodes fit on a small machine. The C1 compiler alone would start faster,
   * but lacks AES instructions: GCM then took two thirds of a node's CPU time.
   */
  private static final List<String> SMALL_HEAP =
      List.of("-Xmx192m", "-Xss512k", "-XX:+UseSerialGC");

  /** JVM options for checkouts without {@code deploy/bin/jvm.sh}. */
  private static final List<String> DEFAULT_OPTIONS =
      List.of(
          "--enable-native-access=ALL-UNNAMED",
          "--sun-misc-unsafe-memory-access=allow",
          "--add-opens",
          "java.base/jdk.internal.misc=ALL-UNNAMED",
          "-XX:+ExitOnOutOfMemoryError");

  public ProductCommand {
    options = List.copyOf(options);
  }

  /**
   * @param root the checkout, or the folder of an installed package
   * @throws IOException if the checkout is not built
   */
  public static ProductCommand of(Path root) throws IOException {
    var target = root.resolve(Files.isDirectory(root.resolve("deploy")) ? "node/target" : "node");
    var jars = new ArrayList<Path>();
    jars.addAll(matching(target, "node-*.jar"));
    jars.addAll(matching(target.resolve("lib"), "*.jar"));
    if (jars.size() < 2) {
      throw new IOException("no build in " + target + ": run deploy/bin/coffer");
    }
    var java = Path.of(System.getProperty("java.home"), "bin", "java");
    var options = new ArrayList<>(launcherOptions(root));
    var runtime = target.resolve("runtime/bin/java");
    if (Files.exists(runtime)) {
      // RocksDB is a module of it.
      java = runtime;
      jars.removeIf(jar -> jar.getFileName().toString().startsWith("rocksdbjni-"));
      options.add("--enable-native-access=rocksdbjni");
    }
    options.addAll(prepared(target));
    options.addAll(addedOptions(System.getenv()));
    return new ProductCommand(java, classPath(root, jars), "coffer.node.Main", options);
  }

  /** Returns the words of {@code COFFER_JAVA_OPTS}, which the launcher adds too. */
  static List<String> addedOptions(Map<String, String> environment) {
    return Stream.of(environment.getOrDefault("COFFER_JAVA_OPTS", "").split("\\s+"))
        .filter(word -> !word.isEmpty())
        .toList();
  }

  /**
   * Puts the launcher's jars first, in its order. The JVM silently goes without the ahead-of-time
   * cache unless the class path begins with the one that the cache was made for.
   */
  private static String classPath(Path root, List<Path> jars) throws IOException {
    var cached = askLauncher(root, "java_home=; class_path").orElse("").strip();
    return Stream.concat(Stream.of(cached.split(":")).map(Path::of), jars.stream())
        .filter(jars::contains)
        .distinct()
        .map(Path::toString)
        .collect(Collectors.joining(":"));
  }

  /** Returns the JVM options of the launcher, without the configuration of an installed node. */
  static List<String> launcherOptions(Path root) throws IOException {
    return askLauncher(root, "printf '%s\\n' \"${jvm_options[@]}\"")
        .map(all -> all.lines().filter(option -> !option.startsWith("-Dcoffer.config=")).toList())
        .orElse(DEFAULT_OPTIONS);
  }

  /** Returns what a script prints after the launcher's definitions; empty without a launcher. */
  private static Optional<String> askLauncher(Path root, String script) throws IOException {
    var launcher = root.resolve("deploy/bin/jvm.sh");
    if (!Files.exists(launcher)) {
      launcher = root.resolve("node/jvm.sh");
    }
    if (!Files.exists(launcher)) {
      return Optional.empty();
    }
    return Optional.of(
        SystemCommand.run(
            "bash",
            "-c",
            "set -eu; root=$1; . \"$2\"; " + script,
            "bash",
            root.toString(),
            launcher.toString()));
  }

  /**
   * Returns options for the cache and the library that {@code deploy/bin/prepare} creates, which
   * halve the start time.
   */
  private static List<String> prepared(Path target) {
    var options = new ArrayList<String>();
    var cache = target.resolve("coffer.aot");
    if (Files.exists(cache)) {
      options.addAll(List.of("-XX:AOTCache=" + cache, "-Xlog:aot*=off,cds*=off"));
    }
    var library = target.resolve("native");
    if (Files.exists(library)) {
      options.add("-Djava.library.path=" + library);
    }
    return options;
  }

  private static List<Path> matching(Path folder, String pattern) throws IOException {
    if (!Files.isDirectory(folder)) {
      return List.of();
    }
    try (var files = Files.newDirectoryStream(folder, pattern)) {
      return StreamSupport.stream(files.spliterator(), false)
          .filter(file -> !file.toString().endsWith("-tests.jar"))
          .sorted()
          .toList();
    }
  }

  /** Returns the command with a small heap, so that many nodes fit on one machine. */
  public ProductCommand small() {
    var fitting =
        options.stream()
            .filter(option -> !option.startsWith("-Xmx") && !option.matches("-XX:\\+Use\\w+GC"))
            .toList();
    return new ProductCommand(java, classPath, main, fitting)
        .with(SMALL_HEAP.toArray(String[]::new));
  }

  /** Returns the command with additional JVM options. */
  public ProductCommand with(String... more) {
    var all = new ArrayList<>(options);
    all.addAll(List.of(more));
    return new ProductCommand(java, classPath, main, all);
  }

  /** Returns the command with another main class. */
  ProductCommand withMain(String other) {
    return new ProductCommand(java, classPath, other, options);
  }

  /** Returns the command line for the given JVM options and arguments. */
  public List<String> words(List<String> jvm, List<String> arguments) {
    var words = new ArrayList<String>();
    words.add(java.toString());
    words.addAll(options);
    words.addAll(jvm);
    words.addAll(List.of("-cp", classPath, main));
    words.addAll(arguments);
    return words;
  }
}
