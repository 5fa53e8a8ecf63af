package coffer.node.cluster.layout;

import coffer.metrics.Metrics;
import coffer.node.cluster.check.LayoutReport;
import coffer.node.cluster.presence.PeerState;
import coffer.node.cluster.report.DriveCapacity;
import coffer.node.cluster.status.LayoutStatus;
import coffer.node.index.GroupRows;
import coffer.node.index.IndexNode;
import coffer.node.peer.PeerCalls;
import coffer.node.peer.PeerServer;
import coffer.node.peer.placement.Code;
import coffer.node.peer.placement.Layout;
import coffer.node.storage.drive.DriveStatus;
import coffer.worker.Worker;
import coffer.worker.Workers;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;

/**
 * A node's part in the layouts of its store: it keeps them while it leads, and answers for them.
 */
public final class Layouts implements AutoCloseable {

  /** Pause after a round that has changed something. */
  private static final Duration TICK = Duration.ofMillis(500);

  /** Pause between the leader's rounds while nothing happens. */
  private static final Duration ROUND = Duration.ofSeconds(2);

  private final IndexNode index;
  private final Supplier<List<DriveStatus>> drives;
  private final Planning planning;
  private final InstantSource clock;
  private final CapacityCalls calls;
  private final LayoutKeeper keeper;
  private final LayoutAnswers answers;
  private final Worker worker;

  /**
   * The parts of the node that layouts are made from.
   *
   * @param drives must not block
   * @param peers the judgement of the other node with an id; must not block
   * @param codedFromBirth whether the store has layouts and codes without being asked
   * @param outAfter how long a node may be away before its data is rebuilt on the others
   */
  public record Parts(
      IndexNode index,
      Supplier<List<DriveStatus>> drives,
      PeerCalls calls,
      Function<String, PeerState> peers,
      boolean codedFromBirth,
      Duration outAfter,
      int minRedundancy,
      InstantSource clock) {}

  public Layouts(Parts parts, Workers workers) {
    index = parts.index();
    clock = parts.clock();
    drives = parts.drives();
    planning = new Planning(parts.codedFromBirth(), index.members().isEmpty());
    calls =
        new CapacityCalls(
            index.view(),
            parts.calls(),
            () -> DriveCapacity.of(parts.drives().get()),
            GroupRows.of(index));
    var region = new IndexRegion(index, calls, parts.peers());
    keeper = new LayoutKeeper(region, planning, parts.outAfter(), clock, System::nanoTime);
    answers = new LayoutAnswers(region, planning, parts.minRedundancy(), clock);
    // Leaders change and disks fill up; the status says so, and the next round tries again.
    worker = workers.add("keeping the layout", this::round).retrying(ROUND).quietly();
  }

  /** Starts on a node of a cluster. */
  public void start(PeerServer server) {
    server.serve(calls.responders());
    index.events().onMembers(_ -> review());
    review();
  }

  /** Starts on a standalone node. Blocks until the layout suits its drives, if it can be stored. */
  public void startAlone() {
    worker.runNow(Worker.IDLE);
  }

  /** Has the layout checked soon, since drives or members have changed. Never blocks. */
  public void review() {
    worker.wake();
  }

  private Duration round() {
    if (keeper.keep()) {
      return TICK;
    }
    // The code depends on the free space, which counts only once it has lasted.
    return index.members().isPresent() || drives.get().size() > 1 ? ROUND : Worker.IDLE;
  }

  /** Never blocks. */
  public LayoutStatus status() {
    var view = index.view();
    return LayoutState.of(view.all(), view.stored(), planning, clock.instant());
  }

  /** Whether the layouts have yet to be planned with this node. Never blocks. */
  public boolean lacksThisNode() {
    return status().behind().contains(index.view().self().nodeId());
  }

  /** Blocks. */
  public LayoutReport answer(LayoutRequest question) {
    return answers.answer(question);
  }

  /** Why a node must not be decommissioned, if so. Blocks. */
  public Optional<String> objectionToLeaving(String nodeId) {
    return answers.objectionToLeaving(nodeId);
  }

  /** Why the drain of one of this node's drives must not begin, if so. Blocks. */
  public Optional<String> objectionToDraining(String driveId) {
    var all = drives.get();
    long full =
        all.stream()
            .filter(drive -> drive.state() == DriveStatus.State.FULL && !drive.id().equals(driveId))
            .count();
    return answers.objectionToShrinking(
        index.view().self(), DriveCapacity.without(driveId, all), (int) full);
  }

  /** Adds the metrics of layouts. */
  public void register(Metrics metrics) {
    metrics.gauge(
        "coffer_layout_version",
        "Version of each layout that this node knows.",
        "scope",
        () -> series(Layout::version));
    metrics.gauge(
        "coffer_layout_copies",
        "Copies of each blob that is not stored as shards.",
        "scope",
        () -> series(layout -> layout.copies().width()));
    metrics.gauge(
        "coffer_layout_data_shards",
        "Data shards of the erasure code; 0 without one.",
        "scope",
        () -> series(layout -> layout.code().map(Code::data).orElse(0)));
    metrics.gauge(
        "coffer_layout_parity_shards",
        "Parity shards of the erasure code; 0 without one.",
        "scope",
        () -> series(layout -> layout.code().map(Code::parity).orElse(0)));
    metrics.gauge(
        "coffer_nodes_out",
        "Nodes that have stayed away, so that their data is rebuilt on the others.",
        () -> index.view().map().out().size());
  }

  private Map<String, Long> series(ToLongFunction<Layout> value) {
    var series = new HashMap<String, Long>();
    index
        .view()
        .map()
        .layouts()
        .forEach((scope, layout) -> series.put(scope.id(), value.applyAsLong(layout)));
    return series;
  }

  @Override
  public void close() {
    worker.close();
  }
}
