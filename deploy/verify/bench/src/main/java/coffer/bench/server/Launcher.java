package coffer.bench.server;

import coffer.bench.wire.Credentials;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;

/**
 * The command {@code coffer} of a checkout.
 *
 * @param root the credentials that its new stores get
 * @param folder of the run, in which the nodes have their host folder
 */
public record Launcher(Path command, Credentials root, Path folder) {
  /** What a node prints before its URL, once it serves. */
  public static final String READY = "coffer ready ";

  /** Returns credentials with a random secret. */
  public static Credentials newRoot() {
    return Credentials.of("benchaccesskey01", UUID.randomUUID().toString(), "");
  }

  /**
   * Returns a command that does not build the checkout first.
   *
   * @param jvmOptions in addition to those of the environment
   */
  public ProcessBuilder prebuilt(String jvmOptions, List<String> words) {
    var builder = of(words);
    builder.environment().put("COFFER_BUILD", "never");
    builder.environment().merge("COFFER_JAVA_OPTS", jvmOptions, (set, own) -> set + " " + own);
    return builder;
  }

  public ProcessBuilder of(List<String> words) {
    var builder = new ProcessBuilder(command.toString());
    builder.command().addAll(words);
    builder.environment().put("COFFER_ROOT_ACCESS_KEY_ID", root.accessKeyId());
    builder.environment().put("COFFER_ROOT_SECRET_ACCESS_KEY", root.secret());
    builder.environment().put("COFFER_HOST_FOLDER", folder.resolve("host").toString());
    builder.environment().put("COFFER_ROOT_KEY_SAVED", "true");
    builder.environment().put("COFFER_SINGLE_NODE_ZONES", "true");
    builder.environment().put("COFFER_SIMULATED_ZONES", "true");
    return builder;
  }
}
