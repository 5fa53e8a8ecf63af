package coffer.node.backup.replication;

import coffer.kms.stage.Reason;
import coffer.node.config.remote.RemoteFailure;
import coffer.store.event.Site;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/**
 * Tries the address, the certificate and the key of a site. It writes nothing there.
 *
 * @param secrets opens the secret access key of a site
 */
public record SiteTrial(Function<Site, String> secrets) {
  private static final Duration TIMEOUT = Duration.ofSeconds(15);

  /**
   * Completes with the reason why the site cannot be used, or empty.
   *
   * @param bucket to examine as a sender would; without it, the site is asked for its buckets
   */
  public CompletionStage<Optional<String>> run(Site site, Optional<String> bucket) {
    var link = new Link(site, secrets.apply(site), node -> false);
    var silent =
        "%s has not answered in %d seconds".formatted(site.endpoint(), TIMEOUT.toSeconds());
    return CompletableFuture.supplyAsync(() -> fault(link, bucket), Thread::startVirtualThread)
        .completeOnTimeout(Optional.of(silent), TIMEOUT.toSeconds(), TimeUnit.SECONDS)
        .whenComplete((fault, failure) -> link.close());
  }

  private static Optional<String> fault(Link link, Optional<String> bucket) {
    try {
      if (bucket.isEmpty()) {
        link.client().send("GET", "/", Map.of("max-buckets", "1")).xml("ListAllMyBucketsResult");
        return Optional.empty();
      }
      Receiver.at(link, bucket.get(), "", _ -> false);
      return Optional.empty();
    } catch (RuntimeException failure) {
      boolean mayNotList =
          bucket.isEmpty()
              && failure instanceof RemoteFailure remote
              && remote.code().equals("AccessDenied");
      var hint = mayNotList ? " (if its key may not list all buckets, name one with --bucket)" : "";
      return Optional.of(Reason.of(failure) + hint);
    }
  }
}
