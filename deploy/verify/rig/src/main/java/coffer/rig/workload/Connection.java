package coffer.rig.workload;

import coffer.lab.cluster.ClusterUnderTest;
import java.net.URI;
import java.util.List;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.core.checksums.ResponseChecksumValidation;
import software.amazon.awssdk.http.apache5.Apache5HttpClient;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.kms.KmsClient;
import software.amazon.awssdk.services.s3.S3Client;

/** An S3 client with the SDK's default retries and timeouts. */
public final class Connection implements AutoCloseable {
  static final Region REGION = Region.US_EAST_1;

  private final Endpoints endpoints;
  private final AttemptCounter attempts;
  private final S3Client s3;

  /**
   * @param verifies whether the SDK verifies checksums, as by default, and retries on a mismatch;
   *     otherwise damaged bodies reach the rig
   */
  private Connection(Endpoints endpoints, StaticCredentialsProvider credentials, boolean verifies) {
    this.endpoints = endpoints;
    this.attempts =
        new AttemptCounter(
            Apache5HttpClient.builder().httpRoutePlanner(endpoints).build(), endpoints);
    this.s3 =
        S3Client.builder()
            .endpointOverride(endpoints.name())
            .region(REGION)
            .credentialsProvider(credentials)
            .forcePathStyle(true)
            .httpClient(attempts)
            .responseChecksumValidation(
                verifies
                    ? ResponseChecksumValidation.WHEN_SUPPORTED
                    : ResponseChecksumValidation.WHEN_REQUIRED)
            .build();
  }

  /**
   * Connects to all endpoints, beginning with the one of a number; every second connection verifies
   * checksums.
   */
  public static Connection to(ClusterUnderTest cluster, int first) {
    return new Connection(
        new Endpoints(cluster.endpoints(), first), credentials(cluster), first % 2 == 0);
  }

  /** Connects only to the given endpoints. */
  static Connection among(ClusterUnderTest cluster, List<URI> endpoints) {
    return new Connection(new Endpoints(endpoints, 0), credentials(cluster), true);
  }

  /** Connects only to one endpoint. */
  static Connection only(ClusterUnderTest cluster, URI endpoint) {
    return among(cluster, List.of(endpoint));
  }

  static KmsClient kms(ClusterUnderTest cluster) {
    var endpoints = new Endpoints(cluster.endpoints(), 0);
    return KmsClient.builder()
        .endpointOverride(endpoints.name())
        .region(REGION)
        .credentialsProvider(credentials(cluster))
        .httpClient(
            new AttemptCounter(
                Apache5HttpClient.builder().httpRoutePlanner(endpoints).build(), endpoints))
        .build();
  }

  static StaticCredentialsProvider credentials(ClusterUnderTest cluster) {
    var user = cluster.credentials();
    return StaticCredentialsProvider.create(
        AwsBasicCredentials.create(user.accessKey(), user.secretKey()));
  }

  public S3Client s3() {
    return s3;
  }

  public AttemptCounter attempts() {
    return attempts;
  }

  Endpoints endpoints() {
    return endpoints;
  }

  @Override
  public void close() {
    s3.close();
    attempts.close();
  }
}
