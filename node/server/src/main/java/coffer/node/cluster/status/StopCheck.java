package coffer.node.cluster.status;

import coffer.node.cluster.report.DriveReport;
import coffer.node.cluster.status.ClusterStatus.Node;
import coffer.node.cluster.tolerance.CanFail;
import coffer.node.cluster.topology.VoterPolicy;
import coffer.node.config.StartException;
import coffer.node.peer.Member;
import coffer.node.peer.placement.Scope;
import coffer.node.peer.placement.Tolerance;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Whether a zone, node or drive may be stopped now: all objects that can be read stay readable, and
 * writes go on. Each answer is the list of objections, as clauses. Pure; an unknown name is a
 * {@link StartException}.
 *
 * @param directoryBuckets whether these must stay available, too
 */
public record StopCheck(ClusterStatus status, boolean directoryBuckets) {
  /**
   * The objections to a restart of some seconds. The directory buckets of a zone with fewer than
   * three nodes pause for any restart, so waiting would not help them.
   */
  public static List<String> ofRestart(ClusterStatus status, String nodeId) {
    var zone = new StopCheck(status, true).find(nodeId).zone();
    long inZone = status.nodes().stream().filter(node -> node.zone().equals(zone)).count();
    return new StopCheck(status, inZone >= VoterPolicy.FEW).node(nodeId);
  }

  public List<String> zone(String zone) {
    var nodes = status.nodes().stream().filter(node -> node.zone().equals(zone)).toList();
    if (nodes.isEmpty()) {
      throw new StartException("no node is in zone " + zone + ": coffer status shows the zones");
    }
    return nodes.stream().noneMatch(Node::alive)
        ? unreached(nodes)
        : objections(nodes, zone, vital -> vital.zones().get(zone));
  }

  public List<String> node(String name) {
    var node = find(name);
    return node.alive()
        ? objections(List.of(node), node.zone(), vital -> vital.nodes().get(node.id()))
        : unreached(List.of(node));
  }

  /**
   * @param name the drive's id or folder, or {@code data}
   * @param ofNode needed if several nodes have a drive of that name
   */
  public List<String> drive(String name, Optional<String> ofNode) {
    Predicate<DriveReport> named = drive -> drive.id().equals(name) || drive.name().equals(name);
    var nodes =
        ofNode.map(id -> List.of(find(id))).orElse(status.nodes()).stream()
            .filter(node -> node.drives().stream().anyMatch(named))
            .toList();
    if (nodes.size() != 1) {
      throw new StartException(
          nodes.isEmpty()
              ? "no running node has the drive " + name + ": coffer status shows the drives"
              : "several nodes have a drive " + name + ": name one with --node");
    }
    var node = nodes.getFirst();
    // Of two that have changed places, the one that is there.
    var drive =
        node.drives().stream()
            .filter(named)
            .min(Comparator.comparing(DriveReport::outOfService))
            .orElseThrow();
    if (status.hasTwoHistories()) {
      return List.of("the store has two histories, and needs all drives until one is kept");
    }
    if (drive.outOfService() || (!drive.inService() && !drive.holdsIndex())) {
      return List.of();
    }
    var sharing = sharingFileSystem(node, drive);
    if (!sharing.isEmpty()) {
      return List.of("its file system also holds data of " + String.join(", ", sharing));
    }
    boolean stopsNode =
        !node.id().equals(Node.STANDALONE) && drive.disk().equals(node.drives().getFirst().disk());
    return stopsNode
        ? node(node.id())
        : objections(
            List.of(),
            node.zone(),
            vital -> vital.drives().get(CanFail.Vital.key(node.id(), drive)));
  }

  /** The other nodes on a drive's file system, unless any drive may fail in spite of them. */
  private List<String> sharingFileSystem(Node node, DriveReport drive) {
    var shared = drive.commonFileSystem();
    var now = Objects.requireNonNullElse(status.canFail().now(), Tolerance.NONE);
    if (shared == null || !drive.inService() || now.drives() > 0) {
      return List.of();
    }
    Predicate<DriveReport> onIt =
        other ->
            (other.inService() || other.holdsIndex()) && shared.equals(other.commonFileSystem());
    return status.nodes().stream()
        .filter(other -> !other.id().equals(node.id()) && other.drives().stream().anyMatch(onIt))
        .map(StopCheck::name)
        .toList();
  }

  private List<String> objections(
      List<Node> stopped, String zone, Function<CanFail.Vital, @Nullable String> need) {
    var objections = new ArrayList<>(unreached(stopped));
    for (var scope : status.canFail().scopes()) {
      boolean isRegion = scope.scope().equals(new Scope.Region().id());
      if (isRegion
          || (directoryBuckets
              && scope.inUse()
              && scope.scope().equals(new Scope.Zone(zone).id()))) {
        Optional.ofNullable(need.apply(scope.vital()))
            .or(() -> Optional.ofNullable(scope.limit()).filter(_ -> scope.now() == null))
            .filter(reason -> !objections.contains(reason))
            .ifPresent(
                reason ->
                    objections.add(
                        isRegion
                            ? reason
                            : "for the directory buckets of " + zone + ", " + reason));
      }
    }
    status.nodes().stream()
        .filter(node -> node.slow() && !stopped.contains(node))
        .forEach(node -> objections.add(name(node) + " is slow to answer, and may have failed"));
    stopped.stream()
        .filter(node -> node.sealLost() && !node.state().equals(Member.State.LEAVING.name()))
        .forEach(
            node ->
                objections.add(
                    name(node) + " could not start again, since its root key cannot be unsealed"));
    return objections;
  }

  /** Stopping a node that is down changes nothing, unless it only seems to be down. */
  private List<String> unreached(List<Node> nodes) {
    var unreached = status.canFail().scopes().getFirst().vital().unreached();
    return nodes.stream().map(node -> unreached.get(node.id())).filter(Objects::nonNull).toList();
  }

  private Node find(String name) {
    var found =
        status.nodes().stream()
            .filter(node -> StatusPage.isNamed(node.zone(), node.id(), name))
            .toList();
    if (found.size() != 1) {
      throw new StartException(
          "%s the id %s: coffer status shows the ids"
              .formatted(found.isEmpty() ? "no node has" : "several nodes have", name));
    }
    return found.getFirst();
  }

  private static String name(Node node) {
    return Member.label(node.zone(), node.id());
  }
}
