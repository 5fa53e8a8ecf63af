package coffer.node.peer.placement;

import coffer.node.peer.Member;
import coffer.node.peer.Members;
import java.util.List;
import java.util.function.Supplier;

/**
 * The members of the cluster and their layouts, as of the last change applied here. Never blocks.
 */
public interface ClusterView extends Members {

  ClusterMap map();

  /** The view of a cluster without layouts. */
  static ClusterView hashed(Members members) {
    return of(members, () -> ClusterMap.hashed(members.all()));
  }

  static ClusterView of(Members members, Supplier<ClusterMap> map) {
    return new ClusterView() {
      @Override
      public ClusterMap map() {
        return map.get();
      }

      @Override
      public Member self() {
        return members.self();
      }

      @Override
      public boolean describe(Member self) {
        return members.describe(self);
      }

      @Override
      public List<Member> all() {
        return members.all();
      }
    };
  }
}
