package coffer.node.peer;

import coffer.node.peer.PeerHandler.Answer;
import io.netty.handler.codec.http.HttpResponseStatus;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.IntFunction;

/** The decision on a call, made when its head has arrived. */
sealed interface CallAdmission {

  /** Whether the connection can be reused. */
  boolean lasting();

  /**
   * The body will be read and handled.
   *
   * @param array returns an array of the given length for it
   * @param sent gets the body of the answer when nothing reads it any more
   * @param bytesMax limit of its length
   */
  record Accepted(
      Handling handling,
      IntFunction<byte[]> array,
      Consumer<byte[]> sent,
      int bytesMax,
      boolean lasting)
      implements CallAdmission {}

  /** The body will be discarded. */
  record Turned(HttpResponseStatus status, String message, boolean lasting)
      implements CallAdmission {
    Turned(PeerRefusal refusal, String detail, boolean lasting) {
      this(HttpResponseStatus.valueOf(refusal.status()), refusal.text(detail), lasting);
    }
  }

  /** The handler of a body; must not block. */
  @FunctionalInterface
  interface Handling {
    CompletionStage<Answer> of(byte[] body);
  }
}
