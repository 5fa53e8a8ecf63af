package coffer.embedded;

import static org.junit.jupiter.api.Assertions.assertEquals;

import coffer.node.config.NodeOptions;
import coffer.node.config.NodeSettings;
import coffer.node.start.Node;
import java.nio.file.Path;
import java.time.Clock;
import java.util.Map;
import java.util.Optional;

/** Written for release 0.4.0. */
final class ProgramFor040 {
  private ProgramFor040() {}

  static void run(Path data) throws Exception {
    var options = NodeOptions.parse("--data", data.toString(), "--port", "0", "--strict");
    var settings = NodeSettings.of(options, Map.of());
    Optional<Boolean> partsRequireDecrypt = settings.clients().kmsPartsRequireDecrypt();
    assertEquals(Optional.empty(), partsRequireDecrypt);
    assertEquals(0, settings.upkeep().minRedundancy());

    var started = Node.start(settings, Clock.systemUTC(), () -> {});
    try (var _ = started.node()) {
      var root = started.rootCredentials().orElseThrow().credentials();
      var client = new BucketOwner(started.port(), root.accessKeyId(), root.secret());
      assertEquals("BucketOwnerEnforced", client.ownershipOfNewBucket());
    }
  }
}
