package coffer.node.quarantine;

import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * The rows of the index that name blobs.
 *
 * @param barrier completes when the local rows are at least as new as at the time of the call
 * @param scan visits every blob that a local row names
 */
public record References(Supplier<CompletionStage<Void>> barrier, Consumer<Consumer<String>> scan) {
  /** Those of the blobs that no row names now. Blocks for a full scan; throws if rows lag. */
  public Set<String> unnamed(Set<String> blobs) {
    var unnamed = new HashSet<>(blobs);
    if (!unnamed.isEmpty()) {
      barrier.get().toCompletableFuture().join();
      scan.accept(unnamed::remove);
    }
    return unnamed;
  }
}
