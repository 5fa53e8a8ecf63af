package coffer.node.cluster.health;

import coffer.node.cluster.census.CensusTaker;
import coffer.node.cluster.report.NodeProgress;
import coffer.node.cluster.report.NodeReport;
import coffer.node.cluster.report.Reports;
import coffer.node.cluster.status.ClusterStatus;
import coffer.node.cluster.status.HealthCondition;
import coffer.node.peer.placement.ClusterMap;
import coffer.node.peer.placement.Scope;
import coffer.node.storage.repair.LocalCopies;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;

/**
 * The survey of a standalone node. With one drive it has no repair that would miss a blob, so it
 * does not wait for a reason to count: it counts at the start, every hour, when a read fails and
 * when its drives change.
 */
final class StandaloneSurvey implements HealthSurvey, LocalCopies.Listener {
  /** The status waits for a count this many times, so that it is known for a small store. */
  private static final int WAITS_MAX = 100;

  private static final Executor AFTER_A_WAIT =
      CompletableFuture.delayedExecutor(20, TimeUnit.MILLISECONDS);

  private final NodeHealth.Parts parts;
  private final StandaloneName named;
  private final LocalHealth local;
  private final ReportAssembly assembly;
  private final Function<Reports, ClusterStatus> judge;
  private final AtomicBoolean wasRepairing = new AtomicBoolean();

  StandaloneSurvey(
      NodeHealth.Parts parts, LocalHealth local, Function<Reports, ClusterStatus> judge) {

    this.parts = parts;
    named = new StandaloneName(parts.index().view());
    assembly = new ReportAssembly(parts, named, local);
    this.local = local;
    this.judge = judge;
  }

  @Override
  public void start() {
    parts.copies().reportTo(this);
    parts.copies().start();
    assign(parts.index().view().map(), parts.disk().drivesAbsent());
    local.start(Duration.ofDays(1));
  }

  @Override
  public void damaged(String blobId) {
    local.takers().forEach(CensusTaker::doubt);
  }

  @Override
  public void absent(Scope scope, String blobId) {
    damaged(blobId);
  }

  /** Counts anew if the layout or the drives have changed. */
  private void assign(ClusterMap map, int drivesAbsent) {
    for (var taker : local.takers()) {
      var basis = StandaloneName.basis(map, taker.scope(), drivesAbsent);
      taker.assign(Optional.of(new CensusTaker.Duty(map, basis)));
    }
  }

  @Override
  public CompletionStage<Reports> ask(boolean waits) {
    return counted(waits ? WAITS_MAX : 0);
  }

  private CompletionStage<Reports> counted(int waits) {
    boolean doubts = parts.copies().hasDoubts();
    var reports = reports();
    return waits == 0 || (!doubts && isKnown(reports))
        ? CompletableFuture.completedStage(reports)
        : CompletableFuture.supplyAsync(() -> waits - 1, AFTER_A_WAIT).thenCompose(this::counted);
  }

  private boolean isKnown(Reports reports) {
    return judge.apply(reports).conditions().stream()
        .noneMatch(one -> one.severity() == HealthCondition.Severity.UNKNOWN);
  }

  private Reports reports() {
    var map = parts.index().view().map();
    return new Reports(named.of(map), Map.of(StandaloneName.ID, own(map)), Set.of());
  }

  private NodeReport own(ClusterMap map) {
    int absent = parts.disk().drivesAbsent();
    assign(map, absent);
    var censuses =
        local.censuses().stream().flatMap(one -> named.of(one, map, absent).stream()).toList();
    var findings =
        local.findings(
            map,
            absent,
            censuses,
            NodeProgress.ofDisk(local.isDiskStalled(), local.isDiskFailing()));
    var repair = local.repair(0);
    // The repair learns of a missed write long before the next count.
    if (wasRepairing.getAndSet(repair.missing() > 0) != (repair.missing() > 0)) {
      local.takers().forEach(CensusTaker::hurry);
    }
    long lacking =
        censuses.stream().mapToLong(one -> one.lacking().getOrDefault(StandaloneName.ID, 0L)).sum();
    long counted = censuses.stream().filter(one -> !one.estimated()).count();
    var copies =
        new ReportAssembly.PieceCounts(
            Math.max(repair.missing(), lacking),
            repair.healed(),
            0,
            repair.compared() && counted == local.groups().size(),
            repair.scrubbedAt());
    return assembly.of(findings, copies, null, Set.of(), null);
  }

  @Override
  public Optional<Reports> recent() {
    return Optional.of(reports());
  }

  @Override
  public boolean ready() {
    return true;
  }

  @Override
  public long missingCopies() {
    return own(parts.index().view().map()).missingRuns();
  }

  @Override
  public Optional<KeyFreshness> keys() {
    return Optional.empty();
  }

  @Override
  public void announceStop() {}

  @Override
  public void close() {}
}
