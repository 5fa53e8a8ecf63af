package coffer.node.cluster.health;

import coffer.node.cluster.check.NodePace;
import coffer.node.cluster.check.Question;
import coffer.node.peer.Member;
import coffer.node.peer.Members;
import coffer.node.peer.PeerCalls;
import coffer.node.peer.PeerPath;
import coffer.node.peer.Responder;
import coffer.node.peer.route.BodyCodec;
import coffer.node.peer.route.PeerRoute;
import coffer.node.runtime.pace.Pacing;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;

/**
 * The answers of a node about its pace, and its questions for the limits of the others. Never
 * blocks.
 */
final class ClusterPace {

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
        PeerLoads.LOAD.answerNow((_, _) -> pacing.report()),
        LIMITS.answerNow((_, asked) -> own(asked)));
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
