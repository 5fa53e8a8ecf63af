package coffer.node.storage.drive;

import coffer.durable.DurableFile;
import coffer.node.runtime.LockFile;
import coffer.node.storage.disk.Disk;
import coffer.node.storage.drive.DriveStatus.State;
import coffer.stage.Reason;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Optional;
import java.util.Set;

/**
 * The files of a drive beside its store. All methods block, for ever if the drive hangs.
 *
 * @param isData whether it is the data folder, whose identity as a drive is in its store: that may
 *     be a mount point of its own
 */
record DriveFolder(Path path, boolean isData) {
  static final String PARTIAL = "drive.partial";
  private static final String LOCK = "lock";

  /**
   * The files that a folder may contain and still count as empty: those of a new file system, those
   * of mirrors and shares, and those that a crash during an adoption leaves behind.
   */
  private static final Set<String> NO_CONTENT =
      Set.of(
          "lost+found",
          "key-share",
          "mirror",
          "roster",
          "roster.lock",
          "fork",
          "fork.partial",
          LOCK,
          PARTIAL);

  Path chunks() {
    return path.resolve("chunks");
  }

  private Path identityFolder() {
    return isData ? chunks() : path;
  }

  /** Writes nothing. */
  Finding inspect(String store, String node) {
    try {
      if (!Files.readAttributes(path, BasicFileAttributes.class).isDirectory()) {
        return Finding.fault(State.FOREIGN, "it is not a folder");
      }
      var identity = DriveIdentity.in(identityFolder());
      if (identity.isEmpty()) {
        return content(identityFolder())
            .map(file -> Finding.fault(State.FOREIGN, "it is no drive, and contains " + file))
            .orElse(Finding.fault(State.EMPTY, "its folder is empty: is the drive mounted?"));
      }
      var found = identity.get();
      if (!found.store().equals(store)) {
        return Finding.fault(State.FOREIGN, "it belongs to store " + found.store());
      }
      return found.node().equals(node)
          ? inspectStore(Optional.of(found.id()))
          : Finding.fault(State.FOREIGN, "it belongs to node " + found.node());
    } catch (NoSuchFileException absent) {
      return Finding.fault(State.MISSING, "its folder does not exist");
    } catch (IOException | UncheckedIOException failed) {
      return Finding.fault(State.FAILING, Reason.of(failed));
    }
  }

  private Finding inspectStore(Optional<String> id) throws IOException {
    var missing = Disk.missingFolder(chunks());
    if (missing.isPresent()) {
      return content(chunks()).isEmpty()
          ? new Finding(State.EMPTY, "its folder chunks is empty or gone", id)
          : new Finding(State.FAILING, "it lacks the folder chunks/" + missing.get(), id);
    }
    return new Finding(State.SERVING, "", id);
  }

  private static Optional<String> content(Path folder) throws IOException {
    if (!Files.isDirectory(folder)) {
      return Optional.empty();
    }
    try (var files = Files.list(folder)) {
      return files
          .map(file -> String.valueOf(file.getFileName()))
          .map(name -> name.replaceFirst("\\.copy(\\.partial)?$", ""))
          .filter(name -> !NO_CONTENT.contains(name) && !name.equals(DriveIdentity.FILE))
          .findAny();
    }
  }

  /** The path without links, as far as it exists. */
  Path realPath() {
    for (var known = path; known != null; known = known.getParent()) {
      try {
        return known.toRealPath().resolve(known.relativize(path));
      } catch (IOException absent) {
        // Its parent may exist.
      }
    }
    return path;
  }

  /** Makes it a drive of the node. */
  void stamp(DriveIdentity identity) throws IOException {
    DurableFile.createFolders(identityFolder());
    identity.writeTo(identityFolder());
    DurableFile.createFolders(chunks());
  }

  /**
   * The path by which the store is used: a link to {@code chunks} that only this drive has. RocksDB
   * creates and deletes files by name, even while it closes, and so would otherwise do that on
   * whatever is mounted in this drive's place.
   */
  Path store(String id) throws IOException {
    if (isData) {
      return chunks();
    }
    var link = path.resolve(".chunks-" + id);
    if (!Files.isSymbolicLink(link)) {
      // A tool that copied the drive may have turned the link into an empty folder.
      Files.deleteIfExists(link);
      Files.createSymbolicLink(link, path.relativize(chunks()));
    }
    return link;
  }

  /** Locks a further drive until the result is closed; the data folder has its node's lock. */
  AutoCloseable lock() throws IOException {
    if (isData) {
      return () -> {};
    }
    return LockFile.tryLock(path.resolve(LOCK))
        .orElseThrow(() -> new IOException("it is still in use, by this or another process"));
  }

  /** Whether it has a mirror of the node's keys and index. */
  boolean hasMirror() {
    return !isData && Files.exists(path.resolve("mirror/identity"));
  }
}
