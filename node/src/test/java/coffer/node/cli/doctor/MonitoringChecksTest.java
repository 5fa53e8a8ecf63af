package coffer.node.cli.doctor;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.node.config.NodeOptions;
import coffer.node.config.NodeSettings;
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
          host = 127.0.0.1                         | x                   | OK      | before you expose
          host = 0.0.0.0                           | x                   | WARNING | set monitoring.require
          trusted-proxies = ["127.0.0.1"]          | x                   | WARNING | set monitoring.require
          monitoring.require-authentication = true | x                   | OK      | metrics require
          monitoring.token-file = "FILE"           | hidden-0123456789   | OK      | metrics require
          monitoring.token-file = "FILE"           | hidden              | PROBLEM | 16 to 1024
          monitoring.token-file = "FILE"           | hidden 0123456789   | PROBLEM | one word
          monitoring.token-file = "FILE.absent"    | x                   | PROBLEM | does not exist
          """)
  void settingIsRecommendedAndTokenChecked(
      String setting, String token, Finding.Level level, String text, @TempDir Path folder)
      throws IOException {
    var file = Files.writeString(folder.resolve("token"), token + "\n");
    Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-------"));
    var config = Files.writeString(folder.resolve("c"), setting.replace("FILE", file.toString()));
    var finding =
        MonitoringChecks.of(
            NodeSettings.of(NodeOptions.ofFolder(null, config.toString()), Map.of()));
    assertEquals(level, finding.level());
    assertTrue(finding.text().contains(text), finding.text());
    assertFalse(finding.text().contains("hidden"));
  }
}
