package coffer.node.storage.repair;

import static org.junit.jupiter.api.Assertions.assertEquals;

import coffer.node.storage.MemoryCluster;
import coffer.node.storage.MemoryCluster.Node;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

/** Node 0 leads a group that node 1 holds too, and whose blobs go to nodes 0 to 2. */
final class BlobNoticesTest {
  private static final String GROUP = MemoryCluster.OBJECTS;

  private final MemoryCluster cluster = new MemoryCluster(1, 4);
  private final Node storing = cluster.node(2);
  private final BlobNotices notices = new BlobNotices(cluster.node(0), cluster.network);
  private final List<String> told = new ArrayList<>();

  BlobNoticesTest() {
    cluster.layOut("012", "", "");
    cluster.objectsOn = List.of(cluster.node(0), cluster.node(1));
    for (var node : cluster.nodes) {
      int number = cluster.nodes.indexOf(node);
      node.serve(
          BlobNotices.responders(
              (scope, blob) -> told.add(number + " " + scope.id() + " " + blob),
              () -> told.add(number + " gap")));
    }
  }

  private List<String> send() {
    told.clear();
    notices.send(_ -> true);
    return told.stream().sorted().toList();
  }

  private String apply() {
    var blob = storing.disk.newBlobId(OptionalLong.of(1));
    notices.applied(GROUP, blob);
    return blob;
  }

  @Test
  void newLeaderTellsOfAGapAndThenOnlyTheHoldersWithoutRows() {
    apply();
    assertEquals(List.of("2 gap", "3 gap"), send());
    var blob = apply();
    assertEquals(List.of("2 region " + blob), send());
    assertEquals(List.of(), send());

    notices.send(_ -> false);
    apply();
    assertEquals(List.of("2 gap", "3 gap"), send());
  }

  @Test
  void clusterInWhichAllNodesHaveTheRowsSendsNothing() {
    cluster.objectsOn = List.of();
    cluster.network.beforeCall = (_, path) -> told.add(path);
    assertEquals(List.of(), send());
    notices.applied("region", apply());
    assertEquals(List.of(), send());
  }

  @Test
  void noticeThatFailsOrCannotBeSentBecomesAGap() {
    send();
    storing.down = true;
    apply();
    assertEquals(List.of(), send());
    storing.down = false;
    assertEquals(List.of("2 gap"), send());

    storing.silent = true;
    apply();
    assertEquals(List.of(), send());
    storing.silent = false;
    assertEquals(List.of("2 gap"), send());
  }

  @Test
  void slowNodeGetsOneCallAndABoundedQueue() {
    send();
    storing.hangs = _ -> true;
    var blob = apply();
    send();
    for (int more = 0; more <= BlobNotices.BLOBS_MAX; more++) {
      notices.applied(GROUP, blob);
    }
    send();
    assertEquals(1, storing.hanging.size());
    storing.resume();
    assertEquals(List.of("2 gap"), send());
  }
}
