package coffer.node.cluster.status;

import coffer.node.cluster.census.BlobCensus;
import coffer.node.cluster.census.Holding.State;
import coffer.node.cluster.report.NodeReport;
import coffer.node.cluster.report.Reports;
import coffer.node.cluster.report.ScopeReports;
import coffer.node.cluster.tolerance.SlotMargins;
import coffer.node.peer.Member;
import coffer.node.peer.placement.GroupDirectory.Group;
import coffer.node.peer.placement.Margin;
import coffer.node.peer.placement.Scope;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/**
 * The state of a store's blobs, from the censuses that hold now and the nodes' own counts. Pure.
 */
final class BlobHealth {

  private final Reports reports;
  private final List<BlobCensus> censuses = new ArrayList<>();

  /** The groups that need a census and have none, or only an estimate. */
  private final List<Group> uncounted = new ArrayList<>();

  /**
   * The groups that were whole seconds ago, and whose first count since is under way. On a busy
   * cluster some node misses a write all the time, and says so itself.
   */
  private final List<Group> latelyWhole = new ArrayList<>();

  BlobHealth(Reports reports) {
    this.reports = reports;
    for (var scope : reports.scopes()) {
      if (scope.isEnding(reports.members()) && reports.silent(scope)) {
        // Nobody can count these blobs, and the removal of their zone must not wait for that.
        continue;
      }
      if (reports.onlyJoinersAnswer()) {
        uncounted.addAll(reports.directory().in(scope));
      } else if (!new ScopeReports(scope, reports).isWhole()) {
        reports.directory().in(scope).forEach(this::takeCensus);
      }
    }
  }

  private void takeCensus(Group group) {
    var census = census(group);
    census.ifPresent(censuses::add);
    // A group whose nodes are all down may have got a bucket since it was last seen.
    boolean empty =
        reports.emptyGroups().contains(group.name())
            && !group.holders().stream().allMatch(reports::isDown);
    if (census.filter(counted -> !counted.estimated()).isEmpty() && !empty) {
      boolean wasWhole =
          census.isEmpty() && reports.recency().wholeScopes().contains(group.scope().id());
      (wasWhole ? latelyWhole : uncounted).add(group);
    }
  }

  /** While the duty passes from node to node there may be two; the worse one counts. */
  private Optional<BlobCensus> census(Group group) {
    var scope = group.scope();
    if (!new ScopeReports(scope, reports).onAnotherLayout().isEmpty()) {
      return Optional.empty();
    }
    var basis = new ScopeReports(scope, reports).basis();
    return reports.members().stream()
        .flatMap(node -> reports.findings(node).stream())
        .flatMap(found -> found.censuses().stream())
        .filter(census -> census.group().equals(group.name()) && census.basis().equals(basis))
        .max(
            Comparator.comparingLong(
                    (BlobCensus census) -> census.incomplete() - census.in(State.MOVING))
                .thenComparing(BlobCensus::estimated));
  }

  List<Group> uncounted() {
    return List.copyOf(uncounted);
  }

  BlobCounts counts() {
    long atRisk = in(State.AT_RISK);
    if (uncounted.isEmpty()) {
      return new BlobCounts(
          degraded(), in(State.UNAVAILABLE), in(State.LOST), atRisk, in(State.MOVING));
    }
    // No blob of a zone that is down can be read, so none of them is degraded.
    return uncounted.stream().allMatch(group -> reports.silent(group.scope()) || isEstimated(group))
        ? new BlobCounts(degraded(), null, null, atRisk, in(State.MOVING))
        : BlobCounts.UNKNOWN;
  }

  /** What the blobs of a scope survive that are not whole; empty while that is unknown. */
  Optional<Margin> margin(Scope scope) {
    var groups = reports.directory().in(scope);
    if (groups.stream()
        .anyMatch(group -> uncounted.contains(group) || latelyWhole.contains(group))) {
      return Optional.empty();
    }

    // Writes that a node has missed since the count had a quorum, which survives one loss.
    boolean missed =
        scope.among(reports.members()).stream().anyMatch(node -> missingOn(node) > counted(node))
            || mayHaveShortWrites(scope);
    return Optional.of(
        censusesIn(scope)
            .filter(counted -> counted.incomplete() > 0)
            .map(BlobCensus::margin)
            .reduce(missed ? Margin.atMost(1) : Margin.UNLIMITED, Margin::and));
  }

  /**
   * Whether a new blob may lack a piece that its node has not missed yet. The writer, which can be
   * in any zone, reports that for a while. A node that is behind on the rows finds out late.
   */
  private boolean mayHaveShortWrites(Scope scope) {
    return !reports.recency().late().isEmpty()
        || !reports.finding(found -> found.shortScopes().contains(scope.id())).isEmpty()
        || reports.directory().in(scope).stream()
            .anyMatch(
                group ->
                    !scope
                        .among(
                            reports.finding(found -> !found.progress().keepsUpWith(group.name())))
                        .isEmpty());
  }

  long unreadable(Scope scope) {
    return censusesIn(scope)
        .mapToLong(census -> census.in(State.LOST) + census.in(State.UNAVAILABLE))
        .sum();
  }

  private Stream<BlobCensus> censusesIn(Scope scope) {
    return censuses.stream()
        .filter(census -> reports.directory().scopeOf(census.group()).equals(scope));
  }

  private boolean isEstimated(Group group) {
    return censuses.stream().anyMatch(census -> census.group().equals(group.name()));
  }

  long in(State state) {
    return sum(census -> census.in(state));
  }

  long degraded() {
    return in(State.DEGRADED) + in(State.AT_RISK);
  }

  private long counted(Member node) {
    return sum(census -> census.lacking().getOrDefault(node.nodeId(), 0L));
  }

  long sum(ToLongFunction<BlobCensus> field) {
    return censuses.stream().mapToLong(field).sum();
  }

  /** The pieces that a node lacks, or cannot serve since it is down; as far as known. */
  long missingOn(Member node) {
    return reports.of(node).map(NodeReport::missingRuns).orElseGet(() -> counted(node));
  }

  /** The blobs that lack a piece where they should have one; at least so many while uncounted. */
  long underReplicated() {
    // A node counts pieces, and may lack several of one blob.
    return sum(BlobCensus::incomplete) > 0 && !reports.map().layouts().isEmpty()
        ? sum(BlobCensus::incomplete)
        : Math.max(sum(BlobCensus::incomplete), mostOfANode());
  }

  private long mostOfANode() {
    return reports.byNode().values().stream()
        .mapToLong(own -> own.missingRuns() + own.unmovedRuns())
        .max()
        .orElse(0);
  }

  /** The nodes' counts are newer than a census, but do not say what is left of a blob. */
  long misplaced() {
    long counted = in(State.MISPLACED);
    if (in(State.LOST) + in(State.UNAVAILABLE) + degraded() > 0 || !uncounted.isEmpty()) {
      return counted;
    }
    if (in(State.MOVING) == 0) {
      return underReplicated();
    }
    return reports.members().stream()
        .mapToLong(node -> missingOn(node) - counted(node))
        .reduce(counted, Math::max);
  }

  /** The nodes that lack pieces, and have too few drives to take them. */
  List<Member> stuck() {
    if (reports.members().stream().allMatch(node -> missingOn(node) == 0)) {
      return List.of();
    }
    return reports.scopes().stream()
        .flatMap(scope -> new SlotMargins(scope, reports).shortOfDrives())
        .distinct()
        .filter(node -> missingOn(node) > 0)
        .toList();
  }
}
