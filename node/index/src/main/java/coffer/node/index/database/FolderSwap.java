package coffer.node.index.database;

import coffer.durable.DurableFile;
import coffer.node.runtime.BadInodes;
import coffer.node.runtime.Folders;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;

/**
 * The replacement of the files of a closed database by those of another, atomically under a crash.
 * One rename decides it, and the rest is repeated until it is done. The folder itself stays and
 * always has a file {@code CURRENT}, since a node takes an index without one for lost. Only a
 * folder with a bad inode is replaced as a whole.
 */
public final class FolderSwap {
  private static final String CURRENT = "CURRENT";

  private FolderSwap() {}

  /** The subfolder of a database for checkpoints on their way. A stopped node may lose it. */
  public static Path transfers(Path directory) {
    return directory.resolve("transfer");
  }

  /** The subfolder in which a recovery works. Opening the database deletes it. */
  public static Path salvage(Path directory) {
    return transfers(directory).resolve("salvage");
  }

  private static Path decided(Path directory) {
    return directory.resolve("replacement");
  }

  /** Decides that the closed database in {@code staged} replaces the one in {@code directory}. */
  public static void decide(Path directory, Path staged) throws IOException {
    DurableFile.forceFolder(staged);
    Files.move(staged, decided(directory), StandardCopyOption.ATOMIC_MOVE);
  }

  /** Carries out a replacement that was decided, if any; call before opening the database. */
  public static void finish(Path directory) throws IOException {
    replaceFolderWithBadInodes(directory);
    var decided = decided(directory);
    if (Files.exists(decided.resolve(CURRENT))) {
      DurableFile.forceFolder(directory);
      for (var old : Folders.list(directory)) {
        if (Files.isRegularFile(old) && !old.endsWith(CURRENT)) {
          Files.delete(old);
        }
      }
      for (var file : Folders.list(decided)) {
        if (!file.endsWith(CURRENT)) {
          Folders.link(directory.resolve(file.getFileName()), file);
        }
      }
      DurableFile.forceFolder(directory);
      // Ends the replacement, in the same step that makes the new files the database.
      Files.move(
          decided.resolve(CURRENT), directory.resolve(CURRENT), StandardCopyOption.ATOMIC_MOVE);
      DurableFile.forceFolder(directory);
      DurableFile.forceFolder(decided);
    }
    Folders.delete(decided);
  }

  /**
   * The new database may need the name of a file that cannot be deleted, so it gets a new folder.
   */
  private static void replaceFolderWithBadInodes(Path directory) throws IOException {
    var parent = directory.toAbsolutePath().resolveSibling("");
    var successor = parent.resolve(directory.getFileName() + ".replacement");
    if (Files.exists(decided(directory).resolve(CURRENT)) && !BadInodes.in(directory).isEmpty()) {
      Files.move(decided(directory), successor, StandardCopyOption.ATOMIC_MOVE);
    }
    if (Files.exists(successor)) {
      DurableFile.forceFolder(parent);
      BadInodes.deleteOrSetAside(directory);
      Files.move(successor, directory, StandardCopyOption.ATOMIC_MOVE);
      DurableFile.forceFolder(parent);
    }
  }
}
