package coffer.node.folder.mirror;

import coffer.node.folder.FolderLocation;
import coffer.node.index.checkpoint.MirroredGroup;
import coffer.node.index.checkpoint.TableCopy;
import coffer.node.index.log.standalone.LogMirror;
import coffer.node.runtime.Folders;
import coffer.node.storage.drive.DriveTimeouts;
import coffer.stage.Reason;
import coffer.worker.Worker;
import coffer.worker.Workers;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One mirror of a running node, with the worker that builds it and then keeps its keys and tables
 * fresh. A new mirror takes log entries first, and then gets a checkpoint that reaches them.
 */
final class Mirror {
  private static final Logger LOG = LoggerFactory.getLogger(Mirror.class);

  /** Deleted rows leave the mirror of an idle node after this time. */
  private static final Duration REFRESH = Duration.ofHours(1);

  private static final Duration VERIFICATION = Duration.ofDays(1);
  private static final Duration RETRY = Duration.ofMinutes(1);

  private final Rosters rosters;
  private final Rosters.Seat seat;
  private final MirrorFolder folder;
  private final HomeWatch home;
  private final DriveTimeouts timeouts;
  private final Runnable onChange;
  private final List<Group> groups;
  private final Worker worker;
  private volatile boolean built;
  private volatile boolean discarded;
  private volatile @Nullable String failure;
  private volatile @Nullable KeyFiles written;
  private final List<CompletableFuture<MirrorCheck>> checks = new CopyOnWriteArrayList<>();

  /** The numbers of the last erasure that was asked of it, and of the last that it has finished. */
  private volatile long erasureWanted;

  private volatile long erasureDone;

  /** Whether the tables are those of an earlier run, and may be behind {@link Group#reached}. */
  private boolean inherited;

  private boolean located;
  private long refreshedAt = System.nanoTime();
  private long verifiedAt = System.nanoTime();
  private long notBefore = System.nanoTime();

  private static final class Group {
    final MirroredGroup source;
    final LogMirror log;

    /** The index of the log up to which the tables need no refresh. */
    long reached;

    Group(MirroredGroup source, LogMirror log) {
      this.source = source;
      this.log = log;
    }
  }

  /**
   * @param onChange called when it is built or has failed; must not block
   */
  Mirror(
      Rosters rosters,
      Rosters.Seat seat,
      HomeWatch home,
      DriveTimeouts timeouts,
      Workers workers,
      Runnable onChange) {
    this.rosters = rosters;
    this.seat = seat;
    this.home = home;
    this.timeouts = timeouts;
    this.onChange = onChange;
    folder = seat.folder();
    groups =
        home.groups().stream()
            .map(
                group ->
                    new Group(
                        group,
                        new LogMirror(group.log(), folder.log(), timeouts.answer(), this::lost)))
            .toList();
    boolean resumes = rosters.isCurrent(seat);
    worker = workers.add("mirror in " + folder.path(), () -> run(resumes));
  }

  void start() {
    worker.wake();
  }

  Rosters.Seat seat() {
    return seat;
  }

  /** Whether it has every entry so far, and gets each later one or reports that it did not. */
  boolean isReady() {
    return built && failure == null && !discarded;
  }

  Optional<String> failure() {
    return Optional.ofNullable(failure);
  }

  /** Has it read in full. The result also comes if it is stopped meanwhile. Never blocks. */
  CompletableFuture<MirrorCheck> verify() {
    var check = new CompletableFuture<MirrorCheck>();
    checks.add(check);
    worker.wake();
    if (worker.isStopped() || failure != null) {
      endChecks();
    }
    return check;
  }

  /** Whether it has finished the erasure with this number; if not, it begins. Never blocks. */
  boolean erase(long number) {
    if (erasureWanted != number) {
      erasureWanted = number;
      worker.wake();
    }
    return erasureDone == number;
  }

  private void endChecks() {
    var reason = failure;
    answer(
        List.copyOf(checks),
        reason == null
            ? new MirrorCheck.Unfinished(folder.path(), "it was stopped")
            : new MirrorCheck.Damaged(folder.path(), reason));
  }

  private void answer(List<CompletableFuture<MirrorCheck>> asked, MirrorCheck result) {
    asked.forEach(check -> check.complete(result));
    checks.removeIf(CompletableFuture::isDone);
  }

  /**
   * Whether it has the root key's files and the authority of the folder that the node runs from.
   */
  boolean hasCurrentSecrets() {
    var copied = written;
    return copied != null && copied.secrets().equals(home.keys().secrets());
  }

  private Duration run(boolean resumes) {
    try {
      if (built) {
        maintain();
        return timeouts.look();
      } else if (resumes) {
        resume();
      } else {
        build();
      }
      built = true;
      onChange.run();
      return Duration.ZERO;
    } catch (IOException | RuntimeException failed) {
      if (failed instanceof TableCopy.SourceException) {
        home.doubt();
      }
      if (!worker.isStopped()) {
        failure = Reason.of(failed);
        onChange.run();
        endChecks();
      }
      return Worker.DONE;
    }
  }

  private void resume() throws IOException {
    folder.requireDrive();
    for (var group : groups) {
      group.log.resume();
      // A node that restarts often would otherwise never purge the log of its mirrors.
      group.reached = group.log.isLong() ? 0 : group.source.rows().durable().index();
    }
    inherited = true;
    refreshedAt -= folder.sinceRefresh(REFRESH).toNanos();
    verifiedAt -= folder.sinceVerification(VERIFICATION).toNanos();
  }

  private void build() throws IOException {
    var keys = home.keys();
    folder.reset(keys);
    written = keys;
    for (var group : groups) {
      proceed();
      group.log.begin();
    }
    for (var group : groups) {
      refresh(group, true);
    }
    proceed();
    folder.complete();
    folder.noteVerification();
  }

  /**
   * Lets a start from a copy of this mirror see that it is one. The mirror of a copied store stays
   * a copy until the node has paused the store.
   */
  private void recordLocation() {
    try {
      if (!located && !new FolderLocation(home.seat().folder().path()).isCopy()) {
        proceed();
        new FolderLocation(folder.path()).record();
        located = true;
      }
    } catch (IOException full) {
      // The next round tries again.
    }
  }

  private void maintain() throws IOException {
    recordLocation();
    long now = System.nanoTime();
    var asked = List.copyOf(checks);
    if (now - notBefore < 0 && asked.isEmpty()) {
      return;
    }
    var keys = home.keys();
    boolean verifies = !asked.isEmpty() || now - verifiedAt >= VERIFICATION.toNanos();
    if (verifies) {
      readAll();
    }
    boolean keysDue = verifies || !keys.equals(written);
    // The key files must not say that all rows are authenticated before those here are.
    boolean all = verifies || (keysDue && !keys.hasCheckOf(folder.path()));
    boolean old = now - refreshedAt >= REFRESH.toNanos();
    try {
      eraseIfWanted();
      for (var group : groups) {
        var rows = group.source.rows();
        if (all
            || (old && inherited)
            || (old ? rows.applied() : rows.durable()).index() > group.reached) {
          refresh(group, false);
        }
      }
    } catch (TableCopy.SourceException failed) {
      // The mirror is as good as before, and may now be the only good copy.
      if (!worker.isStopped()) {
        Worker.recordFailure(failed);
        LOG.warn("cannot refresh the mirror {}: {}", folder.path(), Reason.of(failed));
        home.doubt();
      }
      notBefore = now + RETRY.toNanos();
      verifiedAt = verifies ? now : verifiedAt;
      answer(asked, new MirrorCheck.Unfinished(folder.path(), Reason.of(failed)));
      return;
    }
    if (keysDue) {
      proceed();
      keys.writeTo(folder.path());
      written = keys;
    }
    refreshedAt = old ? now : refreshedAt;
    inherited &= !old;
    if (verifies) {
      verifiedAt = now;
      folder.noteVerification();
      answer(asked, new MirrorCheck.Sound(folder.path()));
    }
  }

  /** The refresh that follows writes the other files of the index anew, and any missing table. */
  private void readAll() throws IOException {
    if (written != null) {
      written.requireIn(folder.path());
    }
    for (var group : groups) {
      group.log.verify();
      new TableCopy(true, this::proceed).verify(folder.rows(group.source.name()));
    }
  }

  private void eraseIfWanted() throws IOException {
    long number = erasureWanted;
    if (number == erasureDone) {
      return;
    }
    for (var group : groups) {
      proceed();
      group.log.closeSegment();
      refresh(group, false);
      group.log.erase(group.reached);
    }
    // A backup may have left its checkpoint here while the node ran from this folder.
    Folders.delete(folder.path().resolve("backup"));
    erasureDone = number;
  }

  private void refresh(Group group, boolean verifies) throws IOException {
    var rows = folder.rows(group.source.name());
    group.reached = group.source.copyTo(rows, new TableCopy(verifies, this::proceed));
    group.log.purge(group.reached);
  }

  private void proceed() throws IOException {
    folder.requireDrive();
    if (worker.isStopped()) {
      throw new IOException("the mirror was stopped");
    }
  }

  /** On the thread of an entry that waits for its acknowledgement. */
  private void lost(String reason) throws IOException {
    if (failure == null) {
      failure = reason;
    }
    if (!discarded) {
      rosters.leaveOut(seat);
    }
    discard();
    onChange.run();
  }

  /** Lets the node go on without it. The roster must not count it as current. */
  void discard() {
    discarded = true;
    stop();
    groups.forEach(group -> group.log.detach());
  }

  /** Ends its work, and leaves it current. Never blocks. */
  void stop() {
    worker.stop();
    endChecks();
    groups.forEach(group -> group.log.stop());
  }

  /** Whether it was stopped, and touches no file any more. */
  boolean isStopped() {
    return worker.awaitEnd(Duration.ZERO)
        && groups.stream().allMatch(group -> group.log.isStopped());
  }
}
