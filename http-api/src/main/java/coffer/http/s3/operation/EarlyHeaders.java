package coffer.http.s3.operation;

import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/**
 * The headers with which the response of a long-running operation begins if that takes too long.
 * Until the operation offers them, its response cannot begin early. Safe for use by several
 * threads.
 */
public final class EarlyHeaders {
  private final CompletableFuture<Supplier<CompletionStage<Map<String, String>>>> offered =
      new CompletableFuture<>();

  /** Offers headers that are known. */
  public void offer(Map<String, String> headers) {
    offerOnDemand(() -> CompletableFuture.completedStage(headers));
  }

  /**
   * Offers headers that are made only if they are needed.
   *
   * @param headers must not block; if its stage never completes, the response does not begin early
   */
  public void offerOnDemand(Supplier<CompletionStage<Map<String, String>>> headers) {
    offered.complete(headers);
  }

  /** Asks for the headers. It may be called once, and its stage may never complete. */
  public CompletionStage<Map<String, String>> demand() {
    return offered.thenCompose(Supplier::get);
  }
}
