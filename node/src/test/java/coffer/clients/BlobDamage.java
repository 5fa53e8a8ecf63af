package coffer.clients;

import coffer.node.runtime.LiveFolder;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;

/** Accidents to the blobs of a running node that have a file each. */
final class BlobDamage {
  private BlobDamage() {}

  /** The files in a data folder, the oldest blob first. */
  static List<Path> files(Path data) {
    try (var files = LiveFolder.walk(data.resolve("chunks").resolve("blobs"))) {
      return files
          .filter(file -> file.toString().endsWith(".blob"))
          .sorted(Comparator.comparing(Path::getFileName))
          .toList();
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }

  /** Inverts a byte; doing it again mends the file. */
  static void flip(Path file, long offset) throws IOException {
    try (var open = new RandomAccessFile(file.toFile(), "rw")) {
      open.seek(offset);
      int before = open.read();
      open.seek(offset);
      open.write(~before);
    }
  }
}
