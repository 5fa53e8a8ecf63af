package coffer.node.storage.repair;

import coffer.node.peer.partition.BlobList;
import coffer.node.peer.partition.ListedBlob;
import coffer.node.peer.placement.PieceId;
import coffer.node.peer.placement.Scope;
import coffer.node.runtime.pace.Throttle;
import coffer.node.storage.RetrySchedule;
import coffer.node.storage.disk.LocalBlobs;
import coffer.stage.Backoff;
import coffer.stage.Reason;
import coffer.worker.Worker;
import coffer.worker.Workers;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Gatherers;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What this node knows of damage to its own pieces. Each blob id in this class is the id of one
 * piece. The scrub and failed reads report to it; only a wrong checksum on this disk counts as
 * damage. Safe for use by several threads; no public method but {@link #close} blocks.
 */
public final class LocalCopies implements AutoCloseable {
  /** The name of the list in the data folder. */
  public static final String FILE = "damaged-blobs";

  private static final Logger LOG = LoggerFactory.getLogger(LocalCopies.class);
  private static final int DOUBTS_MAX = 10_000;
  private static final int PAGE = 256;
  private static final long BYTES_PER_SECOND = 256L << 20;
  private static final Duration SAVE_PAUSE = Duration.ofMillis(500);
  private static final Duration FORGET_PAUSE = Duration.ofSeconds(30);

  /**
   * The schedule on which damaged pieces are read again, at growing intervals, because a read error
   * may be transient.
   */
  private final RetrySchedule rereads =
      new RetrySchedule(new Backoff(FORGET_PAUSE, Duration.ofDays(1)));

  private final LocalBlobs local;
  private final DamagedCopies damaged;
  private final Throttle limit = Throttle.of(BYTES_PER_SECOND, Duration.ZERO);
  private final Set<String> doubts = ConcurrentHashMap.newKeySet();
  private final Queue<Runnable> reads = new ConcurrentLinkedQueue<>();
  private final Workers workers;
  private final Worker reader;
  private final Worker saver;
  private final AtomicLong found = new AtomicLong();
  private final List<Listener> listeners = new CopyOnWriteArrayList<>();
  private final AtomicBoolean started = new AtomicBoolean();
  private volatile Optional<BlobList> list = Optional.empty();

  /** The receiver of findings. Must not block. */
  public interface Listener {
    /** The copy is damaged; called when that is found, and by each scrub. */
    default void damaged(String blobId) {}

    /**
     * A damaged copy no longer counts as such.
     *
     * @param gone whether that is because it has disappeared
     */
    default void mended(String blobId, boolean gone) {}

    /** A reader has looked for the blob in vain, and it is not here. */
    default void absent(Scope scope, String blobId) {}
  }

  /**
   * @param folder the data folder; empty to remember nothing over a restart
   */
  public LocalCopies(LocalBlobs local, Optional<Path> folder, Workers workers) {
    this.local = local;
    damaged = new DamagedCopies(folder.map(data -> data.resolve(FILE)));
    this.workers = workers.group();
    reader = this.workers.add("reading doubted blobs", this::readNext);
    saver =
        this.workers.add(
            "saving the list of damaged blobs", () -> damaged.save() ? Worker.IDLE : SAVE_PAUSE);
  }

  /** Adds a listener. */
  public void reportTo(Listener listener) {
    listeners.add(listener);
  }

  /**
   * Sets the list by which the pieces of deleted objects are recognized. Damage to these is not
   * recorded, because nothing repairs them and the alarm would stay.
   */
  void disregardGarbageOf(BlobList blobs) {
    list = Optional.of(blobs);
  }

  /** Starts, once, with the damage known from before, which counts until it proves to be gone. */
  public void start() {
    if (started.getAndSet(true)) {
      return;
    }
    local.onDamage(this::recheck);
    local.onServiceChange(() -> damaged.blobIds().forEach(this::recheck));
    damaged.blobIds().forEach(this::recheck);
    workers.every(FORGET_PAUSE, "forgetting deleted damaged blobs", this::forgetDeleted);
  }

  /** The blobs with a damaged copy here; a view that follows later changes. */
  public Set<String> damaged() {
    return damaged.blobIds();
  }

  DamagedCopies damageList() {
    return damaged;
  }

  /** A damaged chunk of the blob's copy, if one is known. */
  public OptionalInt damagedChunk(String blobId) {
    return damaged.chunk(blobId);
  }

  /** Number of different copies found damaged since the start. */
  public long found() {
    return found.get();
  }

  /** Schedules a check of this node's piece, because a reader has failed to read it. */
  public void doubt(Scope scope, String blobId) {
    inspect(blobId, () -> listeners.forEach(listener -> listener.absent(scope, blobId)));
  }

  /** Whether copies wait to be read. */
  public boolean hasDoubts() {
    return !doubts.isEmpty();
  }

  /** As {@link #doubt}, for a copy that need not be here. */
  public void recheck(String blobId) {
    inspect(blobId, () -> {});
  }

  private void inspect(String blobId, Runnable ifAbsent) {
    if (!reader.isStopped() && doubts.size() < DOUBTS_MAX && doubts.add(blobId)) {
      reads.add(() -> read(blobId, ifAbsent));
      reader.wake();
    }
  }

  private Duration readNext() {
    Optional.ofNullable(reads.poll()).ifPresent(Runnable::run);
    return reads.isEmpty() ? Worker.IDLE : Duration.ZERO;
  }

  private void read(String blobId, Runnable ifAbsent) {
    try {
      if (!local.isOpen(blobId) && !isStillDamaged(blobId)) {
        var verdict = CopyVerdict.of(local, blobId, limit);
        record(blobId, verdict);
        if (verdict instanceof CopyVerdict.Absent) {
          ifAbsent.run();
        }
      }
    } catch (InterruptedException closing) {
      Thread.currentThread().interrupt();
    } catch (RuntimeException failed) {
      LOG.debug("cannot read blob {} now: {}", blobId, Reason.of(failed));
    } finally {
      doubts.remove(blobId);
    }
  }

  /**
   * Whether the chunk that is known to be damaged still is, in which case the piece is not reported
   * again. A repair that fails on the piece asks for this check, so a new report would start the
   * next repair without a pause.
   */
  private boolean isStillDamaged(String blobId) throws InterruptedException {
    var known = damaged.chunk(blobId);
    return known.isPresent()
        && CopyVerdict.of(local, blobId, known.getAsInt(), known.getAsInt() + 1, limit)
            instanceof CopyVerdict.Damaged
        && !isGarbage(blobId);
  }

  /** Takes note of what reading a whole copy has shown. Blocks. */
  void record(String blobId, CopyVerdict verdict) {
    switch (verdict) {
      case CopyVerdict.Damaged _ when isGarbage(blobId) -> {
        LOG.warn("the local replica of blob {} is damaged, but no longer needed", blobId);
        forget(blobId);
      }
      case CopyVerdict.Damaged(var chunk) -> {
        if (damaged.add(blobId, chunk)) {
          found.incrementAndGet();
          rereads.reset();
          LOG.warn("the local replica of blob {} is damaged", blobId);
        }
        saver.wakeIn(SAVE_PAUSE);
        listeners.forEach(listener -> listener.damaged(blobId));
      }
      case CopyVerdict.Sound sound -> forget(blobId);
      case CopyVerdict.Absent absent -> forget(blobId, true);
    }
  }

  /** Whether the list names the piece's blob as garbage. False also if the list cannot answer. */
  private boolean isGarbage(String pieceId) {
    try {
      return list.flatMap(blobs -> blobs.find(PieceId.blobOf(pieceId)))
          .filter(ListedBlob::garbage)
          .isPresent();
    } catch (RuntimeException unanswered) {
      return false;
    }
  }

  /** Forgets the damage of a copy that was replaced, or that nothing needs any more. */
  void forget(String blobId) {
    forget(blobId, false);
  }

  private void forget(String blobId, boolean gone) {
    if (damaged.remove(blobId)) {
      saver.wakeIn(SAVE_PAUSE);
      listeners.forEach(listener -> listener.mended(blobId, gone));
    }
  }

  private void forgetDeleted() {
    if (rereads.isDue()) {
      rereads.postpone();
      damaged.blobIds().forEach(this::recheck);
    }
    damaged.blobIds().stream().gather(Gatherers.windowFixed(PAGE)).forEach(this::recheckAbsent);
  }

  private void recheckAbsent(List<String> blobIds) {
    var held = local.held(blobIds).toCompletableFuture().join();
    for (int at = 0; at < held.length; at++) {
      if (held[at] == 0) {
        recheck(blobIds.get(at));
      }
    }
  }

  /** Saves what is known. */
  @Override
  public void close() {
    damaged.save();
    workers.interrupt();
  }
}
