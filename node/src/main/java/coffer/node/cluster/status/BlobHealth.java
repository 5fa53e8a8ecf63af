package coffer.node.cluster.status;

import coffer.node.cluster.census.Census;
import coffer.node.cluster.census.Holding.State;
import coffer.node.peer.Member;
import coffer.node.peer.placement.Scope;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The state of a store's blobs, from the censuses that hold now and the nodes' own counts. Pure.
 */
final class BlobHealth {
  private final Reports reports;
  private final List<Census> censuses = new ArrayList<>();

  /** The groups that need a census and have none, or only an estimate. */
  private final List<Scope> uncounted = new ArrayList<>();

  BlobHealth(Reports reports) {
    this.reports = reports;
    for (var scope : reports.scopes()) {
      if (reports.onlyJoinersAnswer()) {
        uncounted.add(scope);
      } else if (!CensusDuties.whole(scope, reports)) {
        var census = census(scope);
        census.ifPresent(censuses::add);
        boolean empty = !reports.silent(scope) && reports.emptyGroups().contains(scope.id());
        if (census.filter(counted -> !counted.estimated()).isEmpty() && !empty) {
          uncounted.add(scope);
        }
      }
    }
  }

  /** While the duty passes from node to node there may be two; the worse one counts. */
  private Optional<Census> census(Scope scope) {
    if (!CensusDuties.dissenters(scope, reports).isEmpty()) {
      return Optional.empty();
    }
    var basis = CensusDuties.basis(scope, reports);
    return reports.members().stream()
        .flatMap(node -> reports.findings(node).stream())
        .flatMap(found -> found.censuses().stream())
        .filter(census -> census.group().equals(scope.id()) && census.basis().equals(basis))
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
    return uncounted.stream().allMatch(scope -> reports.silent(scope) || isEstimated(scope))
        ? new BlobCounts(degraded(), null, null, atRisk, in(State.MOVING))
        : BlobCounts.UNKNOWN;
  }

  private boolean isEstimated(Scope scope) {
    return censuses.stream().anyMatch(census -> census.group().equals(scope.id()));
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
    var own = reports.of(node);
    return reports.findings(node).isPresent()
        ? own.orElseThrow().missingRuns()
        : Math.max(counted(node), own.map(NodeStatus::missingRuns).orElse(0L));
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
                ConditionKind.BLOBS_AT_RISK,
                in(State.AT_RISK),
                "no copy or shard to spare: one more failure can cause a loss."),
            about(
                ConditionKind.BLOBS_DEGRADED,
                degraded(),
                "too few copies or shards, but can be read."),
            about(
                ConditionKind.BLOBS_MISPLACED,
                misplaced(),
                "yet to be copied to a node or drive that should have it."),
            about(
                ConditionKind.BLOBS_MOVING,
                in(State.MOVING),
                "yet to be moved or converted, with full redundancy until then."),
            unknown())
        .flatMap(part -> part);
  }

  private static Stream<Condition> about(ConditionKind kind, long blobs, String rest) {
    return kind.of(blobs, StatusText.count(blobs, "blob has ", "blobs have ") + rest);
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
              .formatted(uncounted.stream().map(Scope::id).collect(Collectors.joining(", "))));
    }
    return NodeConditions.about(
        ConditionKind.BLOBS_UNKNOWN,
        reports.whose(own -> !own.compared()),
        "The blobs have not been compared with the current index yet on %s.");
  }
}
