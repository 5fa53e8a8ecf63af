package coffer.lab.junit;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Finds Coffer, and starts a lab in the way that this JVM allows. The build compiles this package
 * and all that it names for Java 17, but the lab itself needs Java 25.
 */
final class LabStart {
  private static final int LAB_JAVA = 25;
  private static final Path PACKAGE = Path.of("/usr/lib/coffer");

  private LabStart() {}

  static RunningLab of(LabKind kind) {
    try {
      return starter().start(kind, installation());
    } catch (IOException failed) {
      throw new IllegalStateException("the lab did not start: " + failed.getMessage(), failed);
    } catch (InterruptedException stopped) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException(stopped);
    }
  }

  /** A lab in this JVM saves a process, and also takes faults that have no text form. */
  private static RunningLab.Starter starter() {
    if (Runtime.version().feature() < LAB_JAVA) {
      return AttachedLab::start;
    }
    try {
      // To name this class in the source would have it compiled for Java 17 too.
      return Class.forName("coffer.lab.junit.SharedLab$InThisJvm")
          .asSubclass(RunningLab.Starter.class)
          .getDeclaredConstructor()
          .newInstance();
    } catch (ReflectiveOperationException missing) {
      throw new LinkageError("the lab's jar is incomplete", missing);
    }
  }

  private static Path installation() throws IOException {
    return Optional.ofNullable(System.getProperty("coffer.installation"))
        .or(() -> Optional.ofNullable(System.getenv("COFFER_HOME")))
        .map(Path::of)
        .or(() -> Optional.of(PACKAGE).filter(Files::isDirectory))
        .orElseThrow(
            () -> new IOException("COFFER_HOME must name the folder where Coffer is installed"));
  }
}
