package coffer.clients;

import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.fixture.FreePorts;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Import and replication against a real MinIO and a second Coffer. */
@Tag("slow")
final class DifferentialIT {
  private static final String SEEDS =
      System.getProperty("coffer.seeds", Boolean.getBoolean("coffer.long") ? "1-200" : "1-4");

  @Test
  void everyDifferenceIsReported() throws Exception {
    try (var first = StartedServer.embedded();
        var second = StartedServer.embedded()) {
      for (var script : List.of("test_sites.py", "test_differential.py")) {
        var variables =
            Map.of(
                "SECOND_URL",
                second.endpoint().toString(),
                "SEEDS",
                SEEDS,
                "MINIO_PORTS",
                FreePorts.one() + " " + FreePorts.one());
        var output = new PythonScript(script, variables, List.of()).run(first, first.endpoint());
        assertTrue(output.matches("(?s).*Ran [1-9].*"), output);
        System.out.print(output);
      }
    }
  }
}
