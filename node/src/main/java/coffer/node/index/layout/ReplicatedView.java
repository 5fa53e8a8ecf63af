package coffer.node.index.layout;

import coffer.node.peer.Member;
import coffer.node.peer.Members;
import coffer.node.peer.placement.ClusterMap;
import coffer.node.peer.placement.ClusterView;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** The cluster's map, kept in memory. It stays the same instance until something changes. */
public final class ReplicatedView implements ClusterView {
  private final Members members;
  private final List<Runnable> listeners = new CopyOnWriteArrayList<>();
  private volatile ClusterMap map;

  public ReplicatedView(Members members) {
    this.members = members;
    map = ClusterMap.hashed(members.all());
  }

  /** The view of a standalone node. */
  public static ReplicatedView alone(String nodeId, String zone) {
    return new ReplicatedView(SoleMember.of(nodeId, zone));
  }

  /** Follows a change of the members. */
  public synchronized void refresh() {
    var next = ClusterMap.hashed(members.all());
    if (!next.equals(map)) {
      map = next;
      listeners.forEach(Runnable::run);
    }
  }

  /** Registers a listener for each new map; it must not block. */
  public void onChange(Runnable listener) {
    listeners.add(listener);
  }

  @Override
  public ClusterMap map() {
    return map;
  }

  @Override
  public Member self() {
    return members.self();
  }

  @Override
  public boolean describe(Member self) {
    boolean known = members.describe(self);
    refresh();
    return known;
  }

  @Override
  public List<Member> all() {
    return members.all();
  }
}
