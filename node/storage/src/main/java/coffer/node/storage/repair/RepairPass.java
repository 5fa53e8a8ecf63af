package coffer.node.storage.repair;

import coffer.node.peer.partition.Difference;
import coffer.node.peer.partition.Differences;
import coffer.node.peer.placement.Partitions;
import coffer.node.runtime.Count;
import coffer.node.storage.repair.Tasks.Task;
import coffer.worker.Worker;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.stream.Gatherers;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The work on what one comparison finds, a page at a time. A survey of all partitions builds the
 * pieces of blobs that have none to spare, and counts the others. These follow by the number of
 * their spare pieces: from memory if they are few, otherwise in a further walk for each number.
 * Nothing is saved: after a restart the digests show what is left.
 */
final class RepairPass {
  private static final Logger LOG = LoggerFactory.getLogger(RepairPass.class);
  static final int DEFERRED_MAX = 4096;

  /**
   * The highest number of spare pieces that gets its own walk. Blobs with more are not urgent, and
   * are built in that same walk.
   */
  private static final int SPARE_MAX = 3;

  private final Parts parts;
  private final Differences found;
  private final boolean routine;
  private final List<Task> deferred = new ArrayList<>();
  private final NavigableSet<Integer> deferredSpares = new TreeSet<>();
  private long deferredBlobs;
  private long deferredPieces;
  private long expected;

  /** The running walk builds for blobs with at most so many spare pieces; 0 in the survey. */
  private int spareMax;

  /** What lasts from one pass to the next. */
  record Parts(
      Comparison comparison,
      AppliedBlobs applied,
      MissingBlobs missing,
      Tasks tasks,
      Repairs repairs,
      Shortfall shortfall,
      Deletions deletions,
      InstantSource clock) {}

  /**
   * @param routine whether nothing is known to be missing
   */
  RepairPass(Parts parts, Differences found, boolean routine) {
    this.parts = parts;
    this.found = found;
    this.routine = routine;
  }

  /**
   * Counts what is missing, and notes what is surplus. Blocks.
   *
   * @param outdated whether to give up, since another comparison is needed
   * @return false if it gave up
   */
  boolean survey(BooleanSupplier outdated) throws InterruptedException {
    for (int partition = 0; partition < Partitions.COUNT; partition++) {
      expected += parts.comparison().missing(found, partition);
    }
    if (!walk(outdated)) {
      return false;
    }
    parts.repairs().await();
    parts.shortfall().ahead(deferredPieces);
    return true;
  }

  /**
   * Builds the pieces that the survey has deferred. Returns false if it gave up because another
   * comparison is needed. Blocks.
   */
  boolean buildRest(BooleanSupplier outdated) throws InterruptedException {
    if (deferredPieces > 0) {
      LOG.info("fetching {}", Count.of(deferredPieces, "missing piece"));
    }
    if (deferredBlobs <= DEFERRED_MAX) {
      deferred.sort(Comparator.comparingInt(Task::spare));
      return runDeferred(outdated);
    }
    deferred.clear();
    for (int spare : deferredSpares) {
      // The last walk also takes those that have gained pieces since the survey.
      spareMax = spare == deferredSpares.last() ? SPARE_MAX : spare;
      parts.repairs().await();
      parts.shortfall().recount();
      if (!walk(outdated)) {
        return false;
      }
    }
    return true;
  }

  /**
   * Runs the deferred tasks a page at a time. A task may take minutes, so the pass checks between
   * pages whether it is out of date.
   */
  private boolean runDeferred(BooleanSupplier outdated) throws InterruptedException {
    for (var some : deferred.stream().gather(Gatherers.windowFixed(RepairSources.PAGE)).toList()) {
      if (outdated.getAsBoolean()) {
        return false;
      }
      parts.repairs().run(some);
    }
    return true;
  }

  private boolean walk(BooleanSupplier outdated) throws InterruptedException {
    var page = new ArrayList<BlobPieces>();
    for (int partition = 0; partition < Partitions.COUNT; partition++) {
      Worker.recordPosition(Partitions.position(partition));
      var differences = parts.comparison().in(found, partition, routine);
      if (differences.stream().anyMatch(one -> one.kind() == Difference.Kind.SURPLUS)) {
        parts.deletions().noticed(partition);
      }
      for (var blob : BlobPieces.of(differences, Difference.Kind.MISSING)) {
        page.add(blob);
        if (page.size() == RepairSources.PAGE) {
          work(page);
          if (outdated.getAsBoolean()) {
            return false;
          }
        }
      }
    }
    work(page);
    parts.shortfall().waiting(parts.comparison().waiting().count());
    return true;
  }

  /** Builds or defers the missing pieces of a page, and empties the page. */
  private void work(List<BlobPieces> page) throws InterruptedException {
    // A write that was just committed is most likely still arriving, and is checked anyway.
    page.removeIf(blob -> routine && isSettling(blob));
    if (!page.isEmpty()) {
      run(parts.tasks().of(parts.missing().among(page, blob -> true)));
    }
    page.clear();
  }

  private boolean isSettling(BlobPieces blob) {
    blob.texts().forEach(parts.shortfall()::stillLacks);
    return parts.applied().contains(blob.blobId());
  }

  private void run(List<Task> page) throws InterruptedException {
    if (expected >= 0 && !page.isEmpty()) {
      // The estimate from the digests is published only once a piece has proved to be missing. The
      // digests also count writes in flight, which would make a healthy node report missing pieces.
      parts.shortfall().ahead(Math.max(expected, page.size()));
      expected = -1;
    }
    var due = new ArrayList<Task>();
    for (var task : page) {
      boolean now = Math.min(task.spare(), SPARE_MAX) <= spareMax;
      // A blob whose shards must wait may get copies instead. These are not among the differences,
      // so no later walk would find them, and the task runs now.
      if (now || !task.waiting().isEmpty()) {
        due.add(task);
      } else if (spareMax == 0) {
        defer(task);
      }
      for (var piece : task.waiting()) {
        parts.comparison().waiting().add(piece, task.drives().get());
        parts.shortfall().passed(piece.text());
      }
      if (spareMax == 0) {
        task.job().pieces().forEach(piece -> parts.shortfall().sized(task.job().pieceBytes()));
      }
    }
    parts.repairs().run(due);
  }

  private void defer(Task task) {
    deferredSpares.add(Math.min(task.spare(), SPARE_MAX));
    deferredPieces += task.job().pieces().size();
    if (++deferredBlobs <= DEFERRED_MAX) {
      deferred.add(task);
    }
  }
}
