package coffer.node.peer;

import coffer.node.peer.PeerHandler.Answer;
import coffer.node.peer.PeerHandler.Call;
import coffer.stage.Reason;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * Calls that may also go to this node. Those are handed to its responders in this process, without
 * a timeout, and fail just as another node's would. So a caller needs no branch for itself.
 */
public final class LoopbackCalls implements PeerCalls {
  private final PeerCaller caller;
  private final Map<PeerPath, PeerHandler> handlers = new EnumMap<>(PeerPath.class);

  private final PeerCalls others;

  /**
   * @param own this node's side of all paths that are called through this
   */
  public LoopbackCalls(Member self, List<Responder> own, PeerCalls others) {
    caller = PeerCaller.of(self);
    this.others = others;
    own.forEach(responder -> handlers.put(responder.path(), responder.handler()));
  }

  private boolean isSelf(Member node) {
    return node.nodeId().equals(caller.node());
  }

  @Override
  public CompletionStage<byte[]> call(Member to, String target, byte[] body, Duration timeout) {
    return isSelf(to)
        ? handle(target, body).handle(LoopbackCalls::body)
        : others.call(to, target, body, timeout);
  }

  private CompletionStage<Answer> handle(String target, byte[] body) {
    var path = PeerPath.of(target).orElseThrow();
    var handler = handlers.get(path);
    return handler == null
        ? CompletableFuture.completedStage(new Answer.Refused(PeerRefusal.STARTING))
        : handler.handle(new Call(caller, target.substring(path.text().length()), body));
  }

  private static byte[] body(@Nullable Answer answer, Throwable failure) {
    return switch (answer) {
      case null -> throw new PeerException.Unanswered(Reason.of(failure));
      case Answer.Whole(var body) -> body;
      case Answer.Refused(var refusal, var detail) -> throw PeerException.of(refusal, detail);
      case Answer.Streamed _ -> throw new PeerException.Unanswered("an answer without a length");
    };
  }

  /** No node asks itself for a stream. */
  @Override
  public InputStream open(Member to, String target, byte[] body, Duration timeout)
      throws IOException {
    return others.open(to, target, body, timeout);
  }

  @Override
  public boolean reachable(Member member) {
    return isSelf(member) || others.reachable(member);
  }
}
