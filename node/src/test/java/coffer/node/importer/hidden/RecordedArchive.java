package coffer.node.importer.hidden;

import java.io.IOException;
import java.util.Objects;

/**
 * What MinIO 2025-01-20 answers to {@code inspect-data} for the key {@code a/b} in the bucket
 * {@code shadow}, which has no versioning. Its time was set to the start of 2024.
 */
public final class RecordedArchive {
  private RecordedArchive() {}

  public static byte[] bytes() throws IOException {
    try (var file =
        Objects.requireNonNull(RecordedArchive.class.getResourceAsStream("inspect-data.bin"))) {
      return file.readAllBytes();
    }
  }
}
