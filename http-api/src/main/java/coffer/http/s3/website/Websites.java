package coffer.http.s3.website;

import coffer.http.s3.configuration.WebsiteConfiguration;
import coffer.http.s3.operation.S3Operation;
import coffer.http.wire.S3Request;
import coffer.http.wire.S3Response;
import coffer.store.bucket.Bucket;
import coffer.store.bucket.Buckets;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.function.Function;

/**
 * The websites of buckets, which share the port with the S3 API and are told apart by the host
 * name.
 */
public final class Websites {
  private final Buckets buckets;
  private final WebsiteHosts hosts;
  private final S3Operation read;

  /**
   * @param domains the domain names of this server, in lower case
   * @param read GetObject and HeadObject, by the method of the request
   */
  public Websites(Buckets buckets, List<String> domains, String region, S3Operation read) {
    this.buckets = buckets;
    this.hosts = new WebsiteHosts(domains, region);
    this.read = read;
  }

  /**
   * Passes a request to the website that it addresses, or to the S3 API.
   *
   * @param website handles a page; its request names the bucket, and no key
   */
  public CompletionStage<S3Response> answer(
      S3Request request,
      BiFunction<S3Request, WebsitePage, CompletionStage<S3Response>> website,
      Function<S3Request, CompletionStage<S3Response>> api) {
    var named = hosts.bucket(request);
    if (named.isPresent()) {
      var ofBucket = ofBucket(request, named.get());
      return website.apply(ofBucket, new WebsitePage(ofBucket, buckets.find(named.get()), read));
    }
    var custom = hosts.custom(request);
    if (custom.isEmpty()) {
      return api.apply(request);
    }
    var finding = buckets.find(custom.get());
    return finding
        .exceptionally(failure -> Optional.empty())
        .thenCompose(
            found -> {
              if (found.flatMap(Websites::configuration).isEmpty()) {
                return api.apply(request);
              }
              var ofBucket = ofBucket(request, custom.get());
              return website.apply(ofBucket, new WebsitePage(ofBucket, finding, read));
            });
  }

  /**
   * Whether a bucket has a website at the host of a request. False if that is not known soon, so
   * that a caller does not wait for a region without a quorum.
   */
  public CompletionStage<Boolean> hasCustomHost(S3Request request) {
    var custom = hosts.custom(request);
    if (custom.isEmpty()) {
      return CompletableFuture.completedStage(false);
    }
    return buckets
        .find(custom.get())
        .handle(
            (found, failure) ->
                failure == null && found.flatMap(Websites::configuration).isPresent())
        .toCompletableFuture()
        .completeOnTimeout(false, 2, TimeUnit.SECONDS);
  }

  private static Optional<String> configuration(Bucket bucket) {
    return bucket.document(WebsiteConfiguration.NAME);
  }

  private static S3Request ofBucket(S3Request request, String bucket) {
    return request
        .withoutQuery()
        .to(Optional.of(bucket), Optional.empty())
        .with(OptionalLong.of(0), request.entity());
  }
}
