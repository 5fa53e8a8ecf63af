package coffer.node.storage.file;

import coffer.durable.DurableFile;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

/**
 * Empty files for new blobs. Their names are flushed together and ahead of need, so that a blob is
 * durable by one flush, that of its content. Safe for use by several threads.
 */
final class PreparedFiles {
  private static final int PREPARED = 32;
  private static final FileAttribute<?> FOLDER_OF_OWNER =
      PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------"));
  private static final FileAttribute<?> FILE_OF_OWNER =
      PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------"));

  private final Path folder;

  /** Names are never used again, not even after a restart. */
  private final long started = System.currentTimeMillis();

  private final Deque<Path> free = new ArrayDeque<>();
  private int number;

  /**
   * @param folder may be absent
   */
  PreparedFiles(Path folder) {
    this.folder = folder;
  }

  /** All files that an earlier process left, with and without content. */
  List<Path> left() throws IOException {
    var left = new ArrayList<Path>();
    if (Files.isDirectory(folder)) {
      try (var files = Files.newDirectoryStream(folder)) {
        files.forEach(left::add);
      }
    }
    return left;
  }

  /** Creates no parent: the store of a drive that is gone must not reappear in its mount point. */
  static void createFolder(Path folder) throws IOException {
    try {
      Files.createDirectory(folder, FOLDER_OF_OWNER);
    } catch (FileAlreadyExistsException present) {
      if (!Files.isDirectory(folder)) {
        throw present;
      }
    }
  }

  /** Forgets the prepared files, since one was deleted. The next start deletes the others. */
  synchronized void discard() {
    free.clear();
  }

  /** An empty file whose name is durable. */
  synchronized Path take() throws IOException {
    if (free.isEmpty()) {
      if (!Files.isDirectory(folder)) {
        for (var level : List.of(folder.resolveSibling(""), folder)) {
          createFolder(level);
          DurableFile.forceFolder(level.toAbsolutePath().resolveSibling(""));
        }
      }
      var created = new ArrayList<Path>();
      for (int count = 0; count < PREPARED; count++) {
        var name = "%013d-%d".formatted(started, ++number);
        created.add(Files.createFile(folder.resolve(name), FILE_OF_OWNER));
      }
      DurableFile.forceFolder(folder);
      free.addAll(created);
    }
    return free.remove();
  }
}
