package coffer.node.folder.mirror;

import coffer.node.index.checkpoint.MirroredGroup;
import coffer.node.index.log.DiskFull;
import coffer.node.storage.drive.DriveTimeouts;
import coffer.stage.Reason;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/**
 * The watch over the folder that a node runs from: its log, key files and tables, which the mirrors
 * copy. The blobs on the same drive have a watch of their own, since their failure only takes that
 * drive out of service, while a failure here restarts the node.
 */
final class HomeWatch {
  /** A verification reads the whole index. */
  private static final Duration VERIFICATION_PAUSE = Duration.ofMinutes(10);

  private final Rosters.Seat seat;
  private final List<MirroredGroup> groups;
  private final boolean checkChanges;
  private final DriveTimeouts timeouts;
  private final AtomicBoolean doubted = new AtomicBoolean();
  private volatile KeyFiles keys;
  private volatile @Nullable String damage;
  private @Nullable Thread verification;
  private long notBefore = System.nanoTime();
  private long damages;
  private boolean hung;

  /**
   * Reads the key files, which the node has just opened. Blocks.
   *
   * @param checkChanges see {@link KeyFiles#reread}
   */
  HomeWatch(
      Rosters.Seat seat, List<MirroredGroup> groups, boolean checkChanges, DriveTimeouts timeouts)
      throws IOException {
    this.seat = seat;
    this.groups = List.copyOf(groups);
    this.checkChanges = checkChanges;
    this.timeouts = timeouts;
    keys = seat.drive().ask(() -> KeyFiles.in(seat.folder().path())).within(timeouts.home());
    for (var group : groups) {
      seat.drive().ask(group::dropLeftovers).within(timeouts.home());
    }
  }

  Rosters.Seat seat() {
    return seat;
  }

  List<MirroredGroup> groups() {
    return groups;
  }

  /** As of the last {@link #failure}; the same object until a file changes. */
  KeyFiles keys() {
    return keys;
  }

  /** Runs a change of key files, which {@link #failure} would else take for damage. */
  void changeSecrets(List<String> names, Runnable change) throws IOException {
    seat.drive()
        .ask(
            () -> {
              try {
                change.run();
              } finally {
                keys = keys.withWritten(names, seat.folder().path());
              }
              return keys;
            })
        .within(timeouts.home());
  }

  /** Asks for a verification of the index. */
  void doubt() {
    doubted.set(true);
  }

  /** Looks at the folder, and returns why the node should leave it. A full disk is no reason. */
  Optional<String> failure() {
    for (var group : groups) {
      var log = group.log();
      if (!log.writable() && !log.stoppedByFullDisk()) {
        return Optional.of("its log can no longer be written");
      }
      if (log.stalled().compareTo(timeouts.home()) > 0) {
        return Optional.of("a write has hung for " + log.stalled().toSeconds() + " s");
      }
    }
    if (seat.drive().isBusy() && hung) {
      return Optional.of("it does not answer");
    }
    try {
      keys = seat.drive().ask(this::look).within(timeouts.home());
      hung = false;
    } catch (IOException failed) {
      hung = true;
      return Optional.of(Reason.of(failed));
    }
    verifyIfDue();
    return Optional.ofNullable(damage);
  }

  /** After a {@link #failure}: whether calls to the drive do not return. */
  boolean hangs() {
    return seat.drive().isBusy()
        || groups.stream()
            .anyMatch(group -> group.log().stalled().compareTo(timeouts.answer()) > 0);
  }

  private KeyFiles look() throws IOException {
    var folder = seat.folder();
    folder.requireDrive();
    seat.drive().requireSame();
    folder.requireFiles();
    return keys.reread(folder.path(), checkChanges);
  }

  /** A row may also be refused for what its mirrors share, so only checksums count. */
  private void verifyIfDue() {
    long found = groups.stream().mapToLong(MirroredGroup::damages).sum();
    if ((verification == null || !verification.isAlive())
        && System.nanoTime() - notBefore >= 0
        && (doubted.getAndSet(false) || found > damages)) {
      damages = found;
      notBefore = System.nanoTime() + VERIFICATION_PAUSE.toNanos();
      verification = Thread.ofPlatform().name("coffer-index-check").daemon().start(this::verify);
    }
  }

  private void verify() {
    try {
      for (var group : groups) {
        group.verify();
      }
    } catch (IOException failed) {
      if (!DiskFull.in(failed)) {
        damage = Reason.of(failed);
      }
    } catch (IllegalStateException closed) {
      // The node has stopped.
    }
  }
}
