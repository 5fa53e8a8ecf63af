package coffer.node.start;

import coffer.node.config.DataFolder;
import coffer.node.config.NodeConfiguration;
import coffer.node.config.StartException;
import coffer.node.folder.FolderSpace;
import coffer.node.folder.MemberDisk;
import coffer.node.folder.Overlay;
import coffer.node.folder.mirror.Home;
import coffer.node.runtime.DiskErrors;
import coffer.node.storage.disk.Disk;
import coffer.stage.Reason;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The attempts of one start. A failed one is stopped, and is followed by another where that can
 * help: a member waits for its disk, and a standalone node starts for reading or from a mirror.
 *
 * @param servedStore the id of the store that this process has served, which must still be there
 */
record StartAttempts(Platform platform, Supervision supervision, Optional<String> servedStore) {
  private static final Logger LOG = LoggerFactory.getLogger(StartAttempts.class);

  /**
   * Blocks until an attempt succeeds, or none is left.
   *
   * @param phases the rest of the start, once the folder is locked
   */
  <T> T start(NodeConfiguration settings, Function<LockedFolder, T> phases) {
    // It is needed only later, so it loads in the background.
    CompletableFuture.runAsync(Disk::loadLibrary, StartupFutures.ASIDE);
    var damaged = new HashSet<Path>();
    boolean ranOutOfRoom = false;
    while (true) {
      var home = Home.chooseEvenIfReadOnly(settings, damaged);
      var path = home.settings().data();
      var run = new NodeRun(platform, supervision, home.settings().endpoint().drain());
      run.stops().addHolderOfDrives("locks of the drives", home);
      var memberDisk = Optional.<MemberDisk>empty();
      var locked = Optional.<LockedFolder>empty();
      try {
        servedStore.ifPresent(id -> requireStore(path, id));
        memberDisk = diskOfMember(home);
        memberDisk.ifPresent(MemberDisk::prepare);
        locked = Optional.of(LockedFolder.lock(run, home, ranOutOfRoom));
        return phases.apply(locked.get());
      } catch (RuntimeException failed) {
        stopFailed(run, locked);
        if (memberDisk.filter(disk -> disk.awaitAfter(failed, this::givesUp)).isPresent()) {
          continue;
        }
        if (!ranOutOfRoom && lacksRoom(home, failed)) {
          LOG.warn("cannot start for writing: {}", Reason.of(failed));
          ranOutOfRoom = true;
        } else if (home.isToBlame(failed) && damaged.add(path)) {
          LOG.error("cannot start from {}, trying a mirror: {}", path, Reason.of(failed));
        } else {
          throw failed;
        }
      }
    }
  }

  private static void requireStore(Path folder, String id) {
    if (!DataFolder.exists(folder) || !DataFolder.clusterIdOf(folder).equals(id)) {
      throw new StartException(
          "%s no longer has store %s, which this process has served. Mount its disks again"
              .formatted(folder, id));
    }
  }

  /** Empty for a node that can start for reading instead, and for one that has no folder yet. */
  private static Optional<MemberDisk> diskOfMember(Home home) {
    var folder = home.settings().data();
    return !Overlay.isPossibleFor(home.settings()) && DataFolder.exists(folder)
        ? Optional.of(new MemberDisk(folder))
        : Optional.empty();
  }

  private void stopFailed(NodeRun run, Optional<LockedFolder> locked) {
    run.drain().hurry();
    locked.ifPresentOrElse(LockedFolder::stopNode, run.stops()::stopAll);
    locked
        .filter(LockedFolder::isMember)
        .ifPresent(
            folder ->
                FencedFolder.eraseSecrets(folder.home().settings(), platform.ports().peers()));
  }

  private boolean givesUp() {
    return !supervision.waitsForDisk() || supervision.stopRequested().getAsBoolean();
  }

  /** Whether the start has failed on a full disk, where a start for reading can succeed. */
  private static boolean lacksRoom(Home home, RuntimeException failure) {
    return DiskErrors.isFull(failure)
        && Overlay.isPossibleFor(home.settings())
        && !FolderSpace.allowsWrites(home.settings().data());
  }
}
