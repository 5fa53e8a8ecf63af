package coffer.node.index;

import coffer.durable.DurableFile;
import coffer.node.index.log.raft.RaftFolder;
import coffer.node.runtime.BadInodes;
import coffer.node.runtime.Folders;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * The files of a node's replica of a group on chosen nodes. They alone decide whether a start opens
 * the replica, since the region's rows may be outdated at that time. A running node leaves an empty
 * file beside the logs to have its next start open, found or delete it. All methods block.
 */
public final class ChosenReplica {
  private final Path raft;
  private final Path rows;
  private final String prefix;
  private final Path toOpen;
  private final Path toFound;
  private final Path toDelete;

  public ChosenReplica(Path data, String group) {
    raft = data.resolve("raft");
    rows = data.resolve("index").resolve(group);
    prefix = RaftFolder.prefix(group);
    toOpen = raft.resolve(prefix + ".open");
    toFound = raft.resolve(prefix + ".found");
    toDelete = raft.resolve(prefix + ".delete");
  }

  /** Whether a file in the folder of the logs belongs to it. Does not block. */
  public boolean owns(String logFile) {
    return logFile.startsWith(prefix);
  }

  /** The folder of its rows. */
  Path rows() {
    return rows;
  }

  /** Whether a start opens it. Any trace counts, so that the loss of the others is noticed. */
  public boolean exists() {
    return !Files.exists(toDelete)
        && (Files.exists(toOpen) || Files.exists(rows) || Files.exists(raft.resolve(prefix)));
  }

  /**
   * Has the next start open it.
   *
   * @param founding whether that start also founds the group
   */
  public void request(boolean founding) throws IOException {
    discardIfDismissed();
    // First, or a start in between would open an empty replica that waits for a leader.
    if (founding) {
      create(toFound);
    }
    create(toOpen);
  }

  boolean isToBeFounded() {
    return Files.exists(toFound);
  }

  /** Notes that its log is open, so that no later start founds the group again. */
  void opened() throws IOException {
    if (Files.exists(toFound)) {
      Files.delete(toFound);
      DurableFile.forceFolder(raft);
    }
  }

  /** Has the next start delete it. */
  public void dismiss() throws IOException {
    create(toDelete);
  }

  void discardIfDismissed() {
    try {
      if (Files.exists(toDelete)) {
        discard();
      }
    } catch (IOException failed) {
      throw new UncheckedIOException("cannot delete the replica in " + rows, failed);
    }
  }

  /** Deletes its log and rows, which must be closed. After a crash, the next start goes on. */
  public void discard() throws IOException {
    dismiss();
    for (var file : Folders.list(raft)) {
      if (file.getFileName().toString().startsWith(prefix) && !file.equals(toDelete)) {
        BadInodes.deleteOrSetAside(file);
      }
    }
    DurableFile.forceFolder(raft);
    var index = rows.resolveSibling("");
    if (Files.isDirectory(index)) {
      // A transfer of rows has its folders beside theirs.
      for (var file : Folders.list(index)) {
        if (file.getFileName().toString().startsWith(rows.getFileName().toString())) {
          BadInodes.deleteOrSetAside(file);
        }
      }
      DurableFile.forceFolder(index);
    }
    Files.delete(toDelete);
    DurableFile.forceFolder(raft);
  }

  private void create(Path marker) throws IOException {
    if (!Files.exists(marker)) {
      Files.createFile(marker);
      DurableFile.forceFolder(raft);
    }
  }
}
