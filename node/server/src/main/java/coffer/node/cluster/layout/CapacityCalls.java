package coffer.node.cluster.layout;

import coffer.node.index.GroupRows;
import coffer.node.index.record.NodeCapacity;
import coffer.node.peer.Member;
import coffer.node.peer.Members;
import coffer.node.peer.PeerCalls;
import coffer.node.peer.PeerPath;
import coffer.node.peer.PeerRefusal;
import coffer.node.peer.Responder;
import coffer.node.peer.partition.IncompleteListException;
import coffer.node.peer.placement.GroupDirectory.Group;
import coffer.node.peer.route.BodyCodec;
import coffer.node.peer.route.Nothing;
import coffer.node.peer.route.PeerRoute;
import coffer.node.peer.route.RequestCodec;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/** The calls between nodes for what they hold and can hold, both sides. */
final class CapacityCalls {
  private static final PeerRoute<Nothing, NodeCapacity> CAPACITY =
      new PeerRoute<>(
          PeerPath.CAPACITY,
          BodyCodec.EMPTY,
          BodyCodec.json(NodeCapacity.class),
          Duration.ofSeconds(2));

  private static final PeerRoute<String, StoredBytes> STORED =
      new PeerRoute<>(
          PeerPath.STORED_BYTES,
          RequestCodec.GROUP,
          BodyCodec.json(StoredBytes.class),
          Duration.ofSeconds(20));

  private final Members members;
  private final PeerCalls calls;
  private final Supplier<NodeCapacity> own;
  private final List<GroupRows> groups;

  /**
   * @param own must not block
   */
  CapacityCalls(
      Members members, PeerCalls calls, Supplier<NodeCapacity> own, List<GroupRows> groups) {
    this.members = members;
    this.calls = calls;
    this.own = own;
    this.groups = groups;
  }

  List<Responder> responders() {
    return List.of(
        CAPACITY.answerNow((_, _) -> own.get()),
        STORED.answerBlocking(
            (_, group) ->
                groups.stream()
                    .filter(rows -> rows.group().equals(group))
                    .findFirst()
                    .map(StoredBytes::of)
                    .orElseThrow(() -> PeerRefusal.NOT_FOUND.because("no replica of that group"))));
  }

  /** The capacities of the nodes that answer, by id. Blocks for two seconds at most. */
  Map<String, NodeCapacity> capacities() {
    var joined = members.others().stream().filter(node -> node.state() != Member.State.JOINING);
    var asked = CAPACITY.askAll(calls, joined.toList(), Nothing.NOTHING);
    var answers = new HashMap<>(Map.of(members.self().nodeId(), own.get()));
    answers.putAll(asked.join().byNodeId());
    return answers;
  }

  /**
   * What some groups store together; empty if none of the holders of one can tell. Blocks.
   *
   * @param answering ids of the nodes that are worth asking
   */
  Optional<StoredBytes> stored(List<Group> ofScope, Set<String> answering) {
    var sum = Optional.of(new StoredBytes(0, 0));
    for (var group : ofScope) {
      sum = sum.flatMap(before -> stored(group, answering).map(before::plus));
    }
    return sum;
  }

  private Optional<StoredBytes> stored(Group group, Set<String> answering) {
    return counted(group)
        .or(
            () ->
                members.others().stream()
                    .filter(group::isHeldBy)
                    .filter(node -> answering.contains(node.nodeId()))
                    .map(node -> STORED.askAll(calls, List.of(node), group.name()).join())
                    .flatMap(replies -> replies.values().stream())
                    .findFirst());
  }

  private Optional<StoredBytes> counted(Group group) {
    try {
      return groups.stream()
          .filter(rows -> rows.group().equals(group.name()) && group.isHeldBy(members.self()))
          .findFirst()
          .map(StoredBytes::of);
    } catch (IncompleteListException building) {
      return Optional.empty();
    }
  }
}
