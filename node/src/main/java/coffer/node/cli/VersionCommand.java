package coffer.node.cli;

import coffer.node.runtime.mark.StoredVersion;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;
import java.util.jar.Attributes;
import java.util.jar.JarFile;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;

/** The command {@code coffer version}. */
@Command(
    name = "version",
    description = "Prints the version, the commit and the format versions of data folders.")
final class VersionCommand implements Runnable {
  private static final String UNKNOWN = "unknown";

  @Override
  public void run() {
    var build = build().orElseGet(Attributes::new);
    System.out.println("coffer " + text(build, Attributes.Name.IMPLEMENTATION_VERSION));
    System.out.println("commit " + text(build, new Attributes.Name("Commit")));
    System.out.println("java " + System.getProperty("java.runtime.version"));
    System.out.println("formats " + formats());
  }

  /** Facts in the jar, written by Maven; classes in a folder have none. */
  private static Optional<Attributes> build() {
    var source = VersionCommand.class.getProtectionDomain().getCodeSource();
    try (var jar = new JarFile(Path.of(source.getLocation().toURI()).toFile())) {
      return Optional.ofNullable(jar.getManifest()).map(manifest -> manifest.getMainAttributes());
    } catch (IOException | URISyntaxException noJar) {
      return Optional.empty();
    }
  }

  private static String text(Attributes build, Attributes.Name name) {
    var text = build.getValue(name);
    return text == null || text.isBlank() ? UNKNOWN : text;
  }

  /** Each kind of file in a data folder with the version that this release writes. */
  private static String formats() {
    return Arrays.stream(StoredVersion.values())
        .map(format -> format.files() + "=" + format.known())
        .collect(Collectors.joining(" "));
  }
}
