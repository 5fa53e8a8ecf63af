package coffer.node.peer;

import coffer.node.peer.PeerHandler.Answer;
import coffer.node.peer.PeerHandler.Call;
import java.net.InetAddress;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;

/** Calls to responders without a network, for tests. */
public final class Responders {
  /** A caller, for tests in which it does not matter. */
  public static final PeerCaller SOME_NODE = caller("n");

  private Responders() {}

  public static PeerCaller caller(String nodeId) {
    return new PeerCaller(nodeId, PeerNode.ZONE, InetAddress.getLoopbackAddress());
  }

  /** Hands a call to the responder of its path, and refuses it if there is none. */
  public static CompletionStage<Answer> handle(
      List<Responder> responders, PeerCaller caller, String target, byte[] body) {
    var path = PeerPath.of(target).orElseThrow();
    return responders.stream()
        .filter(responder -> responder.path() == path)
        .findFirst()
        .map(
            responder ->
                responder
                    .handler()
                    .handle(new Call(caller, target.substring(path.text().length()), body)))
        .orElseGet(
            () -> CompletableFuture.completedStage(new Answer.Refused(PeerRefusal.STARTING)));
  }

  /** Waits for the answer of one responder to a call without a tail. */
  public static Answer answer(Responder responder, byte[] body) {
    return responder.handler().handle(new Call(SOME_NODE, "", body)).toCompletableFuture().join();
  }

  /** As {@link #handle}, with the outcome that a caller sees. */
  public static CompletionStage<byte[]> call(
      List<Responder> responders, String target, byte[] body) {
    return handle(responders, SOME_NODE, target, body).thenApply(Responders::body);
  }

  /** The body of an answer; throws what a caller gets for a refusal. */
  public static byte[] body(Answer answer) {
    return switch (answer) {
      case Answer.Whole(var bytes) -> bytes;
      case Answer.Refused(var refusal, var detail) -> throw PeerException.of(refusal, detail);
      case Answer.Streamed _ -> throw new IllegalStateException("a streamed answer");
    };
  }

  /** The HTTP status of an answer. */
  public static int status(Answer answer) {
    return answer instanceof Answer.Refused refused ? refused.refusal().status() : 200;
  }

  /** One handler for all paths that need a certificate. The tail of its calls is the whole path. */
  public static List<Responder> everywhere(PeerHandler handler) {
    return Stream.of(PeerPath.values())
        .filter(path -> path != PeerPath.PING && path.access() != PeerPath.Access.ANYONE)
        .map(
            path ->
                new Responder(
                    path,
                    call ->
                        handler.handle(
                            new Call(call.caller(), path.text() + call.tail(), call.body()))))
        .toList();
  }
}
