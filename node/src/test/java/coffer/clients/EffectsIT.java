package coffer.clients;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The table of all routes and background tasks with their effects, against a node. */
final class EffectsIT {
  @TempDir Path folder;

  @Test
  void tableIsComplete() throws Exception {
    run("Table");
  }

  @Test
  @Tag("slow")
  void everyEffectObeysItsDenial() throws Exception {
    run();
  }

  /**
   * @param classes of the script's tests; none for all
   */
  private void run(String... classes) throws Exception {
    var script = new PythonScript("test_effects.py", Map.of(), List.of(classes));
    try (var server = StartedServer.embeddedWithGuest(folder)) {
      var output = script.run(server, server.endpoint());
      assertTrue(output.contains("Ran "), output);
    }
  }
}
