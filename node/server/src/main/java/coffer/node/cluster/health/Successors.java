package coffer.node.cluster.health;

import coffer.node.cluster.report.NodeFindings;
import coffer.node.cluster.report.NodeReport;
import coffer.node.cluster.report.Reports;
import coffer.node.peer.Member;
import coffer.node.peer.placement.GroupDirectory;
import coffer.node.peer.placement.Scope;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Finds in the nodes' reports a voter that would serve a group better than its leader. Pure. */
final class Successors {
  /**
   * Another voter that answers Raft.
   *
   * @param linked whether calls pass between it and the leader, in both directions
   * @param brokenLinks the number of the group's nodes that it is not linked to; empty if unknown
   */
  record Voter(String raftPeer, boolean linked, Optional<Long> brokenLinks) {}

  private Successors() {}

  /** Whether the group's leader takes writes only while its node has the region's latest keys. */
  static boolean needsRegion(String group) {
    return group.equals(GroupDirectory.OBJECTS);
  }

  /**
   * @param unlinked ids of the nodes that exchange no calls with the leader
   * @param lacksKeys whether the leader can take no write at all, for lack of recent keys
   * @param voters the number of all voters, with the leader
   * @param answering the Raft peer ids of the other voters that answer Raft
   */
  static Optional<String> better(
      String group,
      Reports reports,
      List<String> unlinked,
      boolean lacksKeys,
      int voters,
      List<String> answering) {
    // All nodes of the scope call the leader, also those that have no replica.
    var callers =
        reports.map().directory().find(group).stream()
            .flatMap(found -> found.scope().among(reports.members()).stream())
            .toList();
    Function<List<String>, Long> countCallers =
        ids -> callers.stream().map(Member::nodeId).filter(ids::contains).count();
    var others = new ArrayList<Voter>();
    for (var node : callers) {
      if (answering.contains(node.raftPeer())) {
        var brokenLinks =
            Optional.ofNullable(reports.byNode().get(node.nodeId()))
                .filter(report -> !reports.recency().slow().contains(report.id()))
                .map(NodeReport::findings)
                .filter(found -> canLead(group, found))
                .map(found -> found.progress().unlinked())
                .map(countCallers);
        boolean linked = !unlinked.contains(node.nodeId());
        others.add(new Voter(node.raftPeer(), linked, brokenLinks));
      }
    }
    long unserved = lacksKeys ? callers.size() : countCallers.apply(unlinked);
    return betterLeader(voters, unserved, others);
  }

  /**
   * A voter through which more nodes could write: one with fewer broken links, or one of a majority
   * that only Raft reaches.
   *
   * @param voters the number of all voters, with the leader
   * @param brokenLinks those of the leader
   */
  static Optional<String> betterLeader(int voters, long brokenLinks, List<Voter> others) {
    var unlinked = others.stream().filter(voter -> !voter.linked()).toList();
    return others.stream()
        .filter(voter -> voter.brokenLinks().orElse(brokenLinks) < brokenLinks)
        .min(Comparator.comparing(voter -> voter.brokenLinks().orElseThrow()))
        .or(() -> unlinked.stream().filter(_ -> 2 * unlinked.size() > voters).findFirst())
        .map(Voter::raftPeer);
  }

  private static boolean canLead(String group, NodeFindings found) {
    var progress = found.progress();
    return !found.diskFull()
        && progress.keepsUpWith(group)
        && (!needsRegion(group) || progress.keepsUpWith(new Scope.Region().id()));
  }
}
