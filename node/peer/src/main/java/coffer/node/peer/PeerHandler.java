package coffer.node.peer;

import java.io.IOException;
import java.io.OutputStream;
import java.util.concurrent.CompletionStage;

/**
 * A handler of calls as bytes. Only chunks, whose arrays are used again, have one written by hand.
 * Every other one is made by a route.
 */
@FunctionalInterface
public interface PeerHandler {

  /**
   * A call.
   *
   * @param tail what follows the {@link PeerPath}
   */
  record Call(PeerCaller caller, String tail, byte[] body) {}

  /** The answer to a call. */
  sealed interface Answer {
    /** 200 with a body that is in memory, see {@link PeerCalls#ANSWER_BYTES_MAX}. */
    record Whole(byte[] body) implements Answer {}

    /** 200 with a body of any length; {@code writer} may block on a thread of its own. */
    record Streamed(BodyWriter writer) implements Answer {}

    /** The call was not carried out. */
    record Refused(PeerRefusal refusal, String detail) implements Answer {
      public Refused(PeerRefusal refusal) {
        this(refusal, "");
      }
    }
  }

  /** A writer of a body. */
  @FunctionalInterface
  interface BodyWriter {
    void writeTo(OutputStream body) throws IOException;
  }

  /** Returns the array into which the body of a call is read; all of it is overwritten. */
  default byte[] arrayFor(int bodyBytes) {
    return new byte[bodyBytes];
  }

  /** Gets the body of a {@link Answer.Whole} back once it has been sent; perhaps never. */
  default void sent(byte[] body) {}

  /** Must not block. A failed stage is answered with 500, without details. */
  CompletionStage<Answer> handle(Call call);
}
