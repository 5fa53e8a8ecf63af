package coffer.node.quarantine;

import coffer.node.blob.disk.LocalBlobs;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The only way by which a node deletes a blob because no row names it. That alone proves nothing:
 * the index may be what is wrong. So the blob stays where it is, readable as soon as a row names it
 * again, and is deleted only if it was unreferenced at every look for the whole period, and still
 * is right before. More such blobs than interrupted writes explain pause all of this, until rows
 * name them again or an operator resumes it.
 *
 * <p>One thread sweeps; any may ask for the {@link #state}.
 */
public final class Quarantine {
  /** The period if none is configured. */
  public static final Duration USUAL_PERIOD = Duration.ofDays(1);

  /** The longest period while the disk is nearly full. */
  public static final Duration SCARCE_PERIOD = Duration.ofHours(1);

  private static final Logger LOG = LoggerFactory.getLogger(Quarantine.class);
  private static final int BATCH = 500;

  private final LocalBlobs local;
  private final References references;
  private final Duration period;
  private final InstantSource steady;
  private final Consumer<QuarantineList> keep;
  private volatile QuarantineList list;
  private Instant listAt;
  private Optional<QuarantineList.Entry> oldest;

  /**
   * What operators see of a quarantine.
   *
   * @param blobs number of blobs in it
   * @param paused whether they are implausibly many, so that none is deleted
   */
  public record State(long blobs, boolean paused) {}

  /**
   * A quarantine of the usual period that begins anew with the process; {@link KeptQuarantine}
   * opens one that lasts.
   *
   * @param steady a clock that never jumps
   */
  public Quarantine(LocalBlobs local, References references, InstantSource steady) {
    this(local, references, USUAL_PERIOD, steady, QuarantineList.EMPTY, changed -> {});
  }

  Quarantine(
      LocalBlobs local,
      References references,
      Duration period,
      InstantSource steady,
      QuarantineList list,
      Consumer<QuarantineList> keep) {
    this.local = local;
    this.references = references;
    this.period = period;
    this.steady = steady;
    this.keep = keep;
    this.list = list;
    listAt = steady.instant();
    oldest = oldestOf(list);
  }

  /** Never blocks. */
  public State state() {
    var current = list;
    return new State(current.count(), current.paused());
  }

  /** The rows by which this quarantine judges. */
  public References references() {
    return references;
  }

  /** Whether a {@link #sweep} would find blobs whose quarantine is over. */
  public synchronized boolean isDue() {
    var current = current();
    return !current.paused()
        && oldest.filter(entry -> current.served(entry).compareTo(periodNow()) >= 0).isPresent();
  }

  /**
   * Takes in the result of a comparison of the disk with the index, and deletes the blobs whose
   * quarantine is over. Blocks.
   *
   * @param unknown all blobs that no row names; any other leaves the quarantine
   * @param leftBehind those of them that no write in progress can still commit; they enter it
   * @param blobs number of blobs on the disk
   * @param held whether a backup or restore needs blobs that no row names
   * @return the deleted blobs
   */
  public Set<String> sweep(
      Set<String> unknown, Set<String> leftBehind, long blobs, BooleanSupplier held) {
    if (held.getAsBoolean()) {
      return Set.of();
    }
    var unreferenced = new HashSet<>(leftBehind);
    list.entries().keySet().stream().filter(unknown::contains).forEach(unreferenced::add);
    unreferenced.removeIf(local::isOpen);
    review(unreferenced, blobs);
    var due = list.due(periodNow());
    return due.isEmpty() ? due : delete(due, held);
  }

  private synchronized void review(Set<String> unreferenced, long blobs) {
    var before = list;
    change(current -> current.reviewed(unreferenced, blobs, steady.instant()));
    if (list.paused()) {
      LOG.error(
          "no row names {} of this node's {} blobs, more than interrupted writes explain: the index"
              + " may have lost rows. None of them is deleted; 'coffer quarantine list' shows them"
              + " and what to do",
          list.count(),
          blobs);
    } else if (before.paused()) {
      LOG.info(
          "rows name the blobs in quarantine again, but for {}: the sweep goes on", list.count());
    } else if (list.count() > before.count()) {
      LOG.info("{} blobs that no row names are in quarantine", list.count());
    }
  }

  private Set<String> delete(Set<String> due, BooleanSupplier held) {
    var unnamed = references.unnamed(due);
    var gone = new HashSet<>(due);
    gone.removeIf(unnamed::contains);
    var deleted = new HashSet<String>();
    var all = List.copyOf(unnamed);
    for (int from = 0; from < all.size() && !held.getAsBoolean(); from += BATCH) {
      var batch =
          all.subList(from, Math.min(all.size(), from + BATCH)).stream()
              .filter(blob -> !local.isOpen(blob))
              .toList();
      local.delete(batch).toCompletableFuture().join();
      deleted.addAll(batch);
    }
    gone.addAll(deleted);
    change(current -> current.without(gone));
    if (!deleted.isEmpty()) {
      LOG.info("deleted {} blobs that no row named during their quarantine", deleted.size());
    }
    return deleted;
  }

  /** Lets a paused sweep go on, for an operator who has looked at the blobs. */
  synchronized void resume() {
    if (list.paused()) {
      change(QuarantineList::resumed);
      LOG.warn("an operator allowed the deletion of {} blobs after their quarantine", list.count());
    }
  }

  /** Keeps the list with the time that has passed. */
  synchronized void keepTime() {
    if (list.count() > 0 && !list.paused()) {
      keep.accept(current());
    }
  }

  private synchronized void change(UnaryOperator<QuarantineList> how) {
    var before = current();
    var after = how.apply(before);
    if (!after.equals(before)) {
      keep.accept(after);
      list = after;
      oldest = oldestOf(after);
    }
  }

  private QuarantineList current() {
    var now = steady.instant();
    var current = list.after(Duration.between(listAt, now));
    list = current;
    listAt = now;
    return current;
  }

  private static Optional<QuarantineList.Entry> oldestOf(QuarantineList list) {
    return list.entries().values().stream().min(Comparator.comparing(QuarantineList.Entry::time));
  }

  private Duration periodNow() {
    return period.compareTo(SCARCE_PERIOD) > 0 && list.count() > 0 && local.isRoomScarce()
        ? SCARCE_PERIOD
        : period;
  }
}
