package coffer.audit;

import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** A reader of a file's lines as bytes, each kept to a length that no record has. */
final class AuditLines implements AutoCloseable {
  private static final int LINE_BYTES_MAX = 4 << 20;

  private final InputStream bytes;

  AuditLines(Path file) throws IOException {
    bytes = new BufferedInputStream(Files.newInputStream(file), 1 << 16);
  }

  /** The next line without its end; empty after the last one. */
  Optional<byte[]> next() throws IOException {
    var line = new ByteArrayOutputStream(1024);
    int next = bytes.read();
    if (next < 0) {
      return Optional.empty();
    }
    for (; next >= 0 && next != '\n'; next = bytes.read()) {
      if (line.size() < LINE_BYTES_MAX) {
        line.write(next);
      }
    }
    return Optional.of(line.toByteArray());
  }

  @Override
  public void close() throws IOException {
    bytes.close();
  }
}
