package coffer.node.cluster.health;

import coffer.leniency.Strictness;
import coffer.node.cluster.census.BlobCensus;
import coffer.node.cluster.census.CensusTaker;
import coffer.node.cluster.census.Holding;
import coffer.node.cluster.census.ReadFindings;
import coffer.node.cluster.report.Activity;
import coffer.node.cluster.report.Background;
import coffer.node.cluster.report.NodeFindings;
import coffer.node.cluster.report.NodeProgress;
import coffer.node.config.NodeConfiguration;
import coffer.node.index.GroupRows;
import coffer.node.index.IndexNode;
import coffer.node.peer.placement.ClusterMap;
import coffer.node.peer.placement.Scope;
import coffer.node.peer.tls.CertificateState;
import coffer.node.peer.tls.OperatorCertificate;
import coffer.node.storage.disk.FreeSpace;
import coffer.node.storage.drive.Drives;
import coffer.node.storage.repair.Healing;
import coffer.node.storage.write.MinRedundancy;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * What a node finds out about itself: the state of its drives and rows, its counts of blobs, its
 * repair.
 */
final class LocalHealth implements AutoCloseable {
  private final NodeHealth.Parts parts;
  private final NodeConfiguration settings;
  private final IndexNode index;
  private final Drives disk;
  private final FreeSpace room;
  private final List<GroupRows> groups;
  private final ReadFindings reads;
  private final List<CensusTaker> takers;
  private final BackgroundWork work;
  private final TrialWrites trialWrites;

  private volatile List<String> emptyGroups = List.of();

  /**
   * @param recount the least pause after a count that found nothing
   */
  LocalHealth(NodeHealth.Parts parts, Duration recount) {
    var nodes = parts.stored().nodes();
    this.parts = parts;
    settings = parts.settings();
    index = parts.index();
    disk = parts.disk();
    try {
      room = FreeSpace.of(settings.data(), parts.disks());
    } catch (IOException failed) {
      throw new UncheckedIOException("cannot measure the disk of " + settings.data(), failed);
    }
    groups = GroupRows.of(index);
    reads = parts.stored().reads();
    takers =
        groups.stream()
            .map(rows -> new CensusTaker(rows, nodes, reads::withoutCopy, recount, parts.workers()))
            .toList();
    disk.onServiceChange(() -> takers.forEach(CensusTaker::restart));
    trialWrites = new TrialWrites(settings.data(), index::appliedEntries, System::nanoTime);
    work = new BackgroundWork(parts, groups);
  }

  /** Starts scrubbing, with the least pause between two scrubs. */
  void start(Duration scrubPause) {

    work.start(scrubPause);
    trialWrites.start(parts.workers());
  }

  boolean isDiskStalled() {
    return trialWrites.isStalled();
  }

  boolean isDiskFailing() {
    return trialWrites.isFailing();
  }

  /** Whether the data folder takes writes, and any drive is in service. Never blocks. */
  boolean canWrite() {
    return !isDiskStalled()
        && !isDiskFailing()
        && disk.status().stream().anyMatch(drive -> drive.state().inService());
  }

  /** The state of the repair; a node without one misses nothing. */
  ReportAssembly.PieceCounts repair(long unmoved) {
    var repair = parts.healing().get().map(Healing::progress);
    return new ReportAssembly.PieceCounts(
        repair.map(progress -> progress.missing() + progress.lost()).orElse(0L),
        repair.map(Healing.Progress::healed).orElse(0L),
        unmoved,
        repair.map(progress -> progress.lastFullComparison().isPresent()).orElse(true),
        work.scrubbed().map(Instant::toEpochMilli).orElse(0L));
  }

  Background background() {
    return work.report(move());
  }

  List<GroupRows> groups() {
    return groups;
  }

  List<CensusTaker> takers() {
    return takers;
  }

  /** Reads what {@link #findings} needs from the index. Blocks. */
  void refresh() {
    emptyGroups =
        groups.stream()
            .filter(rows -> index.holds(rows.group()) && isEmpty(rows))
            .map(GroupRows::group)
            .toList();
  }

  private static boolean isEmpty(GroupRows rows) {
    return rows.damage() == GroupRows.Damage.NONE && !rows.hasBuckets();
  }

  /** Never blocks. */
  NodeFindings findings(NodeProgress progress) {
    return findings(index.view().map(), disk.drivesAbsent(), censuses(), progress);
  }

  List<BlobCensus> censuses() {
    return takers.stream().flatMap(taker -> taker.latest().stream()).toList();
  }

  /** The share of the counted blobs that is in place, while any is moving. */
  private Optional<Activity> move() {
    var counted = censuses();
    long moving = counted.stream().mapToLong(one -> one.in(Holding.State.MOVING)).sum();
    long all = counted.stream().mapToLong(BlobCensus::blobs).sum();
    long open = counted.stream().mapToLong(BlobCensus::incomplete).sum();
    Integer percent = all < open || all == 0 ? null : (int) (100 * (all - open) / all);
    return moving == 0
        ? Optional.empty()
        : Optional.of(new Activity(Activity.Kind.MOVE.label(), percent, null, null, null));
  }

  /** As {@link #findings(NodeProgress)}, with what the caller has looked up already. */
  NodeFindings findings(
      ClusterMap map, int drivesAbsent, List<BlobCensus> censuses, NodeProgress progress) {
    var damage = groups.stream().map(GroupRows::damage).toList();
    var swept = parts.quarantine().state();
    return new NodeFindings(
        // A standalone node with one drive has no other copies: its census shows them as lost.
        index.members().isPresent() || !map.layouts().isEmpty()
            ? parts.copies().damaged().size()
            : 0,
        !room.forChanges() || disk.isFull() || MinRedundancy.lacksRoom(disk, map),
        disk.isOpened() && disk.isRoomScarce(),
        !index.writable(),
        progress,
        damage.contains(GroupRows.Damage.LASTING),
        damage.contains(GroupRows.Damage.REPAIRING),
        emptyGroups,
        swept.blobs(),
        swept.paused(),
        settings.lifecycle().day().toMillis(),
        censuses,
        settings
            .clients()
            .certificate()
            .map(OperatorCertificate::state)
            .orElse(CertificateState.SOUND),
        groups.stream()
            .map(GroupRows::scope)
            .distinct()
            .collect(Collectors.toMap(Scope::id, scope -> BlobCensus.Basis.placement(map, scope))),
        drivesAbsent,
        shortScopes(),
        settings.clients().strictness() == Strictness.STRICT);
  }

  private List<String> shortScopes() {
    var scopes = new HashSet<>(parts.shortWrites().scopes());
    if (parts.healing().get().filter(Healing::areChecksOverdue).isPresent()) {
      groups.forEach(rows -> scopes.add(rows.scope()));
    }
    return scopes.stream().map(Scope::id).sorted().toList();
  }

  @Override
  public void close() {
    trialWrites.close();
    work.close();
    takers.forEach(CensusTaker::close);
  }
}
