package coffer.node.runtime;

import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.stream.Stream;

/**
 * Reads the folder of a running node. The node renames and deletes files at any time, and {@link
 * Files#walk} fails if that happens between listing a file and reading its attributes.
 */
public final class LiveFolder {
  private LiveFolder() {}

  /** Lists the folder and everything below it. The folder itself must exist. */
  public static Stream<Path> walk(Path folder) throws IOException {
    var found = Stream.<Path>builder();
    Files.walkFileTree(
        folder,
        new SimpleFileVisitor<>() {
          @Override
          public FileVisitResult preVisitDirectory(Path path, BasicFileAttributes attributes) {
            return visitFile(path, attributes);
          }

          @Override
          public FileVisitResult visitFile(Path path, BasicFileAttributes attributes) {
            found.add(path);
            return FileVisitResult.CONTINUE;
          }

          @Override
          public FileVisitResult visitFileFailed(Path path, IOException cause) throws IOException {
            if (cause instanceof NoSuchFileException && !path.equals(folder)) {
              return FileVisitResult.CONTINUE;
            }
            throw cause;
          }
        });
    return found.build();
  }

  /** Reads a listed file, or returns no bytes if the node has removed it since. */
  public static byte[] read(Path file) throws IOException {
    try {
      return Files.readAllBytes(file);
    } catch (NoSuchFileException removed) {
      return new byte[0];
    }
  }
}
