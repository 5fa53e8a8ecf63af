package coffer.clients;

import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.node.config.part.Part;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Data folders of earlier releases, which open with everything that is in them. */
final class UpgradeIT {
  @ParameterizedTest
  @ValueSource(strings = {"7904da4", "3bcc319"})
  void dataOfEarlierReleaseIsReadable(String release, @TempDir Path folder) throws Exception {
    try (var server = StartedServer.startIn(StoredData.unpack(release, folder))) {
      StoredData.assertHeldBy(release, server);
      for (var part : Part.values()) {
        assertTrue(Files.exists(part.in(server.data()).resolve("part")), part.name());
      }
      server.restart();
      StoredData.assertHeldBy(release, server);
    }
  }

  @Test
  void storedPoliciesAndGrantsMeanTheUsersOfTheUpgrade(@TempDir Path folder) throws Exception {
    try (var server = StartedServer.startIn(StoredData.unpack("principals-3bcc319", folder))) {
      new PythonScript("bound_principals.py", Map.of(), List.of("judge"))
          .run(server, server.endpoint("127.0.0.1"), 1);
    }
  }
}
