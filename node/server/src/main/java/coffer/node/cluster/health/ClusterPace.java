package coffer.node.cluster.health;

import coffer.node.cluster.check.NodePace;
import coffer.node.cluster.check.Question;
import coffer.node.peer.Member;
import coffer.node.peer.Members;
import coffer.node.peer.PeerCalls;
import coffer.node.peer.PeerException;
import coffer.node.peer.PeerPath;
import coffer.node.peer.Responder;
import coffer.node.peer.route.BodyCodec;
import coffer.node.peer.route.Nothing;
import coffer.node.peer.route.PeerRoute;
import coffer.node.runtime.pace.Pacing;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;

/**
 * The calls between nodes about their pace, both sides: for the latency of their clients, and for
 * their limits. Never blocks.
 */
final class ClusterPace implements Pacing.Peers {
  /** The reply is read by {@link Pacing}, which compares it with the node's last one. */
  private static final PeerRoute<Nothing, byte[]> LOAD =
      new PeerRoute<>(PeerPath.LOAD, BodyCodec.EMPTY, BodyCodec.BYTES, Duration.ofSeconds(2));

  private static final PeerRoute<Question.Pace, NodePace> LIMITS =
      new PeerRoute<>(
          PeerPath.PACE,
          BodyCodec.json(Question.Pace.class),
          BodyCodec.json(NodePace.class),
          Duration.ofSeconds(5));

  private final Pacing pacing;
  private final OwnPace own;
  private final Members members;
  private final PeerCalls calls;

  ClusterPace(Pacing pacing, Members members, PeerCalls calls) {
    this.pacing = pacing;
    this.members = members;
    this.calls = calls;
    own = new OwnPace(pacing);
  }

  List<Responder> responders() {
    return List.of(
        LOAD.answerNow((_, _) -> pacing.report()), LIMITS.answerNow((_, asked) -> own(asked)));
  }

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

  /** This node's answer comes first. */
  CompletionStage<NodePace.All> answer(Question.Pace asked) {
    var first = own(asked);
    var others =
        members.others().stream()
            .filter(_ -> asked.all())
            .sorted(Comparator.comparing(Member::label))
            .toList();
    return LIMITS
        .askAll(calls, others, asked)
        .thenApply(replies -> replies.map((_, pace) -> pace, (node, _) -> silent(node)))
        .thenApply(
            rest -> new NodePace.All(Stream.concat(Stream.of(first), rest.stream()).toList()));
  }

  private NodePace own(Question.Pace asked) {
    return own.answer(members.self().label(), asked);
  }

  private static NodePace silent(Member node) {
    return new NodePace(node.label(), null, "it does not answer");
  }
}
