package coffer.clients;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The AWS CLI and boto3 against a started server, path style (an address) and virtual-host style (a
 * name); {@code .ci/tools} installs them.
 */
final class PythonClientsIT {
  @TempDir Path folder;

  @ParameterizedTest
  @ValueSource(strings = {"127.0.0.1", "s3.coffer.test"})
  void pythonClientsSupportBothAddressingStyles(String host) throws Exception {
    var shared = Files.createDirectory(folder.resolve("shared"));
    var settings =
        Files.writeString(
            folder.resolve("coffer.conf"),
            """
            file-systems = [
              { name = shared, folder = "%s", encrypted = true }
              { name = plain, folder = "%s" }
            ]
            """
                .formatted(shared, Files.createDirectory(folder.resolve("plain"))));
    try (var server =
        StartedServer.embedded("--domain", "s3.coffer.test", "--config", settings.toString())) {
      var wildcard = PythonScript.FOLDER.resolve("wildcard_dns").toString();
      for (var script : List.of("test_aws_cli.py", "test_boto3.py")) {
        var output =
            new PythonScript(script, Map.of("PYTHONPATH", wildcard), List.of())
                .run(server, server.endpoint(host));
        assertTrue(output.contains("Ran "), output);
      }
      if (host.equals("127.0.0.1")) {
        for (var script :
            List.of(
                "test_bucket_answers.py",
                "test_directory_answers.py",
                "test_encryption_answers.py")) {
          var output = new PythonScript(script).run(server, server.endpoint(host));
          assertTrue(output.contains("Ran "), output);
        }
        var place = folder.resolve("backups").toString();
        var said = Coffer.run("backup", "--to", place, "--data", server.data().toString());
        assertTrue(said.contains("served folder shared (" + shared + ")"), said);
      }
    }
  }
}
