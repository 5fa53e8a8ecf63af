package coffer.clients;

import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The manual's page on replication, followed as it stands. */
@Tag("slow")
final class SecondSiteIT {
  @Test
  void firstSiteIsLostAndRefilled() throws Exception {
    try (var second = StartedServer.embedded()) {
      var output = new PythonScript("test_second_site.py").run(second, second.endpoint());
      assertTrue(output.contains("Ran 1 test"), output);
    }
  }
}
