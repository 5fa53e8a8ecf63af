package coffer.node.index.checkpoint;

import coffer.durable.DurableFile;
import coffer.node.index.database.FolderSwap;
import coffer.node.index.database.IndexRows;
import coffer.node.index.log.LogApplier;
import coffer.node.index.log.ReplicatedLog;
import coffer.node.index.log.standalone.StandaloneLog;
import coffer.node.runtime.Folders;
import coffer.node.runtime.rocksdb.RowFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.UUID;

/** One group of a standalone node's index, as the source of its mirrors on other drives. */
public final class MirroredGroup {
  private final StandaloneLog log;
  private final IndexRows rows;

  /** Both must be those of a standalone node. */
  public MirroredGroup(ReplicatedLog log, LogApplier rows) {
    this.log = (StandaloneLog) log;
    this.rows = (IndexRows) rows;
  }

  /** The name of its folder of rows. */
  public String name() {
    return String.valueOf(rows.directory().getFileName());
  }

  public StandaloneLog log() {
    return log;
  }

  public LogApplier rows() {
    return rows;
  }

  /** Number of times that damage was found in the rows. */
  public long damages() {
    return rows.health().damages();
  }

  /** Deletes the checkpoints that a killed process left; call before the first copy. */
  public boolean dropLeftovers() throws IOException {
    Folders.delete(FolderSwap.transfers(rows.directory()));
    return true;
  }

  /**
   * Brings a mirror's rows up to date. Blocks.
   *
   * @return an index of the log that they have reached
   */
  public long copyTo(Path target, TableCopy copy) throws IOException {
    long reached = rows.applied().index();
    var checkpoint = newFolder();
    try {
      try {
        checkpoint(checkpoint);
      } catch (IOException | RuntimeException failed) {
        throw new TableCopy.SourceException(failed);
      }
      copy.run(checkpoint, target);
      return reached;
    } finally {
      discard(checkpoint);
    }
  }

  /**
   * Reads the manifest, all tables and all blob files, and compares them with their checksums.
   * Blocks.
   *
   * @throws IOException when one is damaged, or the rows cannot be flushed
   */
  public void verify() throws IOException {
    var checkpoint = newFolder();
    try {
      rows.verifyManifest();
      checkpoint(checkpoint);
      for (var file : Folders.list(checkpoint)) {
        if (RowFiles.holdsRows(file) && !RowFiles.isIntact(file)) {
          throw new IOException(rows.directory().resolve(file.getFileName()) + " is damaged");
        }
      }
    } finally {
      discard(checkpoint);
    }
  }

  private Path newFolder() {
    return FolderSwap.transfers(rows.directory()).resolve("mirror-" + UUID.randomUUID());
  }

  private void checkpoint(Path folder) throws IOException {
    // Nothing is created on a mount point whose drive has gone.
    if (!Files.isDirectory(rows.directory())) {
      throw new NoSuchFileException(rows.directory().toString());
    }
    DurableFile.createFolders(folder.resolveSibling(""));
    rows.checkpoint(folder);
  }

  private static void discard(Path checkpoint) {
    try {
      Folders.delete(checkpoint);
    } catch (IOException left) {
      // Not the fault of the mirror; the next start deletes it.
    }
  }
}
