package coffer.http.s3.operation.object;

import coffer.http.s3.header.VersionIds;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * The version ID of a copy whose response may begin before it is committed. Whichever comes first
 * decides: the response promises an ID, or the commit lets the store choose one.
 */
final class VersionPromise {
  private final CompletableFuture<Optional<String>> decided = new CompletableFuture<>();

  /**
   * Adds a promised ID to the headers. Never completes if the commit has begun, so that the
   * response waits for its result.
   *
   * @param id empty if the store cannot promise one
   */
  CompletionStage<Map<String, String>> make(Optional<String> id, Map<String, String> headers) {
    if (!decided.complete(id)) {
      return new CompletableFuture<>();
    }
    var all = new HashMap<>(headers);
    id.ifPresent(promised -> all.put(VersionIds.HEADER, promised));
    return CompletableFuture.completedStage(all);
  }

  /** Returns the ID that the commit must use, if any. No promise is made afterwards. */
  Optional<String> atCommit() {
    decided.complete(Optional.empty());
    return decided.join();
  }
}
