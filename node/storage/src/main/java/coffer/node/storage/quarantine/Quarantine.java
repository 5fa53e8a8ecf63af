package coffer.node.storage.quarantine;

import coffer.node.peer.partition.BlobList;
import coffer.node.peer.partition.Differences;
import coffer.node.peer.partition.Digest;
import coffer.node.peer.partition.Share;
import coffer.node.peer.placement.ClusterView;
import coffer.node.peer.placement.Partitions;
import coffer.node.runtime.Count;
import coffer.node.storage.Invariant;
import coffer.node.storage.disk.LocalBlobs;
import coffer.worker.Worker;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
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

  /** The rows are scanned once for about so many blobs that are due. */
  private static final int CONFIRMED_AT_ONCE = 100_000;

  private final LocalBlobs local;
  private final BlobList index;
  private final Optional<ClusterView> view;
  private final Duration period;
  private final InstantSource steady;
  private final Consumer<QuarantineList> keep;
  private final Set<String> skipped = new HashSet<>();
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
   * @param view empty for a node that should hold one copy of each blob
   * @param steady a clock that never jumps
   */
  public Quarantine(
      LocalBlobs local, BlobList index, Optional<ClusterView> view, InstantSource steady) {
    this(local, index, view, USUAL_PERIOD, steady, QuarantineList.EMPTY, changed -> {});
  }

  Quarantine(
      LocalBlobs local,
      BlobList index,
      Optional<ClusterView> view,
      Duration period,
      InstantSource steady,
      QuarantineList list,
      Consumer<QuarantineList> keep) {
    this.local = local;
    this.index = index;
    this.view = view;
    this.period = period;
    this.steady = steady;
    this.keep = keep;
    this.list = list;
    listAt = steady.instant();
    oldest = list.oldest();
  }

  /** Never blocks. */
  public State state() {
    var current = list;
    return new State(current.count(), current.paused());
  }

  LocalBlobs local() {
    return local;
  }

  InstantSource steady() {
    return steady;
  }

  /** False while the list or the catalogue is being built, when any blob may seem unreferenced. */
  boolean canCompare() {
    return index.complete() && local.catalogue().complete();
  }

  /** Whether a {@link #sweep} would find blobs whose quarantine is over. */
  synchronized boolean isDue() {
    var current = current();
    return oldest.filter(entry -> current.isOver(entry, periodNow())).isPresent();
  }

  /**
   * Takes in the blobs that no row names, a partition at a time, and deletes those whose quarantine
   * is over. Blocks.
   *
   * @param held whether a backup or restore needs blobs that no row names
   * @return the number of deleted blobs
   */
  long sweep(LeftBehind rule, BooleanSupplier held) {
    var catalogue = local.catalogue();
    // The groups that deny a blob in the end must be those that were asked from the beginning.
    var asked = index.pinned();
    var found = differences(asked);
    long pieces = Math.min(rule.piecesMax(), catalogue.totals().blobs());
    // With several pieces of each blob here, their number would make a loss look small.
    long blobs = asked.digests().stream().mapToLong(Digest::count).sum();
    skipped.clear();
    var review = new Review(list);
    for (int partition = 0; partition < Partitions.COUNT; partition++) {
      Worker.recordPosition(Partitions.position(partition));
      var all = found.unnamed(partition);
      blobs += all.size();
      var unnamed = closed(all);
      if (held.getAsBoolean()) {
        return 0;
      }
      review.add(partition, unnamed, rule.among(partition, unnamed));
    }
    review(review, Math.min(pieces, blobs));
    long deleted = deleteDue(asked, found, held);
    if (deleted > 0) {
      LOG.info("deleted {} after the quarantine period", Count.of(deleted, "unreferenced blob"));
    }
    return deleted;
  }

  /**
   * The blobs that the last sweep has left out, since they were being written or moved. For its
   * thread.
   */
  List<String> skipped() {
    return List.copyOf(skipped);
  }

  private Differences differences(BlobList asked) {
    return view.map(own -> Differences.of(asked, local.catalogue(), Share.of(own)))
        .orElseGet(() -> Differences.of(asked, local.catalogue()));
  }

  /**
   * Counts the finished blobs from before a time that no row names, whether or not a sweep has seen
   * them yet. Empty while the blobs are still being listed. Blocks; for any thread.
   */
  public OptionalLong countUnnamedBefore(Instant time) {
    if (!canCompare()) {
      return OptionalLong.empty();
    }
    var found = differences(index);
    return OptionalLong.of(
        IntStream.range(0, Partitions.COUNT)
            .mapToObj(found::unnamed)
            .flatMap(List::stream)
            .filter(blob -> LocalBlobs.millisOf(blob) < time.toEpochMilli() && !local.isOpen(blob))
            .count());
  }

  private List<String> closed(List<String> blobs) {
    blobs.stream().filter(local::isOpen).forEach(skipped::add);
    return blobs.stream().filter(blob -> !skipped.contains(blob)).toList();
  }

  private synchronized void review(Review review, long blobs) {
    var before = list;
    change(current -> current.reviewed(review, blobs, steady.instant()));
    if (list.paused()) {
      LOG.error(
          "the index does not reference {} of this node's {} blobs, which is more than interrupted"
              + " writes can explain: the index may have lost rows. None of them is deleted;"
              + " 'coffer quarantine list' shows them and what to do",
          list.count(),
          blobs);
    } else if (before.paused()) {
      LOG.info(
          "the index references the quarantined blobs again, except for {}: the sweep resumes",
          list.count());
    } else if (list.count() > before.count()) {
      LOG.info("{} in quarantine", Count.of(list.count(), "unreferenced blob"));
    }
  }

  private long deleteDue(BlobList asked, Differences found, BooleanSupplier held) {
    var reviewed = list;
    var periodNow = periodNow();
    var due = new ArrayList<String>();
    reviewed.entries().entrySet().stream()
        .filter(listed -> reviewed.isOver(listed.getValue(), periodNow))
        .forEach(listed -> due.add(listed.getKey()));
    var partitions = new ArrayList<Integer>();
    long deleted = 0;
    for (var group : reviewed.groups().entrySet()) {
      if (reviewed.isOver(group.getValue().entry(), periodNow) && !held.getAsBoolean()) {
        int partition = group.getKey();
        due.addAll(reviewed.cohortAmong(partition, closed(found.unnamed(partition))));
        partitions.add(partition);
      }
      if (due.size() >= CONFIRMED_AT_ONCE) {
        deleted += delete(asked, due, partitions, periodNow, held);
        due.clear();
        partitions.clear();
      }
    }
    return deleted + delete(asked, due, partitions, periodNow, held);
  }

  /**
   * @param partitions those whose groups are among the blobs
   * @param required the period by which the blobs were found to be due
   */
  private long delete(
      BlobList asked,
      List<String> due,
      List<Integer> partitions,
      Duration required,
      BooleanSupplier held) {
    if (due.isEmpty()) {
      return 0;
    }
    // The list is derived from the rows, so it does not have the last word.
    asked.catchUp();
    var named = asked.namedByRows(Set.copyOf(due));
    var unnamed = due.stream().filter(blob -> !named.contains(blob)).toList();
    if (!named.isEmpty()) {
      LOG.warn(
          "keeping {} that the index references again", Count.of(named.size(), "quarantined blob"));
    }
    // The scan can take hours, and a restore may have begun and ended behind it.
    asked.catchUp();
    long deleted = 0;
    for (int from = 0; from < unnamed.size(); from += BATCH) {
      if (held.getAsBoolean()) {
        // The next review finds what is left.
        return deleted;
      }
      var batch =
          new ArrayList<>(closed(unnamed.subList(from, Math.min(unnamed.size(), from + BATCH))));
      asked.findAll(batch).forEach(listed -> batch.remove(listed.blobId()));
      batch.forEach(blob -> requireServed(blob, required));
      local.deleteAll(batch).toCompletableFuture().join();
      deleted += batch.size();
    }
    change(current -> current.without(due, partitions));
    return deleted;
  }

  /**
   * The last check before a blob is deleted. It looks the blob up, whereas the sweep selects from
   * the entries, so that one bug cannot pass both.
   */
  void requireServed(String blob, Duration required) {
    var current = list;
    var entry =
        Optional.ofNullable(current.entries().get(blob))
            .or(
                () ->
                    Optional.ofNullable(current.groups().get(Partitions.of(blob)))
                        .filter(group -> LocalBlobs.millisOf(blob) <= group.cohort().newestMillis())
                        .map(QuarantineList.Group::entry));
    if (current.paused()
        || entry.isEmpty()
        || entry.get().time().plus(required).compareTo(current.time()) > 0) {
      throw local
          .violations()
          .report(
              Invariant.QUARANTINE_IS_SERVED,
              "blob " + blob + " would be deleted before the end of its quarantine");
    }
  }

  /** Returns the list as it is now. */
  public synchronized QuarantineList list() {
    return current();
  }

  /** Lets a paused sweep go on, with the operator's consent; returns the state before. */
  public synchronized State resume() {
    var before = state();
    if (list.paused()) {
      change(QuarantineList::resumed);
      LOG.warn(
          "an operator allowed the deletion of {} after the quarantine period",
          Count.of(list.count(), "blob"));
    }
    return before;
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
      oldest = after.oldest();
    }
  }

  private QuarantineList current() {
    var now = steady.instant();
    var current = list.after(Duration.between(listAt, now));
    list = current;
    listAt = now;
    return current;
  }

  private Duration periodNow() {
    return period.compareTo(SCARCE_PERIOD) > 0 && list.count() > 0 && local.isRoomScarce()
        ? SCARCE_PERIOD
        : period;
  }
}
