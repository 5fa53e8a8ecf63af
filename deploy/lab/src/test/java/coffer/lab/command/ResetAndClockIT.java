package coffer.lab.command;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/** Runs {@code test_reset_and_clock.py}, which starts a lab as a test tool does. */
@Timeout(600)
final class ResetAndClockIT {
  @Test
  void oneNode() throws IOException, InterruptedException {
    run("euw1-az1");
  }

  @Test
  @EnabledIfSystemProperty(named = "coffer.long", matches = "true")
  void twoZones() throws IOException, InterruptedException {
    run("euw1-az1,euw1-az3");
  }

  private static void run(String zoneIds) throws IOException, InterruptedException {
    var builder =
        new ProcessBuilder(
                "python3",
                "-B",
                "-m",
                "pytest",
                "-q",
                "-p",
                "no:cacheprovider",
                "--tb=short",
                "src/test/python/test_reset_and_clock.py")
            .redirectErrorStream(true);
    var variables = builder.environment();
    variables.keySet().removeIf(name -> name.startsWith("AWS_"));
    variables.put("AWS_CONFIG_FILE", "/dev/null");
    variables.put("AWS_EC2_METADATA_DISABLED", "true");
    variables.put("COFFER", Path.of("../bin/coffer").toAbsolutePath().normalize().toString());
    variables.put("COFFER_BUILD", "never");
    variables.put("COFFER_JAVA_HOME", System.getProperty("java.home"));
    variables.put("LAB_ZONE_IDS", zoneIds);
    var process = builder.start();
    var printed = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertEquals(0, process.waitFor(), printed);
  }
}
