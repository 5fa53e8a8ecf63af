package coffer.node.peer.placement;

import coffer.node.peer.Member;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/**
 * The row of the region that lists the groups on chosen nodes. Pure.
 *
 * @param revision rises by one with each change, so that a change counts only if it was made from
 *     the row as it is
 * @param restarting the id of the one node that may now restart to open or delete a replica
 */
public record ChosenGroups(long revision, List<ChosenGroup> groups, Optional<String> restarting) {
  /** Those of a cluster whose operator has chosen no nodes. */
  public static final ChosenGroups NONE = new ChosenGroups(0, List.of(), Optional.empty());

  public ChosenGroups {
    groups = List.copyOf(groups);
  }

  /** The group in whatever state; {@link GroupDirectory} has only those that are ready. */
  public Optional<ChosenGroup> find(String name) {
    return groups.stream().filter(group -> group.name().equals(name)).findFirst();
  }

  /** Whether the group takes buckets. Once it does, it always will. */
  public boolean isReady(String name) {
    return find(name).filter(ChosenGroup::isReady).isPresent();
  }

  /** Whether any group counts on the node, now or in the end. */
  public boolean needs(String nodeId) {
    return groups.stream().anyMatch(group -> group.needs(nodeId));
  }

  /** The row with this group, in place of any of the same name. */
  public ChosenGroups with(ChosenGroup group) {
    var next = new ArrayList<>(groups);
    next.replaceAll(each -> each.name().equals(group.name()) ? group : each);
    if (find(group.name()).isEmpty()) {
      next.add(group);
    }
    return new ChosenGroups(revision, next, restarting);
  }

  public ChosenGroups withRestarting(Optional<String> nodeId) {
    return new ChosenGroups(revision, groups, nodeId);
  }

  /** The row with the next revision. */
  public ChosenGroups next() {
    return new ChosenGroups(revision + 1, groups, restarting);
  }

  /** As {@link ChosenGroup#among}, for all groups. A cancelled one goes with its last seat. */
  public ChosenGroups among(Collection<Member> members) {
    return new ChosenGroups(
        revision,
        groups.stream()
            .map(group -> group.among(members))
            .filter(
                group -> group.state() != ChosenGroup.State.CANCELLED || !group.seats().isEmpty())
            .toList(),
        restarting.filter(id -> members.stream().anyMatch(node -> node.nodeId().equals(id))));
  }
}
