package coffer.node.upgrade;

import coffer.node.index.OpenChecksums;
import coffer.node.index.record.SealingProgress;
import coffer.node.object.ChecksumSealing;
import coffer.node.runtime.pace.Throttle;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;

/**
 * Seals (encrypts under the object's data key) the checksums that releases before 0.6.0 stored in
 * the clear for objects under KMS keys, and has the replaced rows erased. The leader of each group
 * does the work and stores its progress in a row of the group. A restore of unsealed checksums
 * resets that row.
 *
 * <p>A small group without unsealed checksums needs no progress row, since each replica can scan
 * it. So a new store writes nothing while it is idle.
 */
public final class ChecksumConversion {
  private static final Duration INTERVAL = Duration.ofSeconds(5);
  private static final Duration BUSY_INTERVAL = Duration.ofSeconds(1);

  /** From so many log entries on, a group is marked as done before it gets too large to search. */
  private static final long YOUNG_ENTRIES_MAX = 1000;

  private static final long UNSETTLED = -1;

  private final Host host;
  private final ChecksumSealing sealing;
  private final Throttle throttle;

  /** The last scan of each group without a progress row. Only the thread of the reviews uses it. */
  private final Map<String, Scan> scans = new HashMap<>();

  private final AtomicLong notices = new AtomicLong();

  /** The number of notices before the last check of the rows, if that found nothing to do. */
  private volatile long settledAfter = UNSETTLED;

  /** What the conversion needs of its node. Methods may block. */
  public interface Host {
    List<OpenChecksums> replicas();

    /** Whether all nodes read sealed checksums. */
    boolean levelReached();

    /** Whether this node leads the group, may write, and no whole store is being restored. */
    boolean mayConvert(String group);

    /** Returns once this node's rows have all that was committed, the key ring's too. */
    void catchUp();

    /** Asks all nodes to erase the replaced rows, and returns the number of the request. */
    long requestErasure();

    boolean isErased(long request);
  }

  /** A follower may have scanned stale rows, so it scans again when it becomes the leader. */
  private record Scan(boolean asLeader, boolean sealed) {}

  public ChecksumConversion(Host host, ChecksumSealing sealing, Throttle throttle) {
    this.host = host;
    this.sealing = sealing;
    this.throttle = throttle;
  }

  /**
   * Whether a replica of this node may still have unsealed checksums in its files. Never blocks.
   */
  public boolean isPending() {
    return settledAfter != notices.get();
  }

  /**
   * Takes notice of rows that may have unsealed checksums, before the next review. Never blocks.
   */
  public void notice() {
    notices.incrementAndGet();
  }

  /** Does what is due, and returns the pause before the next call. Blocks; for one thread. */
  public Duration review() throws InterruptedException {
    var replicas = host.replicas();
    if (!host.levelReached()) {
      // Without this, a new cluster would show a conversion at the moment its level rises.
      updatePending(replicas, rows -> rows.bucketAfter("").isEmpty());
      return BUSY_INTERVAL;
    }
    updatePending(replicas, this::isSettled);
    for (var rows : replicas) {
      if (host.mayConvert(rows.group())) {
        advance(rows);
      }
    }
    updatePending(replicas, this::isSettled);
    return isPending() ? BUSY_INTERVAL : INTERVAL;
  }

  private void updatePending(List<OpenChecksums> replicas, Predicate<OpenChecksums> settled) {
    long before = notices.get();
    settledAfter = replicas.stream().allMatch(settled) ? before : UNSETTLED;
  }

  /**
   * Whether a group has nothing left to seal or erase.
   *
   * @param scan is asked only for a group without a progress row
   */
  static boolean isSettled(OpenChecksums rows, Predicate<OpenChecksums> scan) {
    var progress = rows.progress();
    return progress.revision() > 0
        ? progress.stage() == SealingProgress.Stage.DONE
        : scan.test(rows);
  }

  private boolean isSettled(OpenChecksums rows) {
    return isSettled(rows, this::scansAsSealed);
  }

  private boolean scansAsSealed(OpenChecksums rows) {
    boolean leads = host.mayConvert(rows.group());
    var scan = scans.get(rows.group());
    if (scan == null || (leads && !scan.asLeader())) {
      scan = new Scan(leads, rows.isSmallAndSealed());
      scans.put(rows.group(), scan);
    }
    return scan.sealed();
  }

  private void advance(OpenChecksums rows) throws InterruptedException {
    var progress = rows.progress();
    if (isSettled(rows)) {
      if (progress.revision() == 0 && rows.age() > YOUNG_ENTRIES_MAX) {
        save(rows, progress.done());
      }
    } else if (progress.stage() == SealingProgress.Stage.SEALING) {
      // With an outdated key ring, a new KMS key would seem to be deleted.
      host.catchUp();
      new SealingPass(rows, rows.progress(), sealing, throttle, () -> host.mayConvert(rows.group()))
          .run()
          .ifPresent(
              end -> save(rows, end.changed() ? end.erasing(host.requestErasure()) : end.done()));
    } else if (host.isErased(progress.purge())) {
      save(rows, progress.done());
    }
  }

  /** If a restore has come in between, the next review begins again. */
  private void save(OpenChecksums rows, SealingProgress next) {
    var _ = sealing.index().noteSealing(rows.group(), next).toCompletableFuture().join();
  }
}
