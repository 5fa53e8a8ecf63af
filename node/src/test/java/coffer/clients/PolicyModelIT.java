package coffer.clients;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The short form of {@code deploy/bin/check-policies}, without the outside simulator. */
@Tag("slow")
final class PolicyModelIT {
  private static final String SEEDS = Boolean.getBoolean("coffer.long") ? "25" : "12";
  private static final String ACCESS_KEY = "other";
  private static final String SECRET = "secret-of-the-other-account";

  @Test
  void nodeAgreesWithTheReferenceModel(@TempDir Path folder) throws Exception {
    var configuration =
        Files.writeString(
            folder.resolve("coffer.conf"),
            """
            accounts = [{ id = "111111111111", keys = [{ access-key-id = %s, secret-access-key = %s }] }]
            """
                .formatted(ACCESS_KEY, SECRET));
    try (var server = StartedServer.embedded("--config", configuration.toString())) {
      var other = Map.of("OTHER_ACCESS_KEY_ID", ACCESS_KEY, "OTHER_SECRET_ACCESS_KEY", SECRET);
      var output =
          new PythonScript("policies/compare.py", other, List.of("--seeds", SEEDS))
              .run(server, server.endpoint());
      assertTrue(output.contains(", 0 disagreements"), output);
    }
  }
}
