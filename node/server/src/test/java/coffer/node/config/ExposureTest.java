package coffer.node.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.http.Monitoring.OpenTo;
import coffer.node.start.Node;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class ExposureTest {
  @TempDir Path folder;

  private NodeConfiguration read(String text, String options) throws IOException {
    var file = Files.writeString(folder.resolve("coffer.conf"), text);
    var words = new ArrayList<>(List.of("--config", file.toString(), "--data", data().toString()));
    if (!options.isEmpty()) {
      words.addAll(List.of(options.split(" ")));
    }
    return NodeConfiguration.of(NodeOptions.parsePlain(words).orElseThrow(), Map.of());
  }

  private Path data() {
    return folder.resolve("data");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          ''                             | ''                                     | false | false
          ''                             | --host localhost                       | false | false
          ''                             | --host ::1                             | false | false
          ''                             | --host 127.8.0.1                       | false | false
          ''                             | --tls                                  | true  | false
          ''                             | --host 0.0.0.0                         | true  | true
          ''                             | --host ::                              | true  | true
          host = 192.0.2.1               | ''                                     | true  | true
          host = 127.0.0.1.example.org   | ''                                     | true  | true
          trusted-proxies = []           | --host 0.0.0.0                         | true  | true
          tls = true                     | --host 0.0.0.0                         | true  | false
          tls = false                    | --host 0.0.0.0                         | false | false
          tls = false                    | --host 0.0.0.0 --tls                   | true  | false
          tls = true                     | --host 0.0.0.0 --no-tls                | false | false
          trusted-proxies = ["10.0.0.1"] | --host 0.0.0.0                         | false | false
          tls = true                     | --host 0.0.0.0 --trusted-proxy ::1     | true  | false
          tls-key-file = k               | --host :: --tls-certificate-file chain | true  | false
          """)
  void portBeyondLoopbackHasTlsUnlessTheOperatorSaysOtherwise(
      String text, String options, boolean tls, boolean byDefault) throws IOException {
    var all = read(text, options);
    assertEquals(tls, all.tls());
    assertEquals(byDefault, all.endpoint().exposure().tlsByDefault());
  }

  @ParameterizedTest
  @ValueSource(strings = {"--tls", "--tls-certificate-file c --tls-key-file k"})
  void contradictionIsRefused(String options) {
    var refusal = assertThrows(StartException.class, () -> read("", "--no-tls " + options));
    assertTrue(String.valueOf(refusal.getMessage()).startsWith("--no-tls excludes"));
  }

  @ParameterizedTest
  @CsvSource({
    "'', THIS_MACHINE",
    "monitoring {}, THIS_MACHINE",
    "monitoring.token-file = t, NOBODY",
    "monitoring.require-authentication = true, NOBODY",
    "monitoring.require-authentication = false, EVERYBODY"
  })
  void monitoringIsOpenOnlyToThisMachineByDefault(String text, OpenTo expected) throws IOException {
    var all = read(text, "");
    assertEquals(expected, all.endpoint().exposure().monitoring(all.clients().monitoring()));
  }

  @Test
  void upgradeThatWouldChangeTheProtocolStopsBeforeItTouchesTheFolder() throws IOException {
    var unstated = read("", "--host 192.0.2.1");
    var exposure = unstated.endpoint().exposure();
    exposure.requireSameProtocol(data(), "192.0.2.1");
    DataFolder.open(data(), "zone1-az1").close();
    exposure.requireSameProtocol(data(), "192.0.2.1");

    var identity = CheckedFile.load(data().resolve("identity"));
    identity.setProperty("version", "4");
    CheckedFile.write(data().resolve("identity"), identity);
    var before = files();
    var refusal =
        assertThrows(StartException.class, () -> Node.start(unstated, Clock.systemUTC(), () -> {}));
    assertTrue(String.valueOf(refusal.getMessage()).contains("tls = false"), refusal::getMessage);
    assertEquals(before, files());
    for (var stated : List.of("--tls", "--no-tls", "--trusted-proxy 10.0.0.1")) {
      read("", "--host 192.0.2.1 " + stated)
          .endpoint()
          .exposure()
          .requireSameProtocol(data(), "192.0.2.1");
    }
  }

  private Map<Path, Object> files() throws IOException {
    var times = new TreeMap<Path, Object>();
    try (var all = Files.walk(data())) {
      for (var file : all.toList()) {
        times.put(file, Files.getLastModifiedTime(file));
      }
    }
    return times;
  }
}
