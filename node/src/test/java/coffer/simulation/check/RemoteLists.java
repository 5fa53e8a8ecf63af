package coffer.simulation.check;

import coffer.node.index.GroupBlobList;
import coffer.node.index.GroupBlobLists;
import coffer.node.index.GroupRows;
import coffer.node.index.IndexNode;
import coffer.node.peer.partition.Share;
import coffer.node.peer.partition.remote.ListComparison;
import coffer.node.peer.partition.remote.Purpose;
import coffer.node.peer.placement.GroupDirectory;
import coffer.simulation.cluster.SimulatedCluster;
import coffer.simulation.cluster.Time;
import coffer.simulation.cluster.Violation;
import coffer.simulation.scheduler.Scheduler;
import coffer.stage.Reason;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;

/**
 * Compares a node's own list of a group's blobs with what the other nodes tell it, as they would
 * tell a node without the rows.
 */
public record RemoteLists(SimulatedCluster cluster, Coverage coverage) {
  private static final Duration ANSWER_MAX = Duration.ofMinutes(5);

  /** Compares once, while faults may be in force. To give no answer is right then. */
  public void compare() {
    for (var purpose : Purpose.values()) {
      Time.poll(Duration.ZERO, () -> silence(purpose));
    }
  }

  /** Requires that a healthy cluster answers, even by the rules of the sweep. */
  public void requireAnswers() {
    Time.require("other nodes tell their lists of blobs", ANSWER_MAX, () -> silence(Purpose.SWEEP));
  }

  /** Returns why there was no answer, and fails the run if there was a wrong one. */
  private List<String> silence(Purpose purpose) {
    var node = cluster.any();
    return node.serves()
        ? node.run(process -> compare(process.get(IndexNode.class), purpose))
        : node.absence();
  }

  private List<String> compare(IndexNode index, Purpose purpose) {
    ListComparison.Result result;
    try {
      result = comparison(index, group(index), purpose).compare();
    } catch (IllegalStateException unanswered) {
      coverage.reached("check: a remote list for " + purpose + " gave no answer");
      return List.of(Reason.of(unanswered));
    }
    Violation.unlessEmpty("remote and local lists of blobs agree", result.disagreements());
    coverage.reached(
        "check: a remote list for "
            + purpose
            + (result.exact() ? " equalled the own" : " had all lasting blobs"));
    return List.of();
  }

  /** An index node compares the list of its own group in half of the cases. */
  private static String group(IndexNode index) {
    return index.holds(GroupDirectory.OBJECTS) && Scheduler.current().random().nextBoolean()
        ? GroupDirectory.OBJECTS
        : "region";
  }

  private static ListComparison comparison(IndexNode index, String group, Purpose purpose) {
    var rows =
        GroupRows.of(index).stream().filter(of -> of.group().equals(group)).findAny().orElseThrow();
    var others = new HashSet<>(index.directory().find(rows.group()).orElseThrow().holders());
    others.remove(index.view().self().nodeId());
    var applier = index.replica(group).orElseThrow().rows();
    return new ListComparison(
        new GroupBlobList(rows, group.equals("region") ? index::regionCaughtUp : index::caughtUp),
        () -> applier.applied().index(),
        GroupBlobLists.remote(
            index, new GroupDirectory.Group(rows.group(), rows.scope(), others), purpose),
        Share.of(index.view()));
  }
}
