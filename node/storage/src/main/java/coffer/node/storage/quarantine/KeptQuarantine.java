package coffer.node.storage.quarantine;

import coffer.logfile.PinnedFolder;
import coffer.node.peer.partition.BlobList;
import coffer.node.peer.placement.ClusterView;
import coffer.node.storage.disk.LocalBlobs;
import coffer.stage.Reason;
import coffer.worker.Worker;
import coffer.worker.Workers;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The {@link Quarantine} of a data folder: its list outlasts the process. Whatever happens to the
 * list only makes blobs stay longer.
 */
public final class KeptQuarantine implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(KeptQuarantine.class);

  /** What a crash adds to a quarantine at most. */
  private static final Duration KEEP_INTERVAL = Duration.ofMinutes(10);

  private final Path folder;
  private final PinnedFolder pinned;
  private final Quarantine quarantine;
  private final Worker keeping;

  /** After a restart in this process the folder is that of the next quarantine. */
  private volatile boolean closed;

  /**
   * Reads the list of a locked data folder.
   *
   * @param view empty for a node that should hold one copy of each blob
   * @param period how long a blob stays, in running time of the node
   * @param steady a clock that never jumps
   */
  public KeptQuarantine(
      Path folder,
      LocalBlobs local,
      BlobList index,
      Optional<ClusterView> view,
      Duration period,
      InstantSource steady,
      Workers workers) {
    this.folder = folder;
    pinned = new PinnedFolder(folder);
    quarantine = new Quarantine(local, index, view, period, steady, read(folder), this::keep);
    keeping = workers.every(KEEP_INTERVAL, "keeping the quarantine", quarantine::keepTime);
  }

  public Quarantine quarantine() {
    return quarantine;
  }

  private static QuarantineList read(Path folder) {
    try {
      return QuarantineFile.read(folder);
    } catch (IOException unreadable) {
      LOG.warn("the quarantine of unreferenced blobs starts over: {}", Reason.of(unreadable));
      discard(folder);
      return QuarantineList.EMPTY;
    }
  }

  /** A full disk must not stop the sweep that makes room. */
  private void keep(QuarantineList list) {
    try {
      if (!closed && !pinned.isReplaced()) {
        QuarantineFile.write(folder, list);
      }
    } catch (IOException failed) {
      LOG.warn(
          "cannot write the quarantine's list; it starts over after a restart: {}",
          Reason.of(failed));
      discard(folder);
    }
  }

  /** An outdated list may name a blob that had left the quarantine meanwhile. */
  private static void discard(Path folder) {
    try {
      QuarantineFile.delete(folder);
    } catch (IOException failed) {
      LOG.warn("cannot delete the quarantine's outdated list: {}", Reason.of(failed));
    }
  }

  @Override
  public void close() {
    // An interrupt would close the file during a write.
    keeping.stop();
    quarantine.keepTime();
    closed = true;
  }
}
