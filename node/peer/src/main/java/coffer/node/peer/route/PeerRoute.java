package coffer.node.peer.route;

import coffer.node.peer.Member;
import coffer.node.peer.PeerCaller;
import coffer.node.peer.PeerCalls;
import coffer.node.peer.PeerException;
import coffer.node.peer.PeerHandler.Answer;
import coffer.node.peer.PeerHandler.Call;
import coffer.node.peer.PeerNetwork;
import coffer.node.peer.PeerPath;
import coffer.node.peer.PeerRefusal;
import coffer.node.peer.RefusalException;
import coffer.node.peer.Responder;
import coffer.stage.Reason;
import coffer.stage.StageFailure;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Function;
import javax.net.ssl.SSLContext;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A call between nodes, as both sides know it. A handler refuses a call by a {@link
 * RefusalException}. After any other failure of the handler, the outcome is unknown to the caller.
 *
 * @param <Q> the request
 * @param <A> the reply
 * @param timeout for the whole exchange, including the wait for a connection
 */
public record PeerRoute<Q, A>(
    PeerPath path, RequestCodec<Q> request, BodyCodec<A> reply, Duration timeout) {

  private static final Logger LOG = LoggerFactory.getLogger(PeerRoute.class);

  /** The probe that every node answers from the moment that it listens. */
  public static final PeerRoute<Nothing, Nothing> PING =
      new PeerRoute<>(PeerPath.PING, BodyCodec.EMPTY, BodyCodec.EMPTY, Duration.ofSeconds(3));

  /** A function that carries out a call. */
  @FunctionalInterface
  public interface Handler<Q, R> {
    R answer(PeerCaller caller, Q request) throws IOException;
  }

  /** For a request that is all in the body. */
  public PeerRoute(PeerPath path, BodyCodec<Q> request, BodyCodec<A> reply, Duration timeout) {
    this(path, RequestCodec.inBody(request), reply, timeout);
  }

  /** The same route with another timeout. */
  public PeerRoute<Q, A> within(Duration other) {
    return new PeerRoute<>(path, request, reply, other);
  }

  /** Calls a node, at most once. The result fails with a {@link PeerException}. */
  public CompletableFuture<A> ask(PeerCalls calls, Member node, Q asked) {
    return send(calls, node, request.target(path, asked), request.body().apply(asked));
  }

  /** Calls the nodes side by side. The result waits for all of them, and never fails. */
  public CompletableFuture<PeerReplies<A>> askAll(PeerCalls calls, List<Member> nodes, Q asked) {
    var target = request.target(path, asked);
    var body = request.body().apply(asked);
    return PeerReplies.gather(nodes, node -> send(calls, node, target, body));
  }

  /**
   * Calls whichever node is at an address, over a connection of its own. Blocks.
   *
   * @param tls decides which server to trust, and whether to show a certificate
   * @throws PeerException if the node refuses, or its reply cannot be read
   */
  public A askAt(PeerNetwork network, SSLContext tls, String host, int port, Q asked)
      throws IOException {
    int millis = Math.toIntExact(timeout.toMillis());
    var body = request.body().apply(asked);
    return read(host, network.post(tls, host, port, request.target(path, asked), body, millis));
  }

  private CompletableFuture<A> send(PeerCalls calls, Member node, String target, byte[] body) {
    return calls
        .call(node, target, body, timeout)
        .toCompletableFuture()
        .thenApply(answer -> read(node.host(), answer));
  }

  /**
   * Logs a malformed reply, since many callers just go on without it. The failure quotes nothing,
   * since a reply may hold keys.
   */
  private A read(String host, byte[] body) {
    try {
      return reply.decode(body);
    } catch (IOException | RuntimeException malformed) {
      var why =
          "the reply of %s to %s cannot be read: %s"
              .formatted(host, path.text(), Reason.kind(malformed));
      LOG.warn("{}", why);
      throw new PeerException.Unreadable(why);
    }
  }

  /** Answers by a handler that neither blocks nor waits. */
  public Responder answerNow(Handler<Q, A> handler) {
    return answerLater(
        (caller, asked) -> CompletableFuture.completedFuture(handler.answer(caller, asked)));
  }

  /** Answers when the stage of a handler completes. The handler must not block. */
  public Responder answerLater(Handler<Q, CompletionStage<A>> handler) {
    return new Responder(
        path,
        call -> handle(call, request, handler, value -> new Answer.Whole(reply.encode(value))));
  }

  /** Answers by a handler that may block, on a virtual thread. */
  public Responder answerBlocking(Handler<Q, A> handler) {
    return answerOn(task -> Thread.ofVirtual().name("peer-handler").start(task), handler);
  }

  /**
   * Answers by a handler that may block. A request waits for its thread as bytes, and is refused as
   * {@link PeerRefusal#BUSY} if the executor rejects it.
   */
  public Responder answerOn(Executor threads, Handler<Q, A> handler) {
    var blocking = answerNow(handler).handler();
    return new Responder(
        path,
        call -> {
          try {
            return CompletableFuture.supplyAsync(() -> blocking.handle(call), threads)
                .thenCompose(answer -> answer);
          } catch (RejectedExecutionException full) {
            return CompletableFuture.completedStage(
                new Answer.Refused(PeerRefusal.BUSY, "too many such calls at once"));
          }
        });
  }

  /** Decodes a call, has it carried out, and turns a refusal into an answer. Never throws. */
  static <Q, R> CompletionStage<Answer> handle(
      Call call,
      RequestCodec<Q> request,
      Handler<Q, CompletionStage<R>> handler,
      Function<R, Answer> answer) {
    CompletionStage<R> outcome;
    try {
      outcome = handler.answer(call.caller(), request.read(call));
    } catch (IOException | RuntimeException failed) {
      outcome = CompletableFuture.failedFuture(failed);
    }
    return outcome.handle(
        (value, failure) -> failure == null ? answer.apply(value) : refusal(failure));
  }

  private static Answer refusal(Throwable failure) {
    var cause = StageFailure.cause(failure);
    if (cause instanceof RefusalException refused) {
      return refused.answer();
    }
    throw new CompletionException(cause);
  }
}
