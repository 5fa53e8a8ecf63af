package coffer.node.cluster.layout;

import coffer.node.index.IndexNode;
import coffer.node.index.record.NodeCapacity;
import coffer.node.index.record.StoredLayouts;
import coffer.node.peer.Member;
import coffer.node.peer.placement.Scope;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The region of a running node. */
record IndexRegion(IndexNode index, CapacityCalls calls) implements Region {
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

  @Override
  public Set<String> unreachable() {
    return calls.unreachable();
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
