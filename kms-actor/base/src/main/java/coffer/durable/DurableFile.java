package coffer.durable;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.EnumSet;

/**
 * Crash-safe file operations: atomic replacement of files, creation of folders, and fsync. Created
 * files and folders are accessible by their owner only.
 */
public final class DurableFile {
  private DurableFile() {}

  /**
   * Writes or replaces the file atomically and durably, with mode 0600 from the start. Its folder
   * must exist.
   */
  public static void replace(Path file, byte[] content) throws IOException {
    var folder = file.toAbsolutePath().getParent();
    if (folder == null) {
      throw new IOException(file + " is not a file name");
    }
    var partial = folder.resolve(file.getFileName() + ".partial");
    Files.deleteIfExists(partial);
    try (var out =
        FileChannel.open(
            partial,
            EnumSet.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE),
            PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")))) {
      var rest = ByteBuffer.wrap(content);
      while (rest.hasRemaining()) {
        out.write(rest);
      }
      FolderOwner.giveToStore(partial);
      out.force(true);
    }
    Files.move(partial, file, StandardCopyOption.ATOMIC_MOVE);
    forceFolder(folder);
  }

  /**
   * Makes the file's content durable. Needed before relying on a file that a killed process may
   * have written without an fsync: its content is readable, but not yet safe from a power failure.
   */
  public static void force(Path file) throws IOException {
    try (var channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
      channel.force(true);
    }
  }

  /** Makes the creation, renaming and deletion of files in the folder durable. */
  public static void forceFolder(Path folder) throws IOException {
    try (var entries = FileChannel.open(folder, StandardOpenOption.READ)) {
      entries.force(true);
    }
  }

  /** Creates the folder and its missing parents durably, with mode 0700. */
  public static void createFolders(Path folder) throws IOException {
    var missing = folder.toAbsolutePath();
    var parent = missing.getParent();
    if (Files.isDirectory(missing) || parent == null) {
      return;
    }
    createFolders(parent);
    try {
      Files.createDirectory(
          missing,
          PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
      FolderOwner.giveToStore(missing);
    } catch (FileAlreadyExistsException made) {
      if (!Files.isDirectory(missing)) {
        throw made;
      }
    }
    try {
      forceFolder(parent);
    } catch (AccessDeniedException unreadable) {
      // Without read permission on the parent folder it cannot be opened for fsync.
    }
  }
}
