package coffer.embedded;

import static org.junit.jupiter.api.Assertions.assertEquals;

import coffer.node.config.NodeConfiguration;
import coffer.node.config.NodeOptions;
import coffer.node.start.Node;
import java.nio.file.Path;
import java.time.Clock;
import java.util.Map;

/** Written for release 0.5.0. */
final class ProgramFor050 {
  private ProgramFor050() {}

  static void run(Path data) throws Exception {
    var options = NodeOptions.parse("--data", data.toString(), "--port", "0", "--strict");
    var configuration = NodeConfiguration.of(options, Map.of("COFFER_DRAIN_TIMEOUT", "5s"));

    var started = Node.start(configuration, Clock.systemUTC(), () -> {});
    try (var _ = started.node()) {
      var root = started.rootCredentials().orElseThrow().credentials();
      var client = new BucketOwner(started.port(), root.accessKeyId(), root.secret());
      assertEquals("BucketOwnerEnforced", client.ownershipOfNewBucket());
    }
  }
}
