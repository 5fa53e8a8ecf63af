package coffer.node.index;

import coffer.node.index.database.IndexRows;
import coffer.node.index.database.RowDamage;
import coffer.node.index.log.DiskFull;
import coffer.node.index.log.ReplicatedLog;
import coffer.node.runtime.DiskErrors;
import coffer.node.runtime.Folders;
import coffer.stage.Reason;
import coffer.worker.Workers;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The response to a disk that fails a write or a flush. The group's log stops, so that the node is
 * neither ready nor healthy. Only a restart can find out what is on the disk, and the node restarts
 * itself once trial writes succeed again. {@link DiskFullHandler} deals with a full disk.
 */
final class DiskFaultHandler {
  private static final Logger LOG = LoggerFactory.getLogger(DiskFaultHandler.class);

  /** Leaves a node with mirrors the time to turn to one, and slows down a loop of restarts. */
  static final int TRIALS = 5;

  private final Map<String, ? extends ReplicatedLog> logs;
  private final Map<String, IndexRows> rows;
  private final List<Path> folders;
  private final Runnable restart;
  private final AtomicBoolean rowsClosed = new AtomicBoolean();
  private int passedTrials;

  DiskFaultHandler(
      Map<String, ? extends ReplicatedLog> logs,
      Map<String, IndexRows> rows,
      List<Path> folders,
      Runnable restart) {
    this.logs = logs;
    this.rows = rows;
    this.folders = folders;
    this.restart = restart;
    rows.values().forEach(group -> group.health().onLeftClosed(() -> rowsClosed.set(true)));
  }

  /** Starts the one worker that runs this handler and that of a full disk. */
  static void start(
      Map<String, ReplicatedLog> logs,
      Map<String, IndexRows> rows,
      String self,
      IndexNode.Room room,
      Predicate<String> canElect,
      Workers workers) {
    var index = rows.values().iterator().next().directory().resolveSibling("");
    var faults =
        new DiskFaultHandler(
            logs, rows, List.of(index, index.resolveSibling("raft")), room.restart());
    var space = new DiskFullHandler(logs, self, room, canElect, System::nanoTime);
    workers.every(
        DiskFullHandler.PAUSE,
        "watch of the index's free space",
        () -> {
          space.check();
          faults.check();
        });
  }

  /** Runs one check. Blocks. */
  void check() {
    if (rowsClosed.getAndSet(false)) {
      restart.run();
      return;
    }
    rows.forEach(this::stopIfUnwritable);
    if (passedTrials == TRIALS
        || logs.values().stream().noneMatch(ReplicatedLog::stoppedByDisk)
        || logs.values().stream().anyMatch(ReplicatedLog::stoppedByFullDisk)) {
      return;
    }
    passedTrials = folders.stream().allMatch(DiskFaultHandler::takesWrites) ? passedTrials + 1 : 0;
    if (passedTrials == TRIALS) {
      LOG.warn(
          "the disk takes writes again; restarting the node, whose log stopped when one failed");
      restart.run();
    }
  }

  private void stopIfUnwritable(String group, IndexRows groupRows) {
    var log = Objects.requireNonNull(logs.get(group));
    if (log.writable()) {
      // RocksDB resumes by itself after a compaction that ran out of space.
      groupRows
          .writeFailure()
          .filter(failure -> RowDamage.in(failure) || DiskErrors.isFailedWrite(failure))
          .filter(failure -> !DiskFull.in(failure))
          .ifPresent(
              failure -> {
                LOG.error("cannot write the index of {}: {}", group, Reason.of(failure));
                log.failed(failure);
              });
    }
  }

  private static boolean takesWrites(Path folder) {
    try {
      Folders.probe(folder);
      return true;
    } catch (IOException failed) {
      return false;
    }
  }
}
