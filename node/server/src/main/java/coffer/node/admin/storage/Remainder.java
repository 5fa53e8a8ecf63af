package coffer.node.admin.storage;

import coffer.node.cluster.report.DriveReport;
import coffer.node.cluster.status.ClusterStatus;
import coffer.node.cluster.status.ConditionKind;
import coffer.node.peer.placement.Scope;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * What keeps a leaving node in its cluster, by the status. Pure.
 *
 * @param unplanned whether the layouts still give it slots
 * @param left blobs that other nodes still lack and can get, plus the groups in which it still
 *     votes; at least 1 while that cannot be told
 * @param lost blobs that cannot be read although it answers, and so are no reason to keep it
 * @param stranded blobs that cannot be read, and might be once it answers again
 */
record Remainder(boolean unplanned, long left, long lost, long stranded) {

  static Remainder of(ClusterStatus status, String nodeId) {
    var found = status.nodes().stream().filter(node -> node.id().equals(nodeId)).findFirst();
    if (found.isEmpty()) {
      return new Remainder(false, 0, 0, 0);
    }
    var leaving = found.get();
    // The group and the layout of a zone end with its last node, and so need not move.
    boolean last =
        status.nodes().stream().filter(node -> node.zone().equals(leaving.zone())).count() == 1;
    Predicate<String> outlives =
        scope -> !last || !scope.equals(new Scope.Zone(leaving.zone()).id());
    var layout = Optional.of(status.layout()).filter(known -> !known.scopes().isEmpty());
    boolean unplanned =
        layout.isPresent()
            && (!leaving.state().equals("LEAVING") || layout.get().places(nodeId, outlives));
    // Only a node that answers with all its drives can vouch that what it holds is elsewhere.
    boolean vouches =
        leaving.alive() && leaving.drives().stream().noneMatch(DriveReport::outOfService);
    long lost = Objects.requireNonNullElse(status.blobs().lost(), 0L);
    long unavailable = Objects.requireNonNullElse(status.blobs().unavailable(), 0L);
    // Its drives that serve only reads would leave with it.
    long onReadOnlyDrives = status.countOf(ConditionKind.BLOBS_ON_READ_ONLY_DRIVES);
    long unreadable = vouches ? lost : lost + unavailable + onReadOnlyDrives;
    long lacking =
        layout.isPresent()
            ? lackingPieces(status, nodeId, unreadable)
            : lackingCopies(status, unreadable);
    long unmoved =
        layout.isPresent()
            ? leaving.unmovedRuns()
            : alive(status).mapToLong(ClusterStatus.Node::unmovedRuns).sum();
    boolean unknown =
        status.nodes().stream().anyMatch(ClusterStatus.Node::slow)
            || status.conditions().stream()
                .anyMatch(condition -> condition.name().equals(ConditionKind.BLOBS_UNKNOWN.name()));
    long voting =
        status.groups().stream()
            .filter(group -> outlives.test(group.name()) && group.voters().contains(nodeId))
            .count();
    return new Remainder(
        unplanned,
        voting + Math.max(lacking + unmoved, unknown || unplanned ? 1 : 0),
        vouches ? lost : 0,
        vouches ? 0 : unreadable);
  }

  private static long lackingCopies(ClusterStatus status, long unreadable) {
    return alive(status).mapToLong(node -> Math.max(0, node.missingRuns() - unreadable)).sum();
  }

  /** A node counts pieces, and may lack several of a blob that nobody can give it. */
  private static long lackingPieces(ClusterStatus status, String nodeId, long unreadable) {
    // Those that only move have their redundancy, and the leaving node counts its own among them.
    long moving = Objects.requireNonNullElse(status.blobs().moving(), 0L);
    long incomplete = Math.max(0, status.underReplicated() - unreadable - moving);
    var others = status.nodes().stream().filter(node -> !node.id().equals(nodeId));
    // What another node lacks while it is down must not hold this one up.
    return others.allMatch(ClusterStatus.Node::alive)
        ? incomplete
        : Math.min(incomplete, alive(status).mapToLong(ClusterStatus.Node::missingRuns).sum());
  }

  private static Stream<ClusterStatus.Node> alive(ClusterStatus status) {
    return status.nodes().stream().filter(ClusterStatus.Node::alive);
  }
}
