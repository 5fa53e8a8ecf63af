package coffer.node.peer.placement;

import coffer.node.peer.Member;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Where a new blob was flushed. Its writer has chosen these nodes by the map that it had when the
 * upload began, so the index checks them again at the commit.
 *
 * @param scope the id of the blob's {@link Scope}
 * @param holders the node id of each flushed piece
 * @param needed the number of pieces that a read needs: 1 of copies, k of shards
 * @param spare the number of pieces that the setting {@code min-redundancy} demands beyond those
 */
public record PlacedBlob(String scope, String blobId, List<String> holders, int needed, int spare) {
  public PlacedBlob {
    holders = List.copyOf(holders);
  }

  /**
   * Whether the blob may be committed. Pieces on members count whatever the layout says now, since
   * reads find them and repair moves them. If some holders have been removed, the others must
   * survive the loss of a zone or a node, as a write among the present members would.
   *
   * @param removed whether the node with an id is no longer a member
   */
  public boolean isRedundant(List<Member> members, Predicate<String> removed) {
    if (holders.stream().noneMatch(removed)) {
      return true;
    }
    var present = members.stream().filter(member -> !removed.test(member.nodeId())).toList();
    var remaining =
        holders.stream()
            .flatMap(nodeId -> present.stream().filter(member -> member.nodeId().equals(nodeId)))
            .toList();
    var promise = Placement.plan(Scope.parse(scope), blobId, present);
    Function<Member, String> domain = promise.ackZones() > 1 ? Member::zone : Member::nodeId;
    long lostTogether = promise.acks() > 1 ? mostInOneDomain(remaining, domain) : 0;
    return remaining.size() - Math.max(spare, lostTogether) >= needed;
  }

  private static long mostInOneDomain(List<Member> nodes, Function<Member, String> domain) {
    var counts = nodes.stream().collect(Collectors.groupingBy(domain, Collectors.counting()));
    return counts.values().stream().max(Long::compare).orElse(0L);
  }
}
