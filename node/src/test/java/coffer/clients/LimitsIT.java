package coffer.clients;

import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.fixture.FreePorts;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/**
 * The manual's tables of limits, against a node with the least memory. The property {@code
 * coffer.limits.only} selects probes by a regular expression.
 */
final class LimitsIT {
  private static final String SCRIPT = "test_limits.py";
  private static final String SENDERS = "coffer.limits.senders";
  private static final String MEMORY = "COFFER_MEMORY";
  private static final String MEMORY_MIN = "768MiB";

  @TempDir Path folder;

  @Test
  void tableIsComplete() throws Exception {
    var unused = URI.create("http://127.0.0.1:" + FreePorts.one());
    var output =
        new PythonScript(SCRIPT, Map.of(), List.of("Table")).run(unused, List.of(), () -> "none");
    assertTrue(output.contains("Ran "), output);
  }

  @Test
  @Tag("slow")
  void limitsHoldOnBothSides() throws Exception {
    run(0, "Limits", "TheCheckFinds");
  }

  @Test
  @Tag("slow")
  @EnabledIfSystemProperty(named = "coffer.long", matches = "true")
  void largeCountsAreReached() throws Exception {
    int turn = 0;
    while (!run(turn, "LargeCounts").contains("Turns left: 0.")) {
      turn++;
    }
  }

  /** A benchmark for an idle machine. So many clients send each input without a pause. */
  @Test
  @Tag("slow")
  @EnabledIfSystemProperty(named = SENDERS, matches = "\\d+")
  void anotherAccountStaysFast() throws Exception {
    // Without the options that tests give their nodes.
    run(Map.of(MEMORY, MEMORY_MIN, "COFFER_JAVA_OPTS", ""), 0, "Latency");
  }

  private String run(int turn, String... classes) throws Exception {
    return run(Map.of(MEMORY, MEMORY_MIN), turn, classes);
  }

  private String run(Map<String, String> environment, int turn, String... classes)
      throws Exception {
    var settings = StartedServer.settingsWithGuest(folder).toString();
    try (var server = StartedServer.startWith(environment, "--config", settings)) {
      var variables =
          Map.of(
              "COFFER_PID",
              Long.toString(server.pid()),
              "COFFER_TURN",
              Integer.toString(turn),
              "COFFER_SENDERS",
              System.getProperty(SENDERS, "1"),
              "COFFER_LIMITS_ONLY",
              System.getProperty("coffer.limits.only", ""));
      var output =
          new PythonScript(SCRIPT, variables, List.of(classes)).run(server, server.endpoint());
      assertTrue(output.contains("Ran "), output);
      System.out.println(output);
      return output;
    }
  }
}
