package coffer.node.peer.placement;

import coffer.node.peer.Member;
import java.util.ArrayList;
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
 * <p>Each scope has one group, which all its nodes hold. A {@link ChosenGroup} is listed from the
 * moment at which it is ready, since it has no buckets and no blobs before.
 *
 * @param groups the region's first
 */
public record GroupDirectory(List<Group> groups) {
  /** The group on the index nodes, which has the general purpose buckets that are newer than it. */
  public static final String OBJECTS = "objects";

  /**
   * @param scope the nodes among which the blobs of its rows are placed
   * @param holders the ids of the nodes that have a replica, or are about to; of a chosen group,
   *     only those whose replica has caught up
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

  /** The same with those of the chosen groups that are ready, after the region's. */
  public static GroupDirectory of(Collection<Member> members, ChosenGroups chosen) {
    var groups = new ArrayList<>(of(members).groups());
    groups.addAll(
        1,
        chosen.groups().stream()
            .filter(ChosenGroup::isReady)
            .map(
                group ->
                    new Group(group.name(), group.scope(), group.in(ChosenGroup.Phase.HOLDING)))
            .toList());
    return new GroupDirectory(groups);
  }

  public Optional<Group> find(String name) {
    for (var group : groups) {
      if (group.name().equals(name)) {
        return Optional.of(group);
      }
    }
    return Optional.empty();
  }

  /**
   * Where the blobs of a group are placed. Fails if it is not listed, except for {@link #OBJECTS},
   * whose replicas run before that.
   */
  public Scope scopeOf(String name) {
    if (name.equals(OBJECTS)) {
      return new Scope.Region();
    }
    return find(name)
        .orElseThrow(() -> new IllegalStateException("this store has no group " + name))
        .scope();
  }

  /** The region, then the zones. */
  public List<Scope> scopes() {
    return groups.stream().map(Group::scope).distinct().toList();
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
