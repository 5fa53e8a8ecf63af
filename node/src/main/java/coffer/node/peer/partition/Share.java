package coffer.node.peer.partition;

import coffer.node.peer.Member;
import coffer.node.peer.placement.Placement;
import coffer.node.peer.placement.Scope;
import java.util.List;

/**
 * The blobs that one node should hold.
 *
 * @param members all nodes of the cluster
 */
public record Share(Member node, List<Member> members) {
  public Share {
    members = List.copyOf(members);
  }

  public boolean contains(Scope scope, String blobId) {
    return scope.contains(node)
        && Placement.targets(scope, blobId, members).stream()
            .anyMatch(target -> Placement.same(target, node));
  }
}
