package coffer.node.peer;

import java.time.Duration;
import java.util.concurrent.CompletionStage;
import java.util.function.IntFunction;

/**
 * Calls that one node handles one after another, in the order in which they were made. Where the
 * node allows it, they follow each other on one connection without waiting for answers. An idle
 * stream holds no connection, so it need not be closed. Safe for use by several threads.
 */
@FunctionalInterface
public interface PeerStream {
  /**
   * As {@link PeerCalls#call(Member, String, byte[], Duration, IntFunction)}. The refusal of a call
   * does not stop the later ones; a broken connection fails all that were sent on it.
   */
  CompletionStage<byte[]> call(
      String path, byte[] body, Duration timeout, IntFunction<byte[]> array);
}
