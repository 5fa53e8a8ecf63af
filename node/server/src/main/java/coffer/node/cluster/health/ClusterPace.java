package coffer.node.cluster.health;

import coffer.node.cluster.check.NodePace;
import coffer.node.cluster.check.Question;
import coffer.node.cluster.status.StatusPage;
import coffer.node.peer.Member;
import coffer.node.peer.Members;
import coffer.node.peer.PeerCalls;
import coffer.node.peer.PeerException;
import coffer.node.peer.PeerHandler;
import coffer.node.runtime.pace.Pacing;
import coffer.stage.StageFailure;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The calls between nodes about their pace, both sides: for the latency of their clients, and for
 * their limits. Never blocks.
 */
final class ClusterPace implements PeerHandler, Pacing.Peers {
  static final String PATH = "/pace/";

  private static final String LOAD = "load";
  private static final String LIMITS = "limits";
  private static final byte[] NOTHING = {};
  private static final Duration LOAD_TIMEOUT = Duration.ofSeconds(2);
  private static final Duration LIMITS_TIMEOUT = Duration.ofSeconds(5);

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

  @Override
  public CompletionStage<Answer> handle(Call call) {
    return CompletableFuture.completedStage(
        switch (call.path()) {
          case LOAD -> new Answer.Whole(pacing.report());
          case LIMITS ->
              new Answer.Whole(json(own(StatusPage.parse(call.body(), Question.Pace.class))));
          default -> new Answer.Refused(404, "unknown call");
        });
  }

  @Override
  public CompletionStage<Map<String, byte[]>> reports() {
    return all(others().filter(calls::reachable), this::report)
        .thenApply(
            reports ->
                reports.stream()
                    .flatMap(Optional::stream)
                    .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue)));
  }

  private CompletionStage<Optional<Map.Entry<String, byte[]>>> report(Member node) {
    return calls
        .call(node, PATH + LOAD, NOTHING, LOAD_TIMEOUT)
        .thenApply(Optional::of)
        .exceptionally(failure -> wasReached(failure) ? Optional.of(NOTHING) : Optional.empty())
        .thenApply(answer -> answer.map(report -> Map.entry(node.nodeId(), report)));
  }

  /** This node's answer comes first. */
  CompletionStage<NodePace.All> answer(Question.Pace asked) {
    var first = own(asked);
    var others =
        others().filter(node -> asked.all()).sorted(Comparator.comparing(StatusPage::place));
    return all(others, node -> ask(node, asked))
        .thenApply(
            rest -> new NodePace.All(Stream.concat(Stream.of(first), rest.stream()).toList()));
  }

  private NodePace own(Question.Pace asked) {
    return own.answer(StatusPage.place(members.self()), asked);
  }

  private CompletionStage<NodePace> ask(Member node, Question.Pace asked) {
    return calls
        .call(node, PATH + LIMITS, json(asked), LIMITS_TIMEOUT)
        .thenApply(answer -> StatusPage.parse(answer, NodePace.class))
        .exceptionally(_ -> new NodePace(StatusPage.place(node), null, "it does not answer"));
  }

  private Stream<Member> others() {
    var self = members.self().nodeId();
    return members.all().stream().filter(node -> !node.nodeId().equals(self));
  }

  private static <T> CompletionStage<List<T>> all(
      Stream<Member> nodes, Function<Member, CompletionStage<T>> call) {
    var asked = nodes.map(node -> call.apply(node).toCompletableFuture()).toList();
    return CompletableFuture.allOf(asked.toArray(CompletableFuture[]::new))
        .thenApply(done -> asked.stream().map(CompletableFuture::resultNow).toList());
  }

  private static boolean wasReached(Throwable failure) {
    return StageFailure.cause(failure) instanceof PeerException failed
        && failed.kind() != PeerException.Kind.UNREACHED;
  }

  private static byte[] json(Object value) {
    return StatusPage.json(value).getBytes(StandardCharsets.UTF_8);
  }
}
