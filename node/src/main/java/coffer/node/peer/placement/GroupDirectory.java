package coffer.node.peer.placement;

import coffer.node.peer.Member;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The Raft groups of the index at one moment: which exist, where their blobs are placed, and which
 * nodes hold their rows. Whoever needs an answer from all groups asks this directory for them. A
 * group that is missing among a node's replicas, or in the reports of others, is thus noticed.
 *
 * <p>So far it follows from the members: each scope has one group, which all its nodes hold.
 *
 * @param groups the region's first
 */
public record GroupDirectory(List<Group> groups) {
  /**
   * @param scope the nodes among which the blobs of its rows are placed
   * @param holders the ids of the nodes that have a replica, or are about to
   */
  public record Group(String name, Scope scope, Set<String> holders) {
    public Group {
      holders = Set.copyOf(holders);
    }

    public boolean isHeldBy(Member node) {
      return holders.contains(node.nodeId());
    }
  }

  public GroupDirectory {
    groups = List.copyOf(groups);
  }

  /** The groups of a store with these nodes: the region's, then the zones' by name. */
  public static GroupDirectory of(Collection<Member> members) {
    var zones = members.stream().map(Member::zone).distinct().sorted().map(Scope.Zone::new);
    return new GroupDirectory(
        Stream.concat(Stream.<Scope>of(new Scope.Region()), zones)
            .map(
                scope ->
                    new Group(
                        scope.id(),
                        scope,
                        members.stream()
                            .filter(scope::contains)
                            .map(Member::nodeId)
                            .collect(Collectors.toSet())))
            .toList());
  }

  public Optional<Group> find(String name) {
    return groups.stream().filter(group -> group.name().equals(name)).findFirst();
  }

  /** The groups whose blobs are placed in the scope. */
  public List<Group> in(Scope scope) {
    return groups.stream().filter(group -> group.scope().equals(scope)).toList();
  }

  /** The groups that may have blobs on the node, whether or not it has their rows. */
  public List<Group> placingOn(Member node) {
    return groups.stream().filter(group -> group.scope().contains(node)).toList();
  }

  /** Those of the nodes that hold a group; none if it is not listed. */
  public List<Member> holders(String name, List<Member> nodes) {
    return find(name)
        .map(group -> nodes.stream().filter(group::isHeldBy).toList())
        .orElse(List.of());
  }
}
