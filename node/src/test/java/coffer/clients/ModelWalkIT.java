package coffer.clients;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The walk over AWS's models of the APIs, and the settings of buckets that it led to. */
@Tag("slow")
final class ModelWalkIT {
  @Test
  void noParameterIsIgnored(@TempDir Path folder) throws Exception {
    try (var server = StartedServer.embeddedWithGuest(folder)) {
      for (var script :
          List.of(
              "test_bucket_guards.py",
              "test_model_walk.py",
              "test_quotas.py",
              "test_replication_rules.py")) {
        var output = new PythonScript(script).run(server, server.endpoint());
        assertTrue(output.contains("Ran "), output);
      }
    }
  }
}
