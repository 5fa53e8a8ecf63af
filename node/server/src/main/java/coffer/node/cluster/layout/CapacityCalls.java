package coffer.node.cluster.layout;

import coffer.node.cluster.status.StatusPage;
import coffer.node.index.GroupRows;
import coffer.node.index.record.NodeCapacity;
import coffer.node.peer.Member;
import coffer.node.peer.Members;
import coffer.node.peer.PeerCalls;
import coffer.node.peer.PeerHandler;
import coffer.node.peer.partition.IncompleteListException;
import coffer.node.peer.placement.GroupDirectory.Group;
import coffer.node.peer.placement.Placement;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** The calls between nodes for what they hold and can hold, both sides. Bodies are JSON. */
final class CapacityCalls implements PeerHandler {
  static final String PATH = "/layout/";
  private static final String CAPACITY = "capacity";
  private static final String STORED = "stored/";
  private static final byte[] NOTHING = {};
  private static final Duration CAPACITY_TIMEOUT = Duration.ofSeconds(2);
  private static final Duration STORED_TIMEOUT = Duration.ofSeconds(20);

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

  @Override
  public CompletionStage<Answer> handle(Call call) {
    if (call.path().equals(CAPACITY)) {
      return CompletableFuture.completedStage(json(own.get()));
    }
    return CompletableFuture.supplyAsync(
        () ->
            groups.stream()
                .filter(rows -> call.path().equals(STORED + rows.group()))
                .findFirst()
                .map(rows -> json(StoredBytes.of(rows)))
                .orElseGet(() -> new Answer.Refused(404, "unknown call")),
        Thread::startVirtualThread);
  }

  private static Answer json(Object value) {
    return new Answer.Whole(StatusPage.json(value).getBytes(StandardCharsets.UTF_8));
  }

  /** The capacities of the nodes that answer, by id. Blocks for two seconds at most. */
  Map<String, NodeCapacity> capacities() {
    var asked = new HashMap<String, CompletableFuture<Optional<NodeCapacity>>>();
    for (var node : members.all()) {
      if (!isSelf(node) && node.state() != Member.State.JOINING) {
        asked.put(node.nodeId(), ask(node, CAPACITY, CAPACITY_TIMEOUT, NodeCapacity.class));
      }
    }
    var answers = new HashMap<String, NodeCapacity>();
    answers.put(members.self().nodeId(), own.get());
    asked.forEach((nodeId, answer) -> answer.join().ifPresent(one -> answers.put(nodeId, one)));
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
                members.all().stream()
                    .filter(group::isHeldBy)
                    .filter(node -> !isSelf(node) && answering.contains(node.nodeId()))
                    .map(
                        node -> ask(node, STORED + group.name(), STORED_TIMEOUT, StoredBytes.class))
                    .flatMap(answer -> answer.join().stream())
                    .findFirst());
  }

  /** As {@link Region#unreachable}. Never blocks. */
  Set<String> unreachable() {
    return members.all().stream()
        .filter(node -> !isSelf(node) && !calls.reachable(node))
        .map(Member::nodeId)
        .collect(Collectors.toSet());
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

  private boolean isSelf(Member node) {
    return Placement.same(node, members.self());
  }

  private <T> CompletableFuture<Optional<T>> ask(
      Member node, String path, Duration timeout, Class<T> type) {
    return calls
        .call(node, PATH + path, NOTHING, timeout)
        .thenApply(answer -> Optional.of(StatusPage.parse(answer, type)))
        .exceptionally(_ -> Optional.empty())
        .toCompletableFuture();
  }
}
