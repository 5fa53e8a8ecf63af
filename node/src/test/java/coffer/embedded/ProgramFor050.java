package coffer.embedded;

import static org.junit.jupiter.api.Assertions.assertEquals;

import coffer.node.config.NodeConfiguration;
import coffer.node.config.NodeOptions;
import coffer.node.start.Node;
import java.net.URI;
import java.nio.file.Path;
import java.time.Clock;
import java.util.Map;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.s3.S3Client;

/** Does what the manual of release 0.5.0 shows. */
final class ProgramFor050 {
  private ProgramFor050() {}

  static void run(Path data) throws Exception {
    var options = NodeOptions.parse("--data", data.toString(), "--port", "0", "--strict");
    var configuration = NodeConfiguration.of(options, Map.of("COFFER_DRAIN_TIMEOUT", "5s"));

    var started = Node.start(configuration, Clock.systemUTC(), () -> {});
    try (var _ = started.node()) {
      var root = started.rootCredentials().orElseThrow().credentials();
      try (var s3 =
          S3Client.builder()
              .endpointOverride(URI.create("http://127.0.0.1:" + started.port()))
              .region(Region.US_EAST_1)
              .credentialsProvider(
                  () -> AwsBasicCredentials.create(root.accessKeyId(), root.secret()))
              .build()) {
        s3.createBucket(create -> create.bucket("photos"));
        assertEquals("photos", s3.listBuckets().buckets().getFirst().name());
      }
    }
  }
}
