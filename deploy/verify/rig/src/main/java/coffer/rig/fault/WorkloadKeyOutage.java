package coffer.rig.fault;

import coffer.lab.cluster.ClusterUnderTest;
import coffer.lab.cluster.NodeNetwork.Undo;
import java.io.IOException;
import java.net.URI;
import java.util.List;
import java.util.function.Function;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.kms.KmsClient;

/**
 * A fault that disables a workload's KMS keys through the KMS API; it finds them by description.
 */
final class WorkloadKeyOutage {
  private static final int ATTEMPTS = 10;

  private final ClusterUnderTest cluster;
  private final String description;

  /**
   * @param description prefix of the descriptions of the keys
   */
  WorkloadKeyOutage(ClusterUnderTest cluster, String description) {
    this.cluster = cluster;
    this.description = description;
  }

  /** Disables the keys until that is undone. */
  Undo disable() throws IOException {
    var keys = callAny(this::enabled);
    if (keys.isEmpty()) {
      throw new NotInjectedException("there is no enabled key " + description);
    }
    for (var key : keys) {
      callAny(kms -> kms.disableKey(request -> request.keyId(key)));
    }
    return () -> {
      for (var key : keys) {
        callAny(kms -> kms.enableKey(request -> request.keyId(key)));
      }
    };
  }

  private List<String> enabled(KmsClient kms) {
    return kms.listKeysPaginator().keys().stream()
        .map(key -> kms.describeKey(request -> request.keyId(key.keyId())).keyMetadata())
        .filter(key -> key.enabled() && key.description().startsWith(description))
        .map(key -> key.keyId())
        .toList();
  }

  /** Makes a call at the first endpoint that answers. */
  private <T> T callAny(Function<KmsClient, T> call) throws IOException {
    SdkException last = null;
    for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
      for (var endpoint : cluster.endpoints()) {
        try (var kms = client(endpoint)) {
          return call.apply(kms);
        } catch (SdkException failed) {
          last = failed;
        }
      }
    }
    throw new IOException("no endpoint answers for KMS", last);
  }

  private KmsClient client(URI endpoint) {
    var user = cluster.credentials();
    return KmsClient.builder()
        .endpointOverride(endpoint)
        .region(Region.US_EAST_1)
        .credentialsProvider(
            StaticCredentialsProvider.create(
                AwsBasicCredentials.create(user.accessKey(), user.secretKey())))
        .overrideConfiguration(c -> c.apiCallAttemptTimeout(java.time.Duration.ofSeconds(3)))
        .build();
  }
}
