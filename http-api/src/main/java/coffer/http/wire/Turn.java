package coffer.http.wire;

import coffer.store.object.Plaintext;
import coffer.store.object.TransferPace;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/**
 * The admission of a request whose head does not tell how many bytes it moves. Its operation calls
 * one of these methods, once, before it reads any. The stages complete when the node has room for
 * the transfer, or fail with SlowDown.
 */
public interface Turn {
  /** For calls that are not subject to admission. */
  Turn AT_ONCE =
      new Turn() {
        @Override
        public CompletionStage<Void> download(long length) {
          return CompletableFuture.completedFuture(null);
        }

        @Override
        public CompletionStage<Plaintext> copy(
            long length, Supplier<CompletionStage<Plaintext>> source) {
          return source.get();
        }
      };

  CompletionStage<Void> download(long length);

  /** Opens the source of a copy when it is its turn. */
  CompletionStage<Plaintext> copy(long length, Supplier<CompletionStage<Plaintext>> source);

  /** The speed of the client, for an upload or after {@link #download}. */
  default TransferPace pace() {
    return TransferPace.FAST;
  }
}
