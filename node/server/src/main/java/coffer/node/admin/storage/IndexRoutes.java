package coffer.node.admin.storage;

import coffer.admin.AdminApi;
import coffer.admin.AdminCall;
import coffer.admin.AdminException;
import coffer.admin.AdminNode;
import coffer.admin.AdminRoute;
import coffer.node.cluster.status.ClusterStatus;
import coffer.node.cluster.status.IndexNodes;
import coffer.node.cluster.status.IndexNodes.OlderBuckets;
import coffer.node.cluster.topology.VoterPolicy;
import coffer.node.index.GroupRows;
import coffer.node.index.IndexNode;
import coffer.node.peer.Member;
import coffer.node.peer.placement.ChosenGroup;
import coffer.node.peer.placement.ChosenGroups;
import coffer.node.peer.placement.GroupDirectory;
import coffer.node.peer.placement.Scope;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The operations that choose and show the index nodes. They only store the choice, which the nodes
 * then carry out. Any node answers them.
 *
 * @param status blocks
 */
public record IndexRoutes(IndexNode index, Supplier<ClusterStatus> status) {
  private static final Logger LOG = LoggerFactory.getLogger(IndexRoutes.class);

  /** The nodes change the same row as they go through their steps. */
  private static final int ATTEMPTS = 10;

  /**
   * The index nodes that the cluster is to have.
   *
   * @param nodes by any of their names; empty to leave the choice to Coffer
   * @param count how many Coffer is to choose
   */
  public record Choice(List<String> nodes, @Nullable Integer count) {
    public Choice {
      if (nodes.isEmpty() == (count == null)) {
        throw new IllegalArgumentException("name the index nodes or give their number, not both");
      }
      int size = count == null ? nodes.size() : count;
      if (size != VoterPolicy.FEW && size != VoterPolicy.MANY) {
        throw new IllegalArgumentException("a cluster has three or five index nodes");
      }
    }
  }

  public static final AdminRoute<AdminRoute.None, IndexNodes> SHOW =
      AdminRoute.get("index", "GetIndexNodes", AdminRoute.None.class, IndexNodes.class);
  public static final AdminRoute<Choice, IndexNodes> SET =
      AdminRoute.post("index/set", "SetIndexNodes", Choice.class, IndexNodes.class);
  public static final AdminRoute<AdminRoute.None, IndexNodes> CANCEL =
      AdminRoute.post("index/cancel", "CancelIndexNodes", AdminRoute.None.class, IndexNodes.class);

  public void addTo(AdminApi api) {
    api.add(SHOW, (_, _) -> show());
    api.add(SET, this::set);
    api.add(CANCEL, (_, _) -> change(IndexRoutes::cancelled));
  }

  /** An outdated row could show the choice before the last as settled. */
  private IndexNodes show() {
    var row = index.members().isEmpty() ? ChosenGroups.NONE : index.groupChanges().current();
    var shown = IndexNodes.of(row, status.get());
    return shown.state() == IndexNodes.State.READY ? shown.with(olderBuckets()) : shown;
  }

  private OlderBuckets olderBuckets() {
    var count = new AtomicLong();
    var first = new ArrayList<String>();
    GroupRows.of(index)
        .getFirst()
        .buckets()
        .forEach(
            bucket -> {
              if (count.incrementAndGet() <= OlderBuckets.NAMES_MAX) {
                first.add(bucket.name());
              }
            });
    return new OlderBuckets(count.get(), first);
  }

  private IndexNodes set(Choice asked, AdminCall call) {
    requireCluster();

    var named =
        asked.nodes().stream().map(word -> AdminNode.named(word, call.nodes()).id()).toList();
    var alive =
        status.get().nodes().stream()
            .filter(ClusterStatus.Node::alive)
            .map(ClusterStatus.Node::id)
            .collect(Collectors.toSet());
    return change(
        present -> {
          var before = present.map(ChosenGroup::chosen).orElse(Set.of());
          var members = index.view().all();
          var count = asked.count();
          return choosing(
              present,
              count == null
                  ? checked(named, before, members, alive)
                  : picked(count, before, members, alive));
        });
  }

  static ChosenGroup choosing(Optional<ChosenGroup> present, Set<String> nodeIds) {
    if (present.filter(group -> group.state() == ChosenGroup.State.CANCELLED).isPresent()) {
      throw AdminException.conflict(
          "the last choice is still being taken back: coffer index status shows what is left");
    }
    return present
        .map(group -> group.choosing(nodeIds))
        .orElseGet(() -> ChosenGroup.planned(GroupDirectory.OBJECTS, new Scope.Region(), nodeIds));
  }

  /** A node that is down may stay an index node, but cannot become one. */
  static Set<String> checked(
      List<String> named, Set<String> before, List<Member> members, Set<String> alive) {
    var nodeIds = Set.copyOf(named);
    if (nodeIds.size() < named.size()) {
      throw AdminException.invalid("a node is named twice");
    }
    for (var node : members) {
      var id = node.nodeId();
      if (nodeIds.contains(id) && !before.contains(id) && !alive.contains(id)) {
        throw AdminException.conflict(
            "node %s does not answer, so it cannot become an index node".formatted(node.label()));
      }
    }
    return nodeIds;
  }

  static Set<String> picked(
      int count, Set<String> before, List<Member> members, Set<String> alive) {
    var candidates =
        members.stream()
            .filter(node -> node.state() == Member.State.ACTIVE && alive.contains(node.nodeId()))
            .toList();
    var picked = VoterPolicy.indexNodes(candidates, count, before);
    if (picked.size() < count) {
      throw AdminException.conflict(
          candidates.size() < count
              ? "%d index nodes need as many nodes that are active and answer, and there are %d"
                  .formatted(count, candidates.size())
              : "%d index nodes would have their majority in one zone: name them to accept that"
                  .formatted(count));
    }
    return picked.stream().map(Member::nodeId).collect(Collectors.toSet());
  }

  static ChosenGroup cancelled(Optional<ChosenGroup> present) {
    var group = present.orElseThrow(() -> AdminException.conflict("no index nodes are chosen"));
    if (group.isReady()) {
      throw AdminException.conflict(
          "the index nodes take buckets already, which cannot be undone. To take back a move,"
              + " choose the earlier nodes again with coffer index set");
    }
    return group.with(ChosenGroup.State.CANCELLED);
  }

  private IndexNodes change(Function<Optional<ChosenGroup>, ChosenGroup> step) {
    requireCluster();
    var changes = index.groupChanges();
    for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
      var row = changes.current();
      var group = step.apply(row.find(GroupDirectory.OBJECTS));
      if (changes.store(row.with(group))) {
        LOG.info(
            "an operator has chosen the index nodes {}",
            group.state() == ChosenGroup.State.CANCELLED ? Set.of() : group.chosen());
        return show();
      }
    }
    throw AdminException.unavailable("the index nodes keep changing: try again");
  }

  private void requireCluster() {
    if (index.members().isEmpty()) {
      throw AdminException.conflict("this is a standalone node, which holds its whole index");
    }
  }
}
