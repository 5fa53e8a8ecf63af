package coffer.node.peer.route;

import coffer.node.peer.Member;
import coffer.node.peer.PeerCalls;
import coffer.node.peer.PeerHandler.Answer;
import coffer.node.peer.PeerHandler.BodyWriter;
import coffer.node.peer.PeerPath;
import coffer.node.peer.Responder;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * A call between nodes whose reply is a stream of any length. Otherwise as a {@link PeerRoute}.
 *
 * @param timeout until the reply begins, and for each later wait for data
 */
public record StreamRoute<Q>(PeerPath path, RequestCodec<Q> request, Duration timeout) {

  /**
   * Calls a node, and blocks until its reply begins. Reading fails if the reply is truncated.
   *
   * @throws PeerException if the node refuses, or does not begin in time
   */
  public InputStream open(PeerCalls calls, Member node, Q asked) throws IOException {

    return calls.open(node, request.target(path, asked), request.body().apply(asked), timeout);
  }

  /** Answers by the writer that a handler returns. Only the writer may block. */
  public Responder answerNow(PeerRoute.Handler<Q, BodyWriter> handler) {
    return answerLater(
        (caller, asked) -> CompletableFuture.completedFuture(handler.answer(caller, asked)));
  }

  /** As {@link #answerNow}, for a handler that has to wait before it accepts the call. */
  public Responder answerLater(PeerRoute.Handler<Q, CompletionStage<BodyWriter>> handler) {
    return new Responder(
        path, call -> PeerRoute.handle(call, request, handler, Answer.Streamed::new));
  }
}
