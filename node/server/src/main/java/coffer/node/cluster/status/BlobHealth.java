package coffer.node.cluster.status;

import coffer.node.cluster.census.Census;
import coffer.node.cluster.census.Holding.State;
import coffer.node.peer.Member;
import coffer.node.peer.placement.GroupDirectory.Group;
import coffer.node.peer.placement.Margin;
import coffer.node.peer.placement.Scope;
import coffer.node.runtime.Count;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The state of a store's blobs, from the censuses that hold now and the nodes' own counts. Pure.
 */
final class BlobHealth {
  private static final Set<ConditionKind> REPAIRED =
      Set.of(
          ConditionKind.BLOBS_AT_RISK,
          ConditionKind.BLOBS_DEGRADED,
          ConditionKind.BLOBS_MISPLACED,
          ConditionKind.BLOBS_MOVING);

  private final Reports reports;
  private final List<Census> censuses = new ArrayList<>();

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
      } else if (!CensusDuties.whole(scope, reports)) {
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
  private Optional<Census> census(Group group) {
    var scope = group.scope();
    if (!CensusDuties.dissenters(scope, reports).isEmpty()) {
      return Optional.empty();
    }
    var basis = CensusDuties.basis(scope, reports);
    return reports.members().stream()
        .flatMap(node -> reports.findings(node).stream())
        .flatMap(found -> found.censuses().stream())
        .filter(census -> census.group().equals(group.name()) && census.basis().equals(basis))
        .max(
            Comparator.comparingLong(
                    (Census census) -> census.incomplete() - census.in(State.MOVING))
                .thenComparing(Census::estimated));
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
            .map(Census::margin)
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

  private Stream<Census> censusesIn(Scope scope) {
    return censuses.stream()
        .filter(census -> reports.directory().scopeOf(census.group()).equals(scope));
  }

  private boolean isEstimated(Group group) {
    return censuses.stream().anyMatch(census -> census.group().equals(group.name()));
  }

  private long in(State state) {
    return sum(census -> census.in(state));
  }

  private long degraded() {
    return in(State.DEGRADED) + in(State.AT_RISK);
  }

  private long counted(Member node) {
    return sum(census -> census.lacking().getOrDefault(node.nodeId(), 0L));
  }

  private long sum(ToLongFunction<Census> field) {
    return censuses.stream().mapToLong(field).sum();
  }

  /** The pieces that a node lacks, or cannot serve since it is down; as far as known. */
  long missingOn(Member node) {
    return reports.of(node).map(NodeStatus::missingRuns).orElseGet(() -> counted(node));
  }

  /** The blobs that lack a piece where they should have one; at least so many while uncounted. */
  long underReplicated() {
    // A node counts pieces, and may lack several of one blob.
    return sum(Census::incomplete) > 0 && !reports.map().layouts().isEmpty()
        ? sum(Census::incomplete)
        : Math.max(sum(Census::incomplete), mostOfANode());
  }

  private long mostOfANode() {
    return reports.byNode().values().stream()
        .mapToLong(own -> own.missingRuns() + own.unmovedRuns())
        .max()
        .orElse(0);
  }

  /** The nodes' counts are newer than a census, but do not say what is left of a blob. */
  private long misplaced() {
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

  Stream<Condition> conditions() {
    return Stream.of(
            about(
                ConditionKind.BLOBS_LOST,
                in(State.LOST),
                "no intact copy and too few shards, and cannot be read."),
            about(
                ConditionKind.BLOBS_UNAVAILABLE,
                in(State.UNAVAILABLE),
                "no intact copy and too few shards within reach, and cannot be read now."),
            about(
                ConditionKind.BLOBS_ON_READ_ONLY_DRIVES,
                sum(Census::onReadOnlyDrives),
                "too few pieces in service, but can be read with drives that take no writes."),
            about(
                ConditionKind.BLOBS_AT_RISK,
                in(State.AT_RISK),
                "no copy or shard to spare: one more failure can cause a loss."),
            about(
                ConditionKind.BLOBS_DEGRADED,
                degraded(),
                "too few copies or shards, but can be read."),
            aboutMisplaced(),
            about(
                ConditionKind.BLOBS_MOVING,
                in(State.MOVING),
                "yet to be moved or converted, with full redundancy until then."),
            unknown())
        .flatMap(part -> part)
        .map(this::withObstacle);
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

  /** Replaces the advice to wait for the repair, where that cannot finish. */
  private Condition withObstacle(Condition condition) {
    if (!REPAIRED.contains(ConditionKind.valueOf(condition.name()))) {
      return condition;
    }
    var stuck = stuck();
    if (!stuck.isEmpty()) {
      var absent = DriveConditions.outOfService(stuck, reports);
      return condition.advising(
          "Repair cannot finish on %s: %s."
              .formatted(
                  Reports.names(stuck),
                  absent.isEmpty()
                      ? "too few drives have room. Add drives, or free space"
                      : "too few drives are in service. Bring back or replace "
                          + Reports.few(absent)));
    }
    return sum(Census::onSilentNodes) == 0
        ? condition
        : condition.advising(
            "Start or replace the nodes that are down, and stop no others. Their pieces are rebuilt"
                + " elsewhere only once they are out.");
  }

  /** Until a census has found the blobs, each shard that a node lacks may be of another one. */
  private Stream<Condition> aboutMisplaced() {
    long blobs = misplaced();
    boolean ofPieces =
        blobs > Math.max(1, in(State.MISPLACED)) && !reports.map().layouts().isEmpty();
    return ConditionKind.BLOBS_MISPLACED.of(
        blobs,
        (ofPieces ? "Up to " : "")
            + Count.of(blobs, "blob has ", "blobs have ")
            + "yet to be copied to a node or drive that should have it.");
  }

  private static Stream<Condition> about(ConditionKind kind, long blobs, String rest) {
    return kind.of(blobs, Count.of(blobs, "blob has ", "blobs have ") + rest);
  }

  private Stream<Condition> unknown() {
    var dissenters =
        reports.scopes().stream()
            .flatMap(scope -> CensusDuties.dissenters(scope, reports).stream())
            .distinct()
            .toList();
    if (!dissenters.isEmpty()) {
      return NodeConditions.about(
          ConditionKind.BLOBS_UNKNOWN,
          dissenters,
          "The blobs cannot be counted while another version of the layout is in use on %s.");
    }
    if (!uncounted.isEmpty()) {
      return ConditionKind.BLOBS_UNKNOWN.of(
          uncounted.size(),
          "The blobs have not all been counted yet in %s."
              .formatted(uncounted.stream().map(Group::name).collect(Collectors.joining(", "))));
    }
    return NodeConditions.about(
        ConditionKind.BLOBS_UNKNOWN,
        reports.whose(own -> !own.compared()),
        "The blobs have not been compared with the current index yet on %s.");
  }
}
