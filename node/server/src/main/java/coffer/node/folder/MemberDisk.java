package coffer.node.folder;

import coffer.node.config.DataFolder;
import coffer.node.config.StartException;
import coffer.node.runtime.DiskErrors;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The disk of a cluster's node at its start. Such a node cannot run from an {@link Overlay}, since
 * its votes and its log must outlast it. So it waits until it can write. All methods block.
 */
public final class MemberDisk {
  private static final Logger LOG = LoggerFactory.getLogger(MemberDisk.class);

  private static final Duration POLL = Duration.ofSeconds(1);
  private static final int POLLS_PER_REMINDER = 60;

  private final Path folder;
  private final Ballast ballast;
  private boolean refused;

  public MemberDisk(Path folder) {
    this.folder = folder;
    this.ballast = new Ballast(folder);
  }

  /**
   * Makes room for the start if necessary.
   *
   * @throws StartException if the start is still not worth a try
   */
  public void prepare() {
    ballast.releaseIfNeeded();
    var obstacle = isUnusable() ? obstacle() : Optional.<String>empty();
    refused = obstacle.isPresent();
    if (obstacle.isPresent()) {
      throw new StartException("a node of a cluster cannot start, because " + obstacle.get());
    }
  }

  private boolean isUnusable() {
    return Overlay.isNeededFor(folder) || FolderSpace.isExhausted(folder);
  }

  /**
   * Waits for the disk if that is why a start has failed. The node must be closed, so that the disk
   * can be unmounted and repaired.
   *
   * @return whether the node should start again
   */
  public boolean awaitAfter(RuntimeException failure, BooleanSupplier giveUp) {
    if (!refused && !isUnusable() && !(DiskErrors.isFull(failure) && obstacle().isPresent())) {
      return false;
    }
    var told = "";
    for (long poll = 0; !giveUp.getAsBoolean() && !Thread.currentThread().isInterrupted(); poll++) {
      ballast.releaseIfNeeded();
      var obstacle = obstacle();
      if (obstacle.isEmpty()) {
        LOG.warn("{} takes writes again; starting the node", folder);
        return true;
      }
      if (!obstacle.get().equals(told) || poll % POLLS_PER_REMINDER == 0) {
        told = obstacle.get();
        LOG.error("WAITING TO START, because {}. The node then goes on by itself", told);
      }
      LockSupport.parkNanos(POLL.toNanos());
    }
    return false;
  }

  /** What keeps the node from starting, and what the operator can do about it. */
  private Optional<String> obstacle() {
    if (Overlay.isNeededFor(folder)) {
      return Optional.of(
          folder + " is on a read-only file system. Repair that, and mount it for writing");
    }
    var shortage = FolderSpace.shortage(folder);
    // Asked last, since an empty mount point has room, and a start there would create a new store.
    return DataFolder.exists(folder)
        ? shortage
        : Optional.of(folder + " has no store now. Mount its disk again");
  }
}
