package coffer.node.config;

import coffer.stage.Reason;
import coffer.vital.PrivateFile;
import java.io.IOException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The permissions of a data folder: 0700 for folders and 0600 for files. New files get them from
 * the process's umask; those of older releases are corrected.
 */
final class FolderModes {
  private static final Logger LOG = LoggerFactory.getLogger(FolderModes.class);

  private static final Set<PosixFilePermission> FOLDER =
      PosixFilePermissions.fromString("rwx------");
  private static final Set<PosixFilePermission> FILE = PosixFilePermissions.fromString("rw-------");

  private FolderModes() {}

  /**
   * Restricts the folder to its owner, and then all files in it. The file {@code identity} comes
   * last: as long as others can read it, the rest has not been completed.
   */
  static void restrict(Path folder) throws IOException {
    if (!folder.getFileSystem().supportedFileAttributeViews().contains("posix")) {
      return;
    }
    restrict(folder, FOLDER);
    var identity = folder.resolve("identity");
    if (!PrivateFile.isOwnerOnly(identity)) {
      LOG.info("{} and all files in it are restricted to their owner", folder);
      restrictAll(folder, identity);
      restrict(identity, FILE);
    }
  }

  private static void restrictAll(Path folder, Path last) {
    try (var files = Files.newDirectoryStream(folder)) {
      for (var file : files) {
        if (Files.isDirectory(file, LinkOption.NOFOLLOW_LINKS)) {
          restrict(file, FOLDER);
          restrictAll(file, last);
        } else if (!file.equals(last)) {
          restrict(file, FILE);
        }
      }
    } catch (IOException | DirectoryIteratorException unreadable) {
      LOG.warn("cannot list {} to restrict it to its owner: {}", folder, unreadable);
    }
  }

  /** Skips symbolic links, whose targets may belong to other users. */
  private static void restrict(Path file, Set<PosixFilePermission> mode) {
    try {
      if (!Files.isSymbolicLink(file) && !PrivateFile.isOwnerOnly(file)) {
        Files.setPosixFilePermissions(file, mode);
      }
    } catch (IOException refused) {
      LOG.warn("cannot restrict {} to its owner: {}", file, Reason.of(refused));
    }
  }
}
