package coffer.node.cluster.report;

import coffer.node.cluster.census.BlobCensus;
import coffer.node.cluster.census.BlobVerdict;
import coffer.node.peer.Member;
import coffer.node.peer.placement.Scope;
import java.util.List;
import java.util.stream.Stream;

/** What the reports say about the blobs of one scope, without a census. Pure. */
public record ScopeReports(Scope scope, Reports reports) {
  /** Whether every blob has all its pieces: the comparisons cover all, and have missed none. */
  public boolean isWhole() {
    return isCompared()
        && holders()
            .flatMap(node -> reports.of(node).stream())
            .allMatch(own -> own.missingRuns() + own.unmovedRuns() == 0);
  }

  /**
   * Whether the nodes' own comparisons with the index cover every piece. For that, all blobs must
   * have enough slots, and each node with a slot must answer, use the same layout, and have
   * finished a comparison since its start.
   */
  boolean isCompared() {
    var map = reports.map();
    return BlobVerdict.hasEnoughSlots(map, scope)
        && BlobVerdict.nodesWithSlots(map, scope).allMatch(reports::answers)
        && onAnotherLayout().isEmpty()
        && holders().allMatch(node -> reports.of(node).filter(NodeReport::compared).isPresent());
  }

  private Stream<Member> holders() {
    return scope.among(reports.members()).stream()
        .filter(node -> BlobVerdict.needs(reports.map(), scope, node));
  }

  /** The nodes that answer, and place blobs by another layout or with other nodes marked out. */
  public List<Member> onAnotherLayout() {
    var placement = BlobCensus.Basis.placement(reports.map(), scope);
    return scope.among(
        reports.finding(
            found -> !placement.equals(found.placements().getOrDefault(scope.id(), ""))));
  }

  /** The basis that a census must have to be valid now. */
  public BlobCensus.Basis basis() {
    return BlobCensus.Basis.of(
        reports.map(),
        scope,
        reports::answers,
        id ->
            reports
                .map()
                .member(id)
                .flatMap(reports::findings)
                .map(NodeFindings::drivesAbsent)
                .orElse(0));
  }
}
