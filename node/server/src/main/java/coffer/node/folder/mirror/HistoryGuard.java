package coffer.node.folder.mirror;

import coffer.node.folder.part.Part;
import coffer.node.index.log.standalone.LogExtent;
import coffer.node.storage.drive.DriveGuard;
import coffer.node.storage.drive.DriveStatus;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;

/**
 * The guard against drives of another copy of the store, and of another history. The first drive
 * with another history freezes the node until it stops. Safe for use by several threads.
 */
final class HistoryGuard implements DriveGuard {
  private final Fork fork;
  private final Rosters rosters;
  private volatile Optional<Path> rival = Optional.empty();
  private volatile boolean readOnly;
  private volatile Runnable onFreeze = () -> {};

  HistoryGuard(Fork fork, Rosters rosters) {
    this.fork = fork;
    this.rosters = rosters;
  }

  @Override
  public Optional<String> objection(Path folder) throws IOException {
    if (!Fork.in(folder).equals(fork)) {
      return Optional.of("it belongs to another copy of the store");
    }
    if (!rosters.exist() || !isRival(folder)) {
      return Optional.empty();
    }
    if (rival.isEmpty()) {
      rival = Optional.of(folder);
      onFreeze.run();
    }
    return Optional.of(DriveStatus.OTHER_HISTORY);
  }

  private boolean isRival(Path drive) throws IOException {
    var found = RosterFile.intactIn(drive);
    var known = rosters.newest().orElseThrow();
    if (found.isEmpty()
        || !found.get().roster().owner().equals(known.owner())
        || found.get().roster().lineage().starts().equals(known.lineage().starts())) {
      return false;
    }
    var file = found.get();
    return known.isRivalledBy(
        file.roster(), file.reached(LogExtent.marks(Part.LOG.in(file.folderOn(drive)))));
  }

  @Override
  public void adopt(Path folder) throws IOException {
    fork.writeTo(folder);
  }

  @Override
  public boolean isFrozen() {
    return readOnly || rival.isPresent();
  }

  void freeze() {
    readOnly = true;
  }

  /** The first drive that was found with another history. */
  Optional<Path> rival() {
    return rival;
  }

  /** Sets what stops the writes to the index. It must not block, and may run more than once. */
  void onFreeze(Runnable stop) {
    onFreeze = stop;
    if (isFrozen()) {
      stop.run();
    }
  }
}
