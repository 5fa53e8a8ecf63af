package coffer.node.storage.repair;

import coffer.node.peer.Member;
import coffer.node.peer.partition.BlobList;
import coffer.node.peer.partition.Catalogue;
import coffer.node.peer.partition.Differences;
import coffer.node.peer.partition.ListedBlob;
import coffer.node.peer.partition.Share;
import coffer.node.peer.placement.PieceId;
import coffer.stage.Backoff;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * The comparisons of a node's catalogue with its share of the list, and the retries of failed
 * repairs that go with them. For one thread.
 */
final class Comparisons {
  /**
   * The factor between the duration of a comparison that repaired nothing and the pause after it.
   */
  private static final int REST = 3;

  /**
   * The factor between the duration of a survey and the time for which pieces are built before a
   * node's failure may cause another survey. Without it, a node that comes and goes could keep the
   * repair surveying.
   */
  private static final int COPYING_PER_SURVEY = 4;

  /** The first comparison of a new or restarted node fails until its rows have caught up. */
  private static final Backoff AFTER_FAILURE =
      new Backoff(Duration.ofSeconds(1), Duration.ofSeconds(15));

  private final Healing.Parts node;
  private final RepairPass.Parts work;
  private final BlobList list;
  private final RepairCalls calls;
  private final ComparisonSchedule schedule;
  private final Duration thoroughEvery;
  private Instant thoroughAt = Instant.MIN;
  private boolean incomplete;
  private int failures;

  /**
   * Whether the record of the waiting pieces was cleared, and no survey has counted them again yet.
   */
  private boolean recounting;

  /**
   * @param thoroughEvery how often the disk is audited, and nothing is taken from memory
   */
  Comparisons(
      Healing.Parts node,
      RepairPass.Parts work,
      RepairCalls calls,
      ComparisonSchedule schedule,
      Duration thoroughEvery) {
    this.node = node;
    this.work = work;
    this.calls = calls;
    list = node.list();
    this.schedule = schedule;
    this.thoroughEvery = thoroughEvery;
  }

  /** Compares and repairs, if it is time to. Blocks, during a refill for as long as that takes. */
  void run() throws InterruptedException {
    if (incomplete && list.complete() && node.local().catalogue().complete()) {
      schedule.atOnce();
    }
    var begun = work.clock().instant();
    if (!schedule.due(begun)) {
      return;
    }
    boolean urgent = schedule.begun(begun);
    boolean thorough = urgent || !begun.isBefore(thoroughAt);
    long before = progress();
    try {
      var catalogue = node.local().catalogue();
      incomplete = !list.complete() || !catalogue.complete();
      if (incomplete) {
        schedule.again();
        retry(work.shortfall().wanted());
        retry(node.copies().damaged());
      } else {
        if (thorough) {
          catalogue.audit();
          recounting |= !work.comparison().waiting().isEmpty();
          work.comparison().forget();
          thoroughAt = begun.plus(thoroughEvery);
        }
        compare(catalogue, urgent, begun);
      }
    } catch (RuntimeException failed) {
      // A routine comparison can fail for a moment, as during an election. It is only retried, and
      // the last result stays valid. The failure of a thorough one makes the result unknown.
      if (thorough) {
        thoroughAt = Instant.MIN;
        schedule.again();
        schedule.within(AFTER_FAILURE.pause(failures++));
      } else {
        schedule.soon();
      }
      retry(node.copies().damaged());
      throw failed;
    }
    failures = 0;
    if (progress() == before) {
      var now = work.clock().instant();
      var rest = Duration.between(begun, now).multipliedBy(REST);
      schedule.restUntil(now.plus(rest.compareTo(thoroughEvery) < 0 ? rest : thoroughEvery));
    }
  }

  private long progress() {
    return work.shortfall().healed();
  }

  private void compare(Catalogue catalogue, boolean urgent, Instant begun)
      throws InterruptedException {
    var waiting = work.comparison().waiting();
    if (!waiting.isEmpty() && !waiting.holdsFor(calls.drives())) {
      recounting = true;
      waiting.forget();
      work.deletions().soon();
    }
    var found = Differences.of(list, catalogue, Share.of(node.view()));
    var answering = node.view().others().stream().filter(node.calls()::usable).toList();
    work.shortfall().comparisonBegins();

    boolean routine = !urgent && !schedule.resolving() && !recounting;
    var pass = new RepairPass(work, found, routine);
    try {
      if (!pass.survey(schedule::isUrgent)) {
        return;
      }
      recounting = false;
      node.copies().damaged().stream().filter(this::isUnneeded).forEach(node.copies()::forget);
      retry(node.copies().damaged());
      schedule.ended(begun);
      if (!pass.buildRest(outdated(answering, begun))) {
        schedule.soon();
        return;
      }
    } finally {
      work.repairs().await();
    }
    // A piece that is no longer counted may be one that a reader reported as damaged and whose
    // repair failed. The digests do not show that, so it is read again.
    work.shortfall().comparisonEnded(this::staysCounted).forEach(node.copies()::recheck);
    if (work.comparison().anyPostponed() || !waiting.isEmpty()) {
      schedule.soon();
    }
  }

  /**
   * Returns the test for whether the survey is out of date. When another node stops answering, the
   * blobs that are most at risk may no longer be those that the survey put first.
   */
  private BooleanSupplier outdated(List<Member> answering, Instant begun) {
    var now = work.clock().instant();
    var earliest = now.plus(Duration.between(begun, now).multipliedBy(COPYING_PER_SURVEY));
    return () ->
        schedule.isUrgent()
            || (!work.clock().instant().isBefore(earliest)
                && !answering.stream().allMatch(node.calls()::usable));
  }

  private boolean isUnneeded(String pieceId) {
    return list.find(PieceId.blobOf(pieceId)).map(ListedBlob::garbage).orElse(true);
  }

  private boolean staysCounted(String blobId) {
    return work.repairs().isBusy(blobId)
        || work.comparison().isPostponed(blobId)
        || node.copies().damaged().contains(blobId);
  }

  private void retry(Iterable<String> pieceIds) throws InterruptedException {
    var share = Share.of(node.view());
    for (var pieceId : pieceIds) {
      work.repairs().addOnceThereIsRoom(Tasks.Report.of(pieceId, share, Optional.empty()));
    }
  }
}
