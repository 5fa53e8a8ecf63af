package coffer.node.storage.repair;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import coffer.node.peer.FakePeerCalls;
import coffer.node.peer.PeerException;
import coffer.node.peer.placement.ClusterView;
import coffer.node.storage.MemoryCluster;
import coffer.node.storage.piece.Pieces;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

final class RepairCallsTest {
  @Test
  void slowNodeIsNotTakenForOneWithoutDrives() {
    var cluster = new MemoryCluster(1, 2);
    var self = cluster.nodes.getFirst();
    var slow = cluster.nodes.getLast();
    var view = ClusterView.hashed(self);
    var pieces = new Pieces(self.disk, self.calls, self);
    FakePeerCalls afterTenSeconds =
        (_, _, _, timeout) ->
            timeout.compareTo(Duration.ofSeconds(10)) > 0
                ? CompletableFuture.completedStage("3\n0".getBytes(UTF_8))
                : CompletableFuture.failedStage(new PeerException.Unanswered("timed out"));
    var calls = new RepairCalls(afterTenSeconds, view, new RepairHandler(self.disk, view, null));

    slow.hangs = _ -> true;
    var _ = pieces.at(slow.member, List.of("03" + "0".repeat(30)));
    slow.timeOut();
    assertFalse(pieces.usable(slow.member), "a call for chunks has timed out");
    assertEquals(3, calls.drives().writable(slow.member.nodeId()));
  }
}
