package coffer.node.folder.mirror;

import coffer.node.config.DataFolder;
import coffer.node.config.StartException;
import coffer.node.folder.mirror.MirrorDrive.Use;
import coffer.node.index.checkpoint.MirroredGroup;
import coffer.node.runtime.Waiter;
import coffer.node.storage.drive.DriveTimeouts;
import coffer.stage.Reason;
import coffer.worker.Worker;
import coffer.worker.Workers;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.IntSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The keeper of a running standalone node's mirrors, by which the node outlives the drive with its
 * keys and index. The package's description has its invariants.
 *
 * <p>It looks at all drives every second, replaces mirrors that fail, and restarts the node from a
 * current mirror when the folder that it runs from fails. It does nothing while the node has never
 * had a second drive.
 */
public final class Mirrors implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(Mirrors.class);

  /** A start waits this long for new mirrors; those of a large index follow in the background. */
  private static final Duration FIRST_MIRRORS = Duration.ofSeconds(10);

  private static final Duration KEYS_COPIED_MAX = Duration.ofMinutes(1);
  private static final Duration KEYS_COPIED_POLL = Duration.ofMillis(50);

  /**
   * The node around its mirrors. None of the functions may block.
   *
   * @param unbound whether rows of an earlier release still lack their codes
   * @param wanted the number of mirrors, beside the folder that the node runs from
   * @param restart closes the node without waiting for parts that hang, and starts it again
   */
  public record Source(
      List<MirroredGroup> groups,
      boolean unbound,
      Supplier<List<MirrorDrive>> drives,
      IntSupplier wanted,
      Consumer<Departure> restart) {}

  /** Why a node leaves the folder that it runs from. */
  public enum Departure {
    DRAINED,
    FAILED,
    HUNG
  }

  private final Home home;
  private final Rosters rosters;
  private final DriveTimeouts timeouts;
  private final Source source;
  private final Workers workers;
  private final Worker worker;
  private final CountDownLatch settled = new CountDownLatch(1);
  private final AtomicLong erasures = new AtomicLong();

  /** Held while the key files are compared with their known content, or changed on purpose. */
  private final Object keyFiles = new Object();

  private volatile Optional<MirrorSet> set = Optional.empty();
  private volatile boolean started;
  private volatile boolean woken;
  private volatile boolean left;
  private boolean failing;

  private Mirrors(Home home, Source source, Workers workers) {
    this.home = home;
    this.source = source;
    rosters = home.drives().rosters();
    timeouts = home.drives().timeouts();
    this.workers = workers;
    worker = workers.add("mirrors of the index", this::run).retrying(timeouts.look());
  }

  /**
   * Continues the current mirrors, and builds those that are missing. Call after {@link Home#begin}
   * and before clients are served. Blocks.
   */
  public static Mirrors start(Home home, Source source, Workers workers) {
    var mirrors = new Mirrors(home, source, workers);
    // A restore that fails empties the data folder, and must leave no mirror to start from.
    if (Files.exists(DataFolder.restoreMark(home.settings().data()))) {
      return mirrors;
    }
    try {
      if (mirrors.rosters.exist()) {
        mirrors.open().resume();
      }
      home.guard.onFreeze(mirrors::stopWrites);
      mirrors.started = true;
      mirrors.wake();
      if (mirrors.isNeeded()) {
        var _ = mirrors.settled.await(FIRST_MIRRORS.toMillis(), TimeUnit.MILLISECONDS);
      }
      return mirrors;
    } catch (IOException | InterruptedException failed) {
      mirrors.close();
      throw new StartException("cannot start the mirrors of the index: " + Reason.of(failed));
    }
  }

  private boolean isNeeded() {
    return rosters.exist() || source.drives.get().size() > 1;
  }

  private MirrorSet open() throws IOException {
    if (!rosters.exist()) {
      var data = home.dataFolder().normalize();
      var folder = DataFolder.openUnlocked(data);
      rosters.create(data, new Roster.Owner(folder.clusterId(), folder.nodeId()));
    }
    rosters.follow(
        () ->
            source.groups.stream()
                .mapToLong(group -> Math.max(0, group.rows().applied().index()))
                .sum());
    var watch = new HomeWatch(rosters.home(), source.groups, source.unbound, timeouts);
    var opened = new MirrorSet(rosters, home.guard, watch, timeouts, workers, this::wake);
    set = Optional.of(opened);
    return opened;
  }

  /** Call when the drives have changed. Never blocks. */
  public void wake() {
    woken = true;
    worker.wake();
  }

  private Duration run() {
    woken = false;
    if (!started || !isNeeded()) {
      return Worker.IDLE;
    }
    synchronized (keyFiles) {
      look();
    }
    if (left) {
      settled.countDown();
      return Worker.DONE;
    }
    return timeouts.look();
  }

  private void look() {
    try {
      var mirrors = set.isPresent() ? set.get() : open();
      var failed = rosters.broken().or(mirrors.home()::failure);
      // After that look, which takes the stopped log of a frozen node for a failure.
      if (home.guard.isFrozen()) {
        freeze(mirrors);
        return;
      }
      if (failed.isPresent()) {
        homeFailed(mirrors, failed.get());
        return;
      }
      failing = false;
      var drives = source.drives.get();
      boolean leaving = isLeaving(mirrors.home().seat(), drives);
      // The mirror that the node goes on from is no mirror any more.
      boolean reached = mirrors.adjust(drives, source.wanted.getAsInt() + (leaving ? 1 : 0));
      if (reached && leaving && !mirrors.current().isEmpty()) {
        LOG.warn("restarting the node, since the drive that it runs from is being drained");
        leave(mirrors, Departure.DRAINED);
      } else if (reached || !(mirrors.isBuilding() || woken)) {
        settled.countDown();
      }
    } catch (IOException failed) {
      Worker.recordFailure(failed);
      report("cannot mirror the index: " + Reason.of(failed));
    }
  }

  private void stopWrites() {
    source.groups.forEach(group -> group.log().fence());
    wake();
  }

  private void freeze(MirrorSet mirrors) throws IOException {
    var rival = home.guard.rival().orElseThrow();
    LOG.error(
        "THE DRIVE {} HAS WRITES THAT THE RUNNING NODE LACKS. Nothing is written or deleted from"
            + " now on; coffer history shows both histories, and keeps one",
        rival);
    left = true;
    mirrors.stop();
    rosters.dispute(rival);
  }

  private static boolean isLeaving(Rosters.Seat home, List<MirrorDrive> drives) {
    return !home.isDataFolder()
        && drives.stream()
            .anyMatch(
                drive ->
                    drive.path().equals(home.path())
                        && (drive.use() == Use.LEAVING || drive.use() == Use.DRAINED));
  }

  private void homeFailed(MirrorSet mirrors, String reason) {
    var text = mirrors.home().seat().folder().path() + " has failed: " + reason;
    var why = mirrors.home().hangs() ? Departure.HUNG : Departure.FAILED;
    if (rosters.isUnrecorded()) {
      LOG.error("{}; restarting the node", rosters.broken().orElse(reason));
      leave(mirrors, Departure.FAILED);
    } else if (!mirrors.current().isEmpty()) {
      LOG.error("{}; restarting the node from a mirror", text);
      leave(mirrors, why);
    } else if (rosters.broken().isPresent()) {
      LOG.error("{}; restarting the node", text);
      leave(mirrors, why);
    } else {
      report(text + ", and no mirror is current");
    }
  }

  private void report(String text) {
    if (!failing) {
      LOG.error("{}", text);
    }
    failing = true;
    settled.countDown();
  }

  private void leave(MirrorSet mirrors, Departure why) {
    if (worker.isStopped()) {
      return;
    }
    left = true;
    var heirs = mirrors.stop();
    try {
      if (!heirs.isEmpty() && !rosters.isUnrecorded()) {
        rosters.handOver(heirs, why != Departure.DRAINED);
      }
    } catch (IOException failed) {
      LOG.error("cannot hand the node over to a mirror: {}", Reason.of(failed));
    }
    source.restart.accept(why);
  }

  /** Never blocks. */
  public MirrorStatus status() {
    int wanted = source.wanted.getAsInt();
    var out =
        source.drives.get().stream()
            .filter(drive -> drive.use() == Use.OUT)
            .map(MirrorDrive::path)
            .toList();
    return set.map(mirrors -> mirrors.status(wanted, out))
        .orElseGet(() -> new MirrorStatus(false, true, wanted, List.of()));
  }

  /**
   * Runs a change of the certificate authority's files, and waits until the mirrors have it, so
   * that no start from a mirror brings back the old authority.
   */
  public void changeAuthority(Runnable change) {
    changeSecrets(List.of("tls/ca.pem", "tls/ca.key"), change);
  }

  /** Runs a change of these key files, and waits until the mirrors have it. */
  public void changeSecrets(List<String> names, Runnable change) {
    try {
      synchronized (keyFiles) {
        if (set.isEmpty()) {
          change.run();
          return;
        }
        set.get().home().changeSecrets(names, change);
      }
      long deadline = System.nanoTime() + KEYS_COPIED_MAX.toNanos();
      while (!set.orElseThrow().sound().stream().allMatch(Mirror::hasCurrentSecrets)) {
        if (System.nanoTime() - deadline > 0 || worker.isStopped()) {
          throw new IOException("a mirror has not copied " + String.join(" and ", names));
        }
        LockSupport.parkNanos(KEYS_COPIED_POLL.toNanos());
      }
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }

  /** Reads all current mirrors, side by side. A damaged one is dropped and rebuilt. Blocks. */
  public List<MirrorCheck> verify() {
    var asked =
        set.stream().flatMap(mirrors -> mirrors.sound().stream()).map(Mirror::verify).toList();
    return asked.stream().map(CompletableFuture::join).toList();
  }

  /** Returns once no drive in service has older tables or log entries than the node has now. */
  public void erase(Waiter waiter) throws IOException {
    long number = erasures.incrementAndGet();
    waiter.until(
        "the mirrors of the index",
        () ->
            set.map(mirrors -> mirrors.erase(number, source.drives.get()))
                .orElseGet(() -> !rosters.exist()));
  }

  /** Ends the mirrors, and with them the writes to the index. Blocks. */
  @Override
  public void close() {
    worker.stop();
    worker.awaitEnd(timeouts.spinUp());
    try {
      if (set.isPresent() && !left && home.guard.isFrozen()) {
        freeze(set.get());
      } else if (set.isPresent() && !left) {
        set.get().stop();
        set.get().recordFailures();
        rosters.renew();
      }
    } catch (IOException failed) {
      LOG.warn("cannot record the stop on the drives: {}", Reason.of(failed));
    }
  }
}
