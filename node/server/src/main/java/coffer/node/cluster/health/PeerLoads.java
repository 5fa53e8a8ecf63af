package coffer.node.cluster.health;

import coffer.node.peer.Members;
import coffer.node.peer.PeerCalls;
import coffer.node.peer.PeerException;
import coffer.node.peer.PeerPath;
import coffer.node.peer.route.BodyCodec;
import coffer.node.peer.route.Nothing;
import coffer.node.peer.route.PeerRoute;
import coffer.node.runtime.pace.Pacing;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletionStage;

/** The questions to other nodes for the latency of their clients. Never blocks. */
public record PeerLoads(Members members, PeerCalls calls) implements Pacing.Peers {
  /** The reply is read by {@link Pacing}, which compares it with the node's last one. */
  static final PeerRoute<Nothing, byte[]> LOAD =
      new PeerRoute<>(PeerPath.LOAD, BodyCodec.EMPTY, BodyCodec.BYTES, Duration.ofSeconds(2));

  @Override
  public CompletionStage<Map<String, byte[]>> reports() {
    var nodes = members.others().stream().filter(calls::reachable).toList();
    return LOAD.askAll(calls, nodes, Nothing.NOTHING)
        .thenApply(
            replies -> {
              var reports = new HashMap<>(replies.byNodeId());
              for (var failed : replies.failures()) {
                if (!(failed.failure() instanceof PeerException.Unreached)) {
                  reports.put(failed.node().nodeId(), new byte[0]);
                }
              }
              return reports;
            });
  }
}
