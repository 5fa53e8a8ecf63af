package coffer.node.config.seal;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Tokens of SoftHSM with AES keys, made by the tools of the Debian packages softhsm2 and opensc.
 */
public final class SoftHsm {
  public static final Path MODULE = Path.of("/usr/lib/softhsm/libsofthsm2.so");
  public static final String VARIABLE = "SOFTHSM2_CONF";

  private SoftHsm() {}

  /**
   * Creates a token, which this process and its children find from now on.
   *
   * @param keys labels of the keys in it
   */
  @SuppressWarnings("restricted")
  static void createToken(Path folder, String pin, String... keys) throws Throwable {
    var configuration = prepare(folder, pin, keys);
    var linker = Linker.nativeLinker();
    try (var arena = Arena.ofConfined()) {
      // The module reads the variable itself, and Java cannot change those of its own process.
      linker
          .downcallHandle(
              linker.defaultLookup().findOrThrow("setenv"),
              FunctionDescriptor.of(JAVA_INT, ADDRESS, ADDRESS, JAVA_INT))
          .invoke(arena.allocateFrom(VARIABLE), arena.allocateFrom(configuration.toString()), 1);
    }
  }

  /** Creates a token; returns the configuration file that {@link #VARIABLE} must name. */
  public static Path prepare(Path folder, String pin, String... keys)
      throws IOException, InterruptedException {
    var tokens = Files.createDirectory(folder.resolve("tokens"));
    var configuration =
        Files.writeString(
            folder.resolve("softhsm2.conf"),
            "directories.tokendir = "
                + tokens
                + "\nobjectstore.backend = file\nlog.level = ERROR\n");
    run(
        configuration,
        List.of(
            "softhsm2-util",
            "--init-token",
            "--free",
            "--label",
            "coffer",
            "--pin",
            pin,
            "--so-pin",
            pin));
    for (var key : keys) {
      addKey(folder, pin, key);
    }
    return configuration;
  }

  static void addKey(Path folder, String pin, String label)
      throws IOException, InterruptedException {
    asUser(folder, pin, "--keygen", "--key-type", "AES:32", "--label", label);
  }

  /** Logs in to the token, as another application. */
  static void asUser(Path folder, String pin, String... action)
      throws IOException, InterruptedException {
    var words =
        new ArrayList<>(
            List.of("pkcs11-tool", "--module", MODULE.toString(), "--login", "--pin", pin));
    words.addAll(List.of(action));
    run(folder.resolve("softhsm2.conf"), words);
  }

  private static void run(Path configuration, List<String> command)
      throws IOException, InterruptedException {
    var builder = new ProcessBuilder(command).redirectErrorStream(true);
    builder.environment().put(VARIABLE, configuration.toString());
    var process = builder.start();
    var output = new String(process.getInputStream().readAllBytes());
    if (!process.waitFor(10, TimeUnit.SECONDS) || process.exitValue() != 0) {
      throw new IOException(command + ": " + output);
    }
  }
}
