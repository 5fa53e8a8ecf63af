package coffer.node.peer;

import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.IntFunction;

/**
 * The transport of calls to other nodes: bytes by HTTP/1.1 over mutual TLS. Callers pass it to a
 * route, and only chunks use it directly. Stages fail with {@link PeerException}, and complete on
 * threads that must not be blocked.
 */
public interface PeerCalls {

  /** Limit of the body of a call, in bytes. */
  int BODY_BYTES_MAX = 8 << 20;

  /**
   * Limit of an answer that is read into one array, which only protects the caller's heap. Whatever
   * can be long is asked for in pages, or as a stream.
   */
  int ANSWER_BYTES_MAX = Math.clamp(Runtime.getRuntime().maxMemory() / 4, BODY_BYTES_MAX, 1 << 30);

  /** Those of a standalone node: they reach nobody. */
  PeerCalls NONE =
      new PeerCalls() {
        private static final String ALONE = "this node has no peers";

        @Override
        public CompletionStage<byte[]> call(Member to, String path, byte[] body, Duration timeout) {
          return CompletableFuture.failedFuture(new PeerException.Unreached(ALONE));
        }

        @Override
        public InputStream open(Member to, String path, byte[] body, Duration timeout)
            throws IOException {
          throw new IOException(ALONE);
        }

        @Override
        public boolean reachable(Member member) {
          return false;
        }
      };

  /**
   * Calls a node.
   *
   * @param path begins with {@code /}; a query may follow; ASCII without blanks
   * @param timeout for the whole exchange, including the wait for a connection
   */
  CompletionStage<byte[]> call(Member to, String path, byte[] body, Duration timeout);

  /**
   * As {@link #call(Member, String, byte[], Duration)}, with arrays that are used again.
   *
   * @param array may be asked for an array of the answer's length, with any content
   */
  default CompletionStage<byte[]> call(
      Member to, String path, byte[] body, Duration timeout, IntFunction<byte[]> array) {
    return call(to, path, body, timeout);
  }

  /** Starts a stream to a node. By default, each of its calls waits for the previous answer. */
  default PeerStream stream(Member to) {
    var latest = new AtomicReference<>(CompletableFuture.completedFuture(true));
    return (path, body, timeout, array) -> {
      var ended = new CompletableFuture<Boolean>();
      return latest
          .getAndSet(ended)
          .thenCompose(_ -> call(to, path, body, timeout, array))
          .whenComplete((_, _) -> ended.complete(true));
    };
  }

  /**
   * Calls a node for an answer of any length. Blocks until the answer begins.
   *
   * @param timeout until the answer begins, and for each later wait for data
   * @throws IOException also while reading, when the answer is truncated
   */
  InputStream open(Member to, String path, byte[] body, Duration timeout) throws IOException;

  /**
   * False once the node has refused a connection, or has answered nothing for two seconds, and
   * until it answers again. Probes find that out, so callers need not try. Prefer others then.
   */
  boolean reachable(Member member);

  /**
   * A number that changes whenever the node stops being {@link #reachable}, so that a caller need
   * not poll for a short absence.
   */
  default long lastAbsence(Member member) {
    return 0;
  }

  /** As {@link #reachable}, with the reason. */
  default Contact contact(Member member) {
    return reachable(member) ? Contact.ANSWERING : Contact.SILENT;
  }
}
