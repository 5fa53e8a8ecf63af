package coffer.node.index.checkpoint;

import coffer.node.index.database.FolderSwap;
import coffer.node.index.database.IndexRows;
import coffer.node.index.log.LogPosition;
import java.nio.file.Path;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * This node's replica of a group, as sender and receiver of checkpoints see it.
 *
 * @param committed the last entry of its log that is known to be committed
 * @param nearEntries a replica that lacks no more than so many finds them in any leader's log
 * @param freeBytes of the disk of its rows
 */
record Replica(
    String group,
    IndexRows rows,
    RowKeyring keys,
    Supplier<LogPosition> committed,
    long nearEntries,
    LongSupplier freeBytes) {

  /** A folder for checkpoints, on the file system of the rows. */
  Path folder(String name) {
    return FolderSwap.transfers(rows.directory()).resolve(name);
  }
}
