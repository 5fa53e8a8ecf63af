package coffer.node.cluster.recover;

import coffer.node.peer.Member;
import coffer.node.peer.PeerCalls;
import coffer.node.peer.PeerHandler.Answer;
import coffer.node.peer.UnauthenticatedHandler;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.NullMarked;

/**
 * A running member's confirmation that a node is fenced, and that its root key is not the last
 * copy. The certificate of a fenced node opens no call, so this one needs none. It tells nothing to
 * a caller that does not know both the node's id and the key's fingerprint. The answer counts
 * because the member has shown its own certificate.
 *
 * @param rootKeys the fingerprints of the member's root key and of those that it has replaced
 */
@NullMarked
public record KeyWitness(Fence fence, List<String> rootKeys) implements UnauthenticatedHandler {
  /** The body is {@code NODE-ID FINGERPRINT}. */
  public static final String PATH = "/fenced/key";

  private static final Duration TIMEOUT = Duration.ofSeconds(5);

  @Override
  public CompletionStage<Answer> handle(InetAddress from, byte[] body) {
    var words = new String(body, StandardCharsets.UTF_8).split(" ", -1);
    // A member that is fenced itself may be about to erase its own key.
    boolean confirms =
        words.length == 2
            && fence.refusal().isEmpty()
            && fence.shutsOut(words[0])
            && rootKeys.contains(words[1]);
    return CompletableFuture.completedStage(
        confirms ? new Answer.Whole(new byte[0]) : new Answer.Refused(404, "not confirmed"));
  }

  /** Asks the members side by side, for a fenced node, and erases if one confirms. Blocks. */
  public static void eraseIfConfirmed(
      KeyErasure erasure, String nodeId, Fence own, List<Member> members, PeerCalls calls) {
    var body = (nodeId + " " + erasure.fingerprint()).getBytes(StandardCharsets.UTF_8);
    var answers =
        members.stream()
            .filter(member -> !Fence.covers(own.ids(), member))
            .map(member -> calls.call(member, PATH, body, TIMEOUT))
            .map(call -> call.handle((_, failure) -> failure == null).toCompletableFuture())
            .toList();
    erasure.runIfKeyIsAmong(
        answers.stream().anyMatch(CompletableFuture::join)
            ? List.of(erasure.fingerprint())
            : List.of());
  }
}
