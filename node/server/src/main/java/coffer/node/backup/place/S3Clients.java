package coffer.node.backup.place;

import coffer.node.client.CaBundle;
import coffer.node.client.S3Access;
import coffer.outbound.OutboundClient;
import coffer.trust.Authorities;
import java.time.Duration;
import javax.net.ssl.TrustManager;
import javax.xml.stream.XMLStreamException;
import software.amazon.awssdk.awscore.retry.AwsRetryStrategy;
import software.amazon.awssdk.core.checksums.RequestChecksumCalculation;
import software.amazon.awssdk.core.checksums.ResponseChecksumValidation;
import software.amazon.awssdk.core.exception.RetryableException;
import software.amazon.awssdk.core.interceptor.Context;
import software.amazon.awssdk.core.interceptor.ExecutionAttributes;
import software.amazon.awssdk.core.interceptor.ExecutionInterceptor;
import software.amazon.awssdk.http.SdkHttpRequest;
import software.amazon.awssdk.http.apache5.Apache5HttpClient;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.retries.api.BackoffStrategy;
import software.amazon.awssdk.retries.api.RetryStrategy;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.CompleteMultipartUploadResponse;
import software.amazon.awssdk.services.s3.model.ListObjectsV2Request;
import software.amazon.awssdk.services.s3.model.ListObjectsV2Response;
import software.amazon.awssdk.services.s3.model.S3Exception;

/** Clients of the AWS SDK, set up for long, unattended work with any store. */
final class S3Clients {
  private static final int ATTEMPTS = 9;

  /** For one attempt: enough for a part at 50 KiB/s. Also ends an upload that nobody reads. */
  private static final Duration ATTEMPT = Duration.ofMinutes(3);

  private S3Clients() {}

  /**
   * How long a client waits.
   *
   * @param silence for the next byte of an answer
   * @param pause before the second attempt; doubles up to 60 times as much
   */
  record Patience(Duration silence, Duration pause) {
    /** Repeats a request for a minute or two. */
    static final Patience USUAL = new Patience(Duration.ofSeconds(30), Duration.ofMillis(500));
  }

  static S3Client of(S3Access access, Patience patience) {
    var http =
        Apache5HttpClient.builder()
            .connectionTimeout(OutboundClient.CONNECT_TIME_MAX)
            .socketTimeout(patience.silence);
    var trust = access.authorities().<TrustManager>map(CaBundle::trust);
    http.tlsTrustManagersProvider(
        () -> new TrustManager[] {trust.orElseGet(Authorities::ofMachine)});
    var client =
        S3Client.builder()
            .credentialsProvider(access.credentials())
            .region(Region.of(access.region()))
            // Other stores may have no host for each bucket.
            .forcePathStyle(access.custom())
            // Not all stores know checksums in trailers and bodies in chunks: see S3Uploads.
            .requestChecksumCalculation(RequestChecksumCalculation.WHEN_REQUIRED)
            .responseChecksumValidation(ResponseChecksumValidation.WHEN_REQUIRED)
            .serviceConfiguration(s3 -> s3.chunkedEncodingEnabled(false))
            .httpClientBuilder(http)
            .overrideConfiguration(
                calls ->
                    calls
                        .apiCallAttemptTimeout(ATTEMPT)
                        .retryStrategy(new UnlessUntrusted(retries(patience.pause)))
                        .addExecutionInterceptor(new BucketPath())
                        .addExecutionInterceptor(new EmptyAnswers()));
    access.endpoint().ifPresent(client::endpointOverride);
    return client.build();
  }

  private static RetryStrategy retries(Duration pause) {
    var backoff = BackoffStrategy.exponentialDelayHalfJitter(pause, pause.multipliedBy(60));
    return AwsRetryStrategy.standardRetryStrategy().toBuilder()
        .maxAttempts(ATTEMPTS)
        .backoffStrategy(backoff)
        .throttlingBackoffStrategy(backoff)
        .circuitBreakerEnabled(false)
        .retryOnException(failed -> failed instanceof S3Exception refused && isPassing(refused))
        // An answer that ends in the middle.
        .retryOnException(failed -> failed.getCause() instanceof XMLStreamException)
        .build();
  }

  private static boolean isPassing(S3Exception refused) {
    int status = refused.statusCode();
    return status == 408 || status >= 500 && status != 501;
  }

  /** Lists at {@code /bucket/}, for stores and proxies that know only paths below a bucket's. */
  private static final class BucketPath implements ExecutionInterceptor {
    @Override
    public SdkHttpRequest modifyHttpRequest(
        Context.ModifyHttpRequest call, ExecutionAttributes unused) {
      var request = call.httpRequest();
      return call.request() instanceof ListObjectsV2Request && !request.encodedPath().endsWith("/")
          ? request.toBuilder().encodedPath(request.encodedPath() + "/").build()
          : request;
    }
  }

  /**
   * S3 sends the status 200 before it knows the outcome. The SDK repeats a request whose body then
   * has an error, but takes a body without anything for a result without anything.
   */
  private static final class EmptyAnswers implements ExecutionInterceptor {
    @Override
    public void afterUnmarshalling(Context.AfterUnmarshalling call, ExecutionAttributes unused) {
      var length = call.httpResponse().firstMatchingHeader("Content-Length").orElse("");
      if (call.response() instanceof CompleteMultipartUploadResponse done && done.eTag() == null
          || call.response() instanceof ListObjectsV2Response && length.equals("0")) {
        throw RetryableException.create("its answer has no result");
      }
    }
  }
}
