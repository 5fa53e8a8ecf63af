package coffer.node.peer;

import coffer.stage.StageFailure;
import java.util.function.Function;

/** A node's side of one path. Routes make them, and {@link PeerServer#serve} takes them. */
public record Responder(PeerPath path, PeerHandler handler) {

  /**
   * The same, but a failure of the handler is reported as a refusal and not as an unknown outcome.
   * That suits calls which change nothing, or which may be repeated.
   *
   * @param refusal gets the cause of each failure that is no refusal already
   */
  public Responder refusingFailures(Function<Throwable, RefusalException> refusal) {
    return new Responder(
        path,
        call ->
            handler
                .handle(call)
                .exceptionally(failure -> refusal.apply(StageFailure.cause(failure)).answer()));
  }
}
