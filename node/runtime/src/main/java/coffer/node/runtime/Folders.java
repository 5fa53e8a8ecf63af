package coffer.node.runtime;

import coffer.durable.DurableFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.List;
import java.util.Objects;

/** Operations on folders. None of them syncs a folder. */
public final class Folders {
  private static final int PROBE_BYTES = 4096;

  private Folders() {}

  /** The files and folders in a folder, by name; none if it does not exist. */
  public static List<Path> list(Path folder) throws IOException {
    if (!Files.isDirectory(folder)) {
      return List.of();
    }
    try (var files = Files.list(folder)) {
      return files.sorted().toList();
    }
  }

  /** Identifies a folder, so that another one that takes its place is noticed. */
  public static Object inodeOf(Path folder) throws IOException {
    return Objects.requireNonNull(
        Files.readAttributes(folder, BasicFileAttributes.class).fileKey());
  }

  /** Deletes a file, or a folder with all in it, if it exists. */
  public static void delete(Path tree) throws IOException {
    if (Files.isDirectory(tree, LinkOption.NOFOLLOW_LINKS)) {
      for (var each : list(tree)) {
        delete(each);
      }
    }
    Files.deleteIfExists(tree);
  }

  /** Creates, writes and flushes a file in the folder; none remains. */
  public static void probe(Path folder) throws IOException {
    try (var file =
        FileChannel.open(
            folder.resolve("probe"),
            StandardOpenOption.CREATE,
            StandardOpenOption.WRITE,
            StandardOpenOption.DELETE_ON_CLOSE)) {
      file.write(ByteBuffer.allocate(PROBE_BYTES));
      file.force(false);
    }
  }

  /** Gives a file that never changes a second name; copies it where there are no hard links. */
  public static void link(Path name, Path file) throws IOException {
    try {
      Files.createLink(name, file);
    } catch (FileSystemException | UnsupportedOperationException noLink) {
      Files.copy(file, name);
      DurableFile.force(name);
    }
  }
}
