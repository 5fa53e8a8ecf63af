package coffer.node.cluster.health;

import coffer.node.cluster.report.Activity;
import coffer.node.cluster.report.Activity.Kind;
import coffer.node.cluster.report.Background;
import coffer.node.index.GroupBlobLists;
import coffer.node.index.GroupRows;
import coffer.node.index.checkpoint.Installation;
import coffer.node.index.scrub.RowScrubs;
import coffer.node.peer.partition.Catalogue;
import coffer.node.peer.partition.MemoryCatalogue;
import coffer.node.peer.placement.GroupDirectory;
import coffer.node.runtime.pace.Work;
import coffer.node.runtime.scrub.ScrubProgress;
import coffer.node.storage.Invariant;
import coffer.node.storage.repair.Scrub;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The scrubs of this node's blobs and rows, and its report on all background work. */
final class BackgroundWork implements AutoCloseable {
  private final NodeHealth.Parts parts;
  private final List<GroupRows> groups;
  private final ServiceSources services;
  private final Scrub blobs;
  private final RowScrubs rows;
  private final RepairEstimate estimate = new RepairEstimate();

  BackgroundWork(NodeHealth.Parts parts, List<GroupRows> groups) {
    services = parts.services();
    this.parts = parts;
    this.groups = groups;
    rows = new RowScrubs(parts.index(), groups);
    var data = Optional.of(parts.settings().data());
    blobs =
        new Scrub(
            parts.disk(),
            this::catalogue,
            parts.copies(),
            parts.pacing(),
            data,
            parts.time().dates());
  }

  /** A standalone node without S3 opens its chunk store only if a restore has brought objects. */
  private Catalogue catalogue() {
    return parts.disk().isOpened()
            || parts.index().directory().find(GroupDirectory.OBJECTS).isPresent()
            || groups.stream().anyMatch(GroupRows::hasBuckets)
        ? parts.disk().catalogue()
        : new MemoryCatalogue(List.of());
  }

  /** Starts the scrubs, with the least pause between two passes; tests shorten it. */
  void start(Duration usual) {
    var pause = Duration.ofMillis(Long.getLong("coffer.scrub.pause.ms", usual.toMillis()));
    blobs.start(pause, parts.workers());
    rows.start(
        parts.settings().data(), pause, parts.pacing(), parts.time().dates(), parts.workers());
  }

  private Optional<Activity> checksumSealing() {
    return Optional.of(new Activity(Kind.CHECKSUM_SEALING.label(), null, null, null, null))
        .filter(_ -> services.sealsChecksums());
  }

  /** The start of the last whole pass over the blobs. */
  Optional<Instant> scrubbed() {
    return blobs.last();
  }

  /** Never blocks. */
  Background report(Optional<Activity> move) {
    var repair = parts.healing().get().flatMap(running -> estimate.next(running, parts.pacing()));
    var conversions = parts.index().conversions();
    var ofBlobs = blobs.progress();
    var ofRows = rows.progress();
    var slowest =
        ofRows.stream()
            .flatMap(group -> group.pass().stream())
            .max(Comparator.comparingLong(ScrubProgress.Pass::secondsLeft));
    return new Background(
        Stream.of(
                repair,
                move,
                indexCopy(),
                checksumSealing(),
                catalogueBuild(),
                listBuild(),
                ConversionWork.encryption(conversions),
                ConversionWork.erasure(conversions),
                ofBlobs.pass().map(pass -> scrubbing(Kind.SCRUB, pass, true)),
                slowest.map(pass -> scrubbing(Kind.INDEX_SCRUB, pass, ofBlobs.pass().isEmpty())))
            .flatMap(Optional::stream)
            .toList(),
        ofBlobs.behind() || ofRows.stream().anyMatch(ScrubProgress::behind),
        parts.disk().violations().invariants().stream().map(Invariant::name).toList());
  }

  /**
   * @param withRate all scrubs share one, which is shown once
   */
  private Activity scrubbing(Kind kind, ScrubProgress.Pass pass, boolean withRate) {
    var rate = withRate ? parts.pacing().speed(Work.SCRUB).actual() : null;
    return new Activity(kind.label(), pass.percent(), pass.secondsLeft(), rate, null);
  }

  private Optional<Activity> indexCopy() {
    var all = parts.index().installations();
    if (all.isEmpty()) {
      return Optional.empty();
    }
    long total = all.stream().mapToLong(Installation::totalBytes).sum();
    long received = all.stream().mapToLong(Installation::receivedBytes).sum();
    // After the files, their rows are verified and the newer entries fetched.
    Integer percent = total == 0 ? null : (int) Math.min(99, 100.0 * received / total);
    return Optional.of(new Activity(Kind.INDEX_COPY.label(), percent, null, null, null));
  }

  private Optional<Activity> catalogueBuild() {
    if (!parts.disk().isOpened() || parts.disk().catalogue().complete()) {
      return Optional.empty();
    }
    long sofar = parts.disk().catalogue().totals().blobs();
    return Optional.of(new Activity(Kind.CATALOGUE_BUILD.label(), null, null, null, sofar));
  }

  private Optional<Activity> listBuild() {
    // Rows that wait for their replacement have no list either, and a condition of their own.
    boolean repairing =
        groups.stream().anyMatch(group -> group.damage() == GroupRows.Damage.REPAIRING);
    return repairing || GroupBlobLists.own(parts.index()).complete()
        ? Optional.empty()
        : Optional.of(new Activity(Kind.LIST_BUILD.label(), null, null, null, null));
  }

  @Override
  public void close() {
    blobs.close();
    rows.close();
  }
}
