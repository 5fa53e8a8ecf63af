package coffer.node.peer;

import coffer.node.peer.tls.NodeName;
import java.io.IOException;
import java.io.OutputStream;
import java.util.concurrent.CompletionStage;

/** A handler of calls from other nodes, for the path prefix that it is registered with. */
@FunctionalInterface
public interface PeerHandler {

  /**
   * A call.
   *
   * @param caller the node that the certificate names, of this cluster
   * @param path after the prefix, with its query
   */
  record Call(NodeName caller, String path, byte[] body) {}

  /** The answer to a call. */
  sealed interface Answer {
    /** 200 with a body that is in memory, see {@link PeerCalls#ANSWER_BYTES_MAX}. */
    record Whole(byte[] body) implements Answer {}

    /** 200 with a body of any length; {@code writer} may block on a thread of its own. */
    record Streamed(BodyWriter writer) implements Answer {}

    /**
     * The call was not carried out.
     *
     * @param status HTTP status, 400 to 599
     */
    record Refused(int status, String message) implements Answer {}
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
