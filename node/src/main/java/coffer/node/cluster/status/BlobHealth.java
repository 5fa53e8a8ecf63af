package coffer.node.cluster.status;

import coffer.node.cluster.census.Census;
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

  /** The groups that need a census and have none. */
  private final List<Scope> uncounted = new ArrayList<>();

  BlobHealth(Reports reports) {
    this.reports = reports;
    for (var scope : reports.scopes()) {
      if (!CensusDuties.whole(scope, reports)) {
        var census = census(scope);
        census.ifPresent(censuses::add);
        boolean empty = !reports.silent(scope) && reports.emptyGroups().contains(scope.id());
        if (census.isEmpty() && !empty) {
          uncounted.add(scope);
        }
      }
    }
  }

  /** While the duty passes from node to node there may be two; the worse one counts. */
  private Optional<Census> census(Scope scope) {
    var basis = CensusDuties.basis(scope, reports);
    return reports.members().stream()
        .flatMap(node -> reports.findings(node).stream())
        .flatMap(found -> found.censuses().stream())
        .filter(census -> census.group().equals(scope.id()) && census.basis().equals(basis))
        .max(Comparator.comparingLong(Census::incomplete));
  }

  BlobCounts counts() {
    if (uncounted.isEmpty()) {
      return new BlobCounts(sum(Census::degraded), sum(Census::unavailable), sum(Census::lost));
    }
    // No blob of a zone that is down can be read, so none of them is degraded.
    return uncounted.stream().allMatch(reports::silent)
        ? new BlobCounts(sum(Census::degraded), null, null)
        : BlobCounts.UNKNOWN;
  }

  private long sum(ToLongFunction<Census> field) {
    return censuses.stream().mapToLong(field).sum();
  }

  /** The copies that a node lacks, or cannot serve since it is down; as far as known. */
  long missingOn(Member node) {
    long counted = sum(census -> census.lacking().getOrDefault(node.nodeId(), 0L));
    var own = reports.of(node);
    return reports.findings(node).isPresent()
        ? own.orElseThrow().missingRuns()
        : Math.max(counted, own.map(NodeStatus::missingRuns).orElse(0L));
  }

  /** The blobs that lack a copy where they should have one; at least so many while uncounted. */
  long underReplicated() {
    long mostOfANode =
        reports.byNode().values().stream()
            .mapToLong(own -> own.missingRuns() + own.unmovedRuns())
            .max()
            .orElse(0);
    return Math.max(sum(Census::incomplete), mostOfANode);
  }

  Stream<Condition> conditions() {
    long lost = sum(Census::lost);
    long unavailable = sum(Census::unavailable);
    long degraded = sum(Census::degraded);
    long worse = lost + unavailable + degraded;
    // The nodes' counts are newer than a census, but do not say what is left of a blob.
    long misplaced = worse == 0 && uncounted.isEmpty() ? underReplicated() : sum(Census::misplaced);
    return Stream.of(
            about(ConditionKind.BLOBS_LOST, lost, "no intact copy, and cannot be read."),
            about(
                ConditionKind.BLOBS_UNAVAILABLE,
                unavailable,
                "no intact copy on a reachable node, and cannot be read now."),
            about(ConditionKind.BLOBS_DEGRADED, degraded, "too few copies, but can be read."),
            about(
                ConditionKind.BLOBS_MISPLACED,
                misplaced,
                "yet to be copied to a node that should have it."),
            unknown())
        .flatMap(part -> part);
  }

  private static Stream<Condition> about(ConditionKind kind, long blobs, String rest) {
    return kind.of(blobs, StatusText.count(blobs, "blob has ", "blobs have ") + rest);
  }

  private Stream<Condition> unknown() {
    if (!uncounted.isEmpty()) {
      return ConditionKind.BLOBS_UNKNOWN.of(
          uncounted.size(),
          "The copies have not been counted yet in %s."
              .formatted(uncounted.stream().map(Scope::id).collect(Collectors.joining(", "))));
    }
    return NodeConditions.about(
        ConditionKind.BLOBS_UNKNOWN,
        reports.whose(own -> !own.compared()),
        "The blobs have not been compared with the current index yet on %s.");
  }
}
