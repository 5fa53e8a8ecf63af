package coffer.node.start;

import coffer.node.cluster.status.StatusPage;
import coffer.node.config.NodeConfiguration;
import coffer.node.config.SharedSettings;
import coffer.node.config.StartException;
import coffer.node.peer.Member;
import coffer.node.peer.PeerCalls;
import coffer.node.peer.PeerHandler;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;

/** The {@link SharedSettings#ESSENTIAL} settings, which a node compares before it joins. */
record EssentialSettings(Map<String, String> values) implements PeerHandler {
  static final String PATH = "/settings";

  private static final Duration TIMEOUT = Duration.ofSeconds(5);

  static EssentialSettings of(NodeConfiguration settings) {
    return new EssentialSettings(SharedSettings.essential(settings));
  }

  @Override
  public CompletionStage<Answer> handle(Call call) {
    return CompletableFuture.completedStage(
        new Answer.Whole(StatusPage.json(this).getBytes(StandardCharsets.UTF_8)));
  }

  /**
   * Asks the members. One that is misconfigured itself does not keep new nodes out. Blocks.
   *
   * @throws StartException if none answers, or most of those that do have another value
   */
  void requireSameAs(List<Member> members, PeerCalls calls) {
    var questions = members.stream().map(member -> ask(member, calls)).toList();
    var answers = questions.stream().flatMap(question -> question.join().stream()).toList();
    if (answers.isEmpty()) {
      throw new StartException(
          "the cluster has not admitted this node: no member answers at its cluster address");
    }
    values.forEach(
        (name, own) -> {
          var theirs =
              answers.stream().flatMap(one -> Stream.ofNullable(one.values.get(name))).toList();
          var different = theirs.stream().filter(value -> !value.equals(own)).toList();
          if (2 * different.size() > theirs.size()) {
            throw new StartException(
                ("this node has the %s %s, but the cluster has %s, so objects would be unreadable"
                        + " through it. Correct the setting %s, and join again")
                    .formatted(name, own, different.getFirst(), name));
          }
        });
  }

  private static CompletableFuture<Optional<EssentialSettings>> ask(
      Member member, PeerCalls calls) {
    return calls
        .call(member, PATH, new byte[0], TIMEOUT)
        .thenApply(answer -> Optional.of(StatusPage.parse(answer, EssentialSettings.class)))
        .exceptionally(_ -> Optional.empty())
        .toCompletableFuture();
  }
}
