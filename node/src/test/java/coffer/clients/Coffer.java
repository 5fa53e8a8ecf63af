package coffer.clients;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNullElse;

import coffer.node.Main;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The command {@code coffer}. A result is what it prints, followed by {@code exit} and its code.
 */
final class Coffer {
  /** Of a command's threads. Embedded nodes print meanwhile, from threads that have none. */
  private static final ThreadLocal<OutputStream> OUTPUT = new InheritableThreadLocal<>();

  private Coffer() {}

  /** Runs a command in this JVM, which saves the seconds that a process takes to start. */
  static synchronized String run(String... words) {
    var out = System.out;
    var err = System.err;
    var printed = new ByteArrayOutputStream();
    OUTPUT.set(printed);
    var byThread =
        new PrintStream(
            new OutputStream() {
              @Override
              public void write(int value) throws IOException {
                requireNonNullElse(OUTPUT.get(), out).write(value);
              }

              @Override
              public void write(byte[] bytes, int offset, int length) throws IOException {
                requireNonNullElse(OUTPUT.get(), out).write(bytes, offset, length);
              }
            },
            true,
            UTF_8);
    System.setOut(byThread);
    System.setErr(byThread);
    try {
      int code = Main.run(List.of(words));
      return printed.toString(UTF_8) + "exit " + code;
    } finally {
      System.setOut(out);
      System.setErr(err);
      OUTPUT.remove();
    }
  }

  /** Runs a command as users do: through the launcher, with its class path and runtime. */
  static String launch(String... words) throws IOException, InterruptedException {
    return launch(Map.of(), words);
  }

  static String launch(Map<String, String> environment, String... words)
      throws IOException, InterruptedException {
    var process = process(environment, List.of(words)).start();
    return new String(process.getInputStream().readAllBytes(), UTF_8) + "exit " + process.waitFor();
  }

  /**
   * The launcher's process, with errors in its output.
   *
   * @param environment its {@code COFFER_JAVA_OPTS} are added to those that the build sets
   */
  static ProcessBuilder process(Map<String, String> environment, List<String> words) {
    // Not built again under the test when a source is changed meanwhile.
    var command = new ArrayList<>(List.of("env", "COFFER_BUILD=never"));
    command.add(System.getProperty("coffer.checkout") + "/deploy/bin/coffer");
    command.addAll(words);
    var builder = new ProcessBuilder(command).redirectErrorStream(true);
    var variables = builder.environment();
    var options = variables.getOrDefault("COFFER_JAVA_OPTS", "");
    if (Stream.of("serve", "cluster").noneMatch(words::contains)) {
      // The JVM would announce its compiler directives among the command's results.
      options += " -XX:+UnlockDiagnosticVMOptions -XX:-DisplayVMOutput";
    }
    variables.putAll(environment);
    variables.put(
        "COFFER_JAVA_OPTS", options + " " + environment.getOrDefault("COFFER_JAVA_OPTS", ""));
    return builder;
  }
}
