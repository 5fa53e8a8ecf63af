package coffer.bench.wire;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Optional;
import java.util.function.Consumer;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.core.exception.RetryableException;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.core.metrics.CoreMetric;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.http.apache5.Apache5HttpClient;
import software.amazon.awssdk.http.apache5.ProxyConfiguration;
import software.amazon.awssdk.metrics.MetricCollection;
import software.amazon.awssdk.metrics.MetricPublisher;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.s3.S3Client;

/** A client of the AWS SDK for Java, with its default retries and timeouts. Thread-safe. */
public final class SdkClient implements AutoCloseable {
  /** The SDK's type of the error {@code SlowDown}. */
  public static final String THROTTLING = "Throttling";

  private static final int READ_BYTES = 64 * 1024;

  private final Target target;
  private final S3Client s3;

  /**
   * Creates a client for one of the target's endpoints.
   *
   * @param number selects the endpoint
   * @param trusted the certificates for HTTPS, in PEM
   * @param failedAttempts receives the SDK's type of the error of each attempt that fails
   */
  public SdkClient(
      Target target, int number, Optional<Path> trusted, Consumer<String> failedAttempts) {
    this.target = target;
    var direct =
        ProxyConfiguration.builder()
            .useEnvironmentVariableValues(false)
            .useSystemPropertyValues(false);
    var http = Apache5HttpClient.builder().proxyConfiguration(direct.build());
    trusted.ifPresent(
        pem -> http.tlsTrustManagersProvider(() -> TrustedCertificates.managers(pem)));
    var endpoint = target.endpoints().get(number % target.endpoints().size());
    var user = target.credentials();
    this.s3 =
        S3Client.builder()
            .endpointOverride(URI.create(endpoint.toString()))
            .region(Region.of(target.region()))
            .credentialsProvider(
                StaticCredentialsProvider.create(
                    AwsBasicCredentials.create(user.accessKeyId(), user.secret())))
            .forcePathStyle(true)
            .httpClientBuilder(http)
            .overrideConfiguration(all -> all.addMetricPublisher(new Attempts(failedAttempts)))
            .build();
  }

  private record Attempts(Consumer<String> failed) implements MetricPublisher {
    @Override
    public void publish(MetricCollection call) {
      call.children().forEach(one -> one.metricValues(CoreMetric.ERROR_TYPE).forEach(failed));
    }

    @Override
    public void close() {}
  }

  /**
   * Writes an object.
   *
   * @throws IOException if the SDK gives up
   */
  public void put(String key, Body body) throws IOException {
    var headers = target.encryption().whenWriting();
    try {
      s3.putObject(
          put ->
              put.bucket(target.bucket())
                  .key(key)
                  .overrideConfiguration(request -> headers.forEach(request::putHeader)),
          RequestBody.fromContentProvider(
              () -> stream(body), body.length(), "application/octet-stream"));
    } catch (SdkException failed) {
      throw new IOException(failed.getMessage(), failed);
    }
  }

  private static InputStream stream(Body body) {
    var pieces = new ArrayList<InputStream>();
    try {
      body.pieces(
          0,
          body.length(),
          (bytes, offset, length) -> pieces.add(new ByteArrayInputStream(bytes, offset, length)));
    } catch (IOException impossible) {
      throw new UncheckedIOException(impossible);
    }
    return new SequenceInputStream(Collections.enumeration(pieces));
  }

  /**
   * Reads and verifies an object.
   *
   * @throws IOException if the SDK gives up, or the content differs
   */
  public void get(String key, Body expected) throws IOException {
    try {
      s3.getObject(get -> get.bucket(target.bucket()).key(key), (response, in) -> read(in))
          .require(expected, 0, expected.length());
    } catch (SdkException failed) {
      throw new IOException(failed.getMessage(), failed);
    }
  }

  private static ContentSink.Compared read(InputStream in) {
    var read = new ContentSink.Compared();
    var buffer = new byte[READ_BYTES];
    try {
      for (int some = in.read(buffer); some >= 0; some = in.read(buffer)) {
        read.take(ByteBuffer.wrap(buffer, 0, some));
      }
      return read;
    } catch (IOException cut) {
      // The SDK repeats its own downloads to a file or an array in the same case.
      throw RetryableException.create("the download was cut off", cut);
    }
  }

  @Override
  public void close() {
    s3.close();
  }
}
