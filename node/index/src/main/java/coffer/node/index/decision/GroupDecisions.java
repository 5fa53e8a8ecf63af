package coffer.node.index.decision;

import coffer.node.index.row.ChosenGroupsCodec;
import coffer.node.index.row.CorruptRowException;
import coffer.node.index.row.IndexView;
import coffer.node.index.row.LayoutCodec;
import coffer.node.index.row.RowChanges;
import coffer.node.peer.Member;
import coffer.node.peer.placement.ChosenGroup;
import coffer.node.peer.placement.ChosenGroups;
import coffer.node.peer.placement.GroupDirectory;
import coffer.store.Failure;
import coffer.store.StoreException;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The decisions about the groups on chosen nodes. They are made on the region's rows, in one order
 * with those about members. Pure functions.
 */
public final class GroupDecisions {
  private GroupDecisions() {}

  /** The row as it is stored. */
  public static ChosenGroups stored(IndexView region) {
    return region
        .get(ChosenGroupsCodec.key())
        .map(ChosenGroupsCodec::decode)
        .orElse(ChosenGroups.NONE);
  }

  /** Whether new general purpose buckets belong in {@link GroupDirectory#OBJECTS}, for good. */
  public static boolean objectsAreReady(IndexView region) {
    return stored(region).isReady(GroupDirectory.OBJECTS);
  }

  /** False if the row has changed since the caller read it. */
  static Decision<Boolean> store(IndexView view, byte[] row) {
    var before = stored(view);
    var after = decoded(row);
    if (after.revision() != before.revision() + 1) {
      return Decision.unchanged(false);
    }
    var members = MemberDecisions.all(view);
    for (var group : before.groups()) {
      require(
          after.find(group.name()).filter(next -> mayFollow(group, next)).isPresent(),
          "The group " + group.name() + " cannot go back to an earlier state.");
    }
    var seated = after.among(members);
    for (var group : after.groups()) {
      var known = before.find(group.name());
      if (known.isEmpty()) {
        requirePossible(view, group);
      }
      // The rows that are restored so far would be in another group than their buckets.
      require(
          !RestoreDecision.isUnfinished(view)
              || known.filter(old -> old.isReady() == seated.isReady(old.name())).isPresent(),
          "A restore into this cluster has to finish first.");
      requireActive(group, known.map(ChosenGroup::chosen).orElse(Set.of()), members);
    }
    var changes = new RowChanges().put(ChosenGroupsCodec.key(), ChosenGroupsCodec.encode(seated));
    return new Decision<>(changes, true);
  }

  private static boolean mayFollow(ChosenGroup before, ChosenGroup after) {
    return switch (before.state()) {
      case FOUNDING -> after.state() != ChosenGroup.State.READY;
      case FORMING -> after.state() != ChosenGroup.State.FOUNDING;
      case READY, CANCELLED -> after.state() == before.state();
    };
  }

  private static void requirePossible(IndexView view, ChosenGroup group) {
    require(
        group.name().equals(GroupDirectory.OBJECTS) && group.state() == ChosenGroup.State.FOUNDING,
        "This release cannot create that group.");
    // Without a layout, a node could not ask for its share of the blobs.
    require(
        view.get(LayoutCodec.key(group.scope())).isPresent(),
        "Index nodes need a layout, and the region has none. See coffer layout.");
  }

  private static void requireActive(ChosenGroup group, Set<String> before, List<Member> members) {
    for (var nodeId : group.chosen()) {
      require(
          before.contains(nodeId)
              || members.stream()
                  .anyMatch(
                      node -> node.nodeId().equals(nodeId) && node.state() == Member.State.ACTIVE),
          "Node " + nodeId + " is not an active member, so it cannot be an index node.");
    }
  }

  /**
   * Refuses to let a chosen node begin to leave. Any other may, though it still has a replica: if
   * it is dead, its successor may be unable to restart until its blobs are rebuilt.
   */
  static void requireNotChosen(IndexView view, String nodeId) {
    require(
        stored(view).groups().stream().noneMatch(group -> group.chosen().contains(nodeId)),
        "Node " + nodeId + " is an index node. Choose another first, with coffer index set.");
  }

  /** Refuses to remove a node whose replica is needed. */
  static void requireDispensable(IndexView view, String nodeId) {
    require(
        !stored(view).needs(nodeId),
        "The index nodes still need node " + nodeId + ". See coffer index status.");
  }

  /** Adds what follows for the seats when only these members remain. */
  static void follow(IndexView view, RowChanges changes, List<Member> members) {
    follow(view, changes, members, Optional.empty(), "");
  }

  /**
   * Adds what follows for the seats from the announcement of a node.
   *
   * @param members after it
   * @param replaced the node in whose place {@code successor} has joined, if any
   */
  static void follow(
      IndexView view,
      RowChanges changes,
      List<Member> members,
      Optional<String> replaced,
      String successor) {
    var before = stored(view);
    var after = before;
    for (var group : before.groups()) {
      after = after.with(replaced.map(old -> group.succeeded(old, successor)).orElse(group));
    }
    after = after.among(members);
    if (!after.equals(before)) {
      changes.put(ChosenGroupsCodec.key(), ChosenGroupsCodec.encode(after.next()));
    }
  }

  /** Every replica decodes what is stored, and would take a bad row for damage of its own. */
  private static ChosenGroups decoded(byte[] row) {
    try {
      return ChosenGroupsCodec.decode(row);
    } catch (CorruptRowException invalid) {
      throw new StoreException(Failure.INVALID_REQUEST, "The list of groups is not valid.");
    }
  }

  private static void require(boolean condition, String refusal) {
    if (!condition) {
      throw new StoreException(Failure.INVALID_REQUEST, refusal);
    }
  }
}
