package coffer.node.cluster.health;

import coffer.node.cluster.census.BlobCensus;
import coffer.node.cluster.status.ClusterStatus;
import coffer.node.peer.Member;
import coffer.node.peer.Members;
import coffer.node.peer.placement.ClusterMap;
import coffer.node.peer.placement.ClusterView;
import coffer.node.peer.placement.Layout;
import coffer.node.peer.placement.Scope;
import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The name of a standalone node in its status. That is {@code self}, as in all releases, while its
 * layouts and counts have the id of its folder.
 */
final class StandaloneName implements Members {
  static final String ID = ClusterStatus.Node.STANDALONE;

  private final ClusterView view;

  @GuardedBy("this")
  private Optional<Renamed> last = Optional.empty();

  private record Renamed(ClusterMap from, ClusterMap to) {}

  StandaloneName(ClusterView view) {
    this.view = view;
  }

  @Override
  public Member self() {
    return all().getFirst();
  }

  @Override
  public List<Member> all() {
    return of(view.map()).members();
  }

  @Override
  public Optional<Member> byRaftPeer(String raftPeer) {
    return Optional.of(self());
  }

  /** The map with the node's name in place of its id. */
  synchronized ClusterMap of(ClusterMap map) {
    if (last.filter(known -> known.from.equals(map)).isEmpty()) {
      var node = map.members().getFirst();
      var layouts = new HashMap<>(map.layouts());
      layouts.replaceAll(
          (_, one) -> Layout.alone(one.version(), ID, one.copies().width(), one.code()));
      var self = new Member(ID, node.zone(), "", 0, "", Member.State.ACTIVE, "");
      last = Optional.of(new Renamed(map, new ClusterMap(List.of(self), map.out(), layouts)));
    }
    return last.orElseThrow().to;
  }

  /**
   * A count with the node's name in place of its id; empty if it is of another layout or of other
   * drives than the node has now.
   */
  Optional<BlobCensus> of(BlobCensus census, ClusterMap map, int drivesAbsent) {
    var scope = map.directory().scopeOf(census.group());
    if (!census.basis().equals(basis(map, scope, drivesAbsent))) {
      return Optional.empty();
    }
    long lacking = census.lacking().values().stream().mapToLong(Long::longValue).sum();
    return Optional.of(
        new BlobCensus(
            census.group(),
            basis(of(map), scope, drivesAbsent),
            census.blobs(),
            census.states(),
            Map.of(ID, lacking),
            census.estimated(),
            census.margin(),
            census.onReadOnlyDrives()));
  }

  static BlobCensus.Basis basis(ClusterMap map, Scope scope, int drivesAbsent) {
    return BlobCensus.Basis.of(map, scope, _ -> true, _ -> drivesAbsent);
  }
}
