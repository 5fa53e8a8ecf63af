package coffer.kms.asymmetric;

import coffer.stage.Reason;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A temporary folder into which a provider unpacks its native library. The provider deletes that
 * file only if it loads, so on a file system with {@code noexec} each start would leave 10 MB.
 */
final class UnpackFolder implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(UnpackFolder.class);

  private final String property;
  private final @Nullable String configured;
  private @Nullable Path folder;

  /**
   * @param property the system property by which the provider finds its temporary folder
   */
  UnpackFolder(String property) {
    this.property = property;
    configured = System.getProperty(property);
    var parent = Path.of(System.getProperty(property, System.getProperty("java.io.tmpdir")));
    try {
      folder = Files.createTempDirectory(parent, "coffer-native");
      System.setProperty(property, folder.toString());
    } catch (IOException failed) {
      // The provider may still find an installed library.
      LOG.debug("cannot create a folder in {}: {}", parent, Reason.of(failed));
    }
  }

  @Override
  public void close() {
    if (folder == null) {
      return;
    }
    System.getProperties().compute(property, (_, _) -> configured);
    try (var files = Files.walk(folder)) {
      for (var file : files.sorted(Comparator.reverseOrder()).toList()) {
        Files.delete(file);
      }
    } catch (IOException | UncheckedIOException failed) {
      LOG.warn("cannot delete {}: {}", folder, Reason.of(failed));
    }
  }
}
