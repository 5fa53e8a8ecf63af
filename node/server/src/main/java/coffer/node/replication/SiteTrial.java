package coffer.node.replication;

import coffer.node.client.RemoteFailure;
import coffer.node.runtime.pace.Throttle;
import coffer.outbound.TargetNetwork;
import coffer.stage.Reason;
import coffer.store.event.Origin;
import coffer.store.event.Site;
import coffer.store.event.TargetTrial;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/**
 * Tries the address, the certificate, the key and the encryption of a site. It stores nothing
 * there.
 *
 * @param secrets opens the secret access key of a site
 */
public record SiteTrial(Function<Site, String> secrets, TargetNetwork network) {
  private static final Duration TIMEOUT = Duration.ofSeconds(15);

  /**
   * @param bucket to examine as a sender would; without it, the site is asked for its buckets
   */
  public CompletionStage<TargetTrial> run(Site site, Optional<String> bucket) {
    var link = new Link(site, secrets.apply(site), network, Throttle.NONE, node -> false);
    var silent =
        "%s has not answered in %d seconds".formatted(site.endpoint(), TIMEOUT.toSeconds());
    return CompletableFuture.supplyAsync(() -> run(link, bucket), Thread::startVirtualThread)
        .completeOnTimeout(TargetTrial.failed(silent), TIMEOUT.toSeconds(), TimeUnit.SECONDS)
        .whenComplete((found, failure) -> link.close());
  }

  private static TargetTrial run(Link link, Optional<String> bucket) {
    try {
      var encrypts =
          bucket.isPresent() ? encrypts(new SiteBucket(link, bucket.get())) : encrypts(link);
      var fault =
          encrypts
              .filter(does -> !does && link.site().requiresEncryption())
              .map(
                  _ ->
                      "it does not encrypt, so it gets no replicas (--encryption preferred allows"
                          + " plaintext)");
      return new TargetTrial(fault, encrypts);
    } catch (RuntimeException failure) {
      boolean mayNotList =
          bucket.isEmpty()
              && failure instanceof RemoteFailure remote
              && remote.code().equals("AccessDenied");
      var hint = mayNotList ? " (if its key may not list all buckets, name one with --bucket)" : "";
      return TargetTrial.failed(Reason.of(failure) + hint);
    }
  }

  private static Optional<Boolean> encrypts(SiteBucket bucket) {
    if (Receiver.at(bucket, "", _ -> false) instanceof CofferReceiver) {
      return Optional.of(true);
    }
    try {
      return Optional.of(new SiteEncryption(bucket).choose(SiteBucket.TEST_KEY).isConfirmed());
    } catch (RemoteFailure failed) {
      // Its key may be limited to a prefix.
      if (!failed.code().equals("AccessDenied")) {
        throw failed;
      }
      return Optional.empty();
    }
  }

  /**
   * MinIO says that it has no encryption before it looks for the bucket. Others might create it.
   */
  private static Optional<Boolean> encrypts(Link link) {
    var buckets = link.client().send("GET", "/", Map.of("max-buckets", "1"));
    buckets.xml("ListAllMyBucketsResult");
    if (buckets.header("x-amz-id-2").filter(id -> id.startsWith(Origin.hostId(""))).isPresent()) {
      return Optional.of(true);
    }
    if (!buckets.header("server").orElse("").startsWith("MinIO")) {
      return Optional.empty();
    }
    try {
      var absent = new SiteBucket(link, "coffer-test-" + UUID.randomUUID());
      return Optional.of(
          absent.tryUpload(SiteBucket.TEST_KEY, SiteEncryption.AES256).encryption().isPresent());
    } catch (RemoteFailure failed) {
      return Optional.of(false).filter(_ -> failed.status() == 501);
    }
  }
}
