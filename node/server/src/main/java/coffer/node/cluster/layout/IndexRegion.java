package coffer.node.cluster.layout;

import coffer.node.cluster.presence.PeerState;
import coffer.node.index.IndexNode;
import coffer.node.index.record.NodeCapacity;
import coffer.node.index.record.StoredLayouts;
import coffer.node.peer.Member;
import coffer.node.peer.placement.Scope;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/** The region of a running node. */
record IndexRegion(IndexNode index, CapacityCalls calls, Function<String, PeerState> peers)
    implements Region {
  @Override
  public boolean leads() {
    return index.index().leads(new Scope.Region().id());
  }

  @Override
  public boolean knowsMembers() {
    return index.known();
  }

  @Override
  public void catchUp() {
    index.caughtUpWithoutObjects().toCompletableFuture().join();
  }

  @Override
  public List<Member> members() {
    return index.view().all();
  }

  @Override
  public StoredLayouts stored() {
    return index.view().stored();
  }

  /** These are the nodes that are down. One that is not judged yet stays in or out, as it is. */
  @Override
  public Set<String> away() {
    var out = index.view().map().out();
    return index.view().others().stream()
        .map(Member::nodeId)
        .filter(
            id ->
                switch (peers.apply(id)) {
                  case UP, SLOW -> false;
                  case UNJUDGED -> out.contains(id);
                  case DOWN -> true;
                })
        .collect(Collectors.toSet());
  }

  @Override
  public Map<String, NodeCapacity> capacities() {
    return calls.capacities();
  }

  @Override
  public Optional<StoredBytes> bytes(Scope scope, Set<String> answering) {
    return calls.stored(index.directory().in(scope), answering);
  }

  @Override
  public boolean store(List<Member> members, StoredLayouts from, StoredLayouts to) {
    return index.view().store(members, from, to).toCompletableFuture().join();
  }
}
