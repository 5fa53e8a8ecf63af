package coffer.node.cluster.recover;

import coffer.node.peer.Member;
import coffer.node.peer.PeerCalls;
import coffer.node.peer.PeerPath;
import coffer.node.peer.PeerRefusal;
import coffer.node.peer.Responder;
import coffer.node.peer.route.BodyCodec;
import coffer.node.peer.route.Nothing;
import coffer.node.peer.route.PeerRoute;
import java.time.Duration;
import java.util.List;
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
public record KeyWitness(Fence fence, List<String> rootKeys) {
  static final PeerRoute<Claim, Nothing> CONFIRM =
      new PeerRoute<>(
          PeerPath.KEY_WITNESS,
          BodyCodec.TEXT.as(Claim::text, Claim::parse),
          BodyCodec.TEXT.as(_ -> "", KeyWitness::requireEmpty),
          Duration.ofSeconds(5));

  /** That a node is fenced, and that a member has the root key with this fingerprint. */
  record Claim(String nodeId, String rootKey) {
    String text() {
      return nodeId + " " + rootKey;
    }

    static Claim parse(String text) {
      var words = text.split(" ", 2);
      return new Claim(words[0], words[1]);
    }
  }

  /** Release 0.5.0 lacks this call, and answers it as one for the {@link Fence}, with a list. */
  private static Nothing requireEmpty(String reply) {
    if (!reply.isEmpty()) {
      throw new IllegalArgumentException("not a confirmation");
    }
    return Nothing.NOTHING;
  }

  public Responder responder() {
    return CONFIRM.answerNow(
        (_, claim) -> {
          // A member that is fenced itself may be about to erase its own key.
          if (fence.refusal().isPresent()
              || !fence.shutsOut(claim.nodeId())
              || !rootKeys.contains(claim.rootKey())) {
            throw PeerRefusal.NOT_FOUND.because("not confirmed");
          }
          return Nothing.NOTHING;
        });
  }

  /** Asks the members side by side, for a fenced node, and erases if one confirms. Blocks. */
  public static void eraseIfConfirmed(
      KeyErasure erasure, String nodeId, Fence own, List<Member> members, PeerCalls calls) {
    var unfenced = members.stream().filter(member -> !Fence.covers(own.ids(), member)).toList();
    var replies = CONFIRM.askAll(calls, unfenced, new Claim(nodeId, erasure.fingerprint())).join();
    erasure.runIfKeyIsAmong(
        replies.values().isEmpty() ? List.of() : List.of(erasure.fingerprint()));
  }
}
