package coffer.node.cli.doctor;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.node.config.NodeConfiguration;
import coffer.node.config.NodeOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class MonitoringChecksTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          host = 127.0.0.1                         | x                   | OK      | from other machines
          host = 0.0.0.0                           | x                   | OK      | from other machines
          monitoring.require-authentication = false | x                  | WARNING | whoever reaches
          monitoring.require-authentication = true | x                   | OK      | metrics require
          monitoring.token-file = "FILE"           | hidden-0123456789   | OK      | metrics require
          monitoring.token-file = "FILE"           | hidden              | PROBLEM | 16 to 1024
          monitoring.token-file = "FILE"           | hidden 0123456789   | PROBLEM | one word
          monitoring.token-file = "FILE.absent"    | x                   | PROBLEM | does not exist
          """)
  void readersAreNamedAndTokenChecked(
      String setting, String token, Finding.Level level, String text, @TempDir Path folder)
      throws IOException {
    var file = Files.writeString(folder.resolve("token"), token + "\n");
    Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-------"));
    var config = Files.writeString(folder.resolve("c"), setting.replace("FILE", file.toString()));
    var all = NodeConfiguration.of(NodeOptions.ofFolder(null, config.toString()), Map.of());
    var finding = MonitoringChecks.of(all, all.endpoint().exposure());
    assertEquals(level, finding.level());
    assertTrue(finding.text().contains(text), finding.text());
    assertFalse(finding.text().contains("hidden"));
  }
}
