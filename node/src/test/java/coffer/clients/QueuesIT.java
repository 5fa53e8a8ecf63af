package coffer.clients;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The SQS API, from a bucket's write to its consumer. */
@Tag("slow")
final class QueuesIT {
  @Test
  void consumersGetTheEventsOfTheirBuckets(@TempDir Path folder) throws Exception {
    var accounts =
        "accounts = [{ id = \"111111111111\", keys = [{ access-key-id = AKIDGUEST,"
            + " secret-access-key = \""
            + StartedServer.SECRET
            + "\" }] }]";
    var settings = Files.writeString(folder.resolve("coffer.conf"), accounts);
    try (var server = StartedServer.start("--config", settings.toString())) {
      var output = new PythonScript("test_queues.py").run(server, server.endpoint(), 3);
      assertTrue(output.contains("Ran 10 tests"), output);
    }
  }
}
