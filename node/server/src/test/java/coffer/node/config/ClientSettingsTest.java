package coffer.node.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.http.server.TrustedProxies;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The settings of the port for clients. */
final class ClientSettingsTest {
  @TempDir Path folder;

  private NodeConfiguration read(String text, String... options) throws IOException {
    var words = new ArrayList<>(List.of(options));
    words.addAll(List.of("--config", Files.writeString(folder.resolve("c"), text).toString()));
    return NodeConfiguration.of(NodeOptions.parsePlain(words).orElseThrow(), Map.of());
  }

  @Test
  void noProxyIsTrustedByDefault() throws IOException {
    assertEquals(ClientSettings.DEFAULT, read("").clients());
  }

  @Test
  void optionAddsToTheProxiesOfTheFile() throws IOException {
    var settings =
        read("trusted-proxies = [10.0.0.0/8, \"fd00::/64\"]", "--trusted-proxy", "127.0.0.1");
    assertEquals(
        Stream.of("10.0.0.0/8", "fd00::/64", "127.0.0.1/32").map(TrustedProxies::block).toList(),
        settings.clients().proxies().blocks().stream().map(Optional::of).toList());
  }

  @Test
  void certificateTurnsOnTlsAndOutlivesARestart() throws IOException {
    var settings = read("tls-certificate-file = a.pem", "--tls-key-file", "b.pem");
    assertTrue(settings.tls());
    assertSame(settings.clients(), settings.withPort(1).clients());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          trusted-proxies = [proxy.example.org] | trusted-proxies = proxy.example.org: expected an IP
          trusted-proxies = [10/8]              | trusted-proxies = 10/8: expected an IP
          trusted-proxies = 10.0.0.0/8          | expected a list
          region-aliases = auto                 | expected a list
          region-aliases = ["eu-*"]             | region-aliases = eu-*: expected the name
          drain.delay = 5                       | drain.delay = 5: expected a unit
          drain.timeout = 25h                   | drain.timeout = 25h: expected at most 24h
          cut-off-limit = 30s                   | cut-off-limit = 30s: expected from 1m to 3650d
          drain.timeot = 5s                     | unknown setting drain.timeot
          tls-key-file = a.pem                  | must be set together
          tls = false, tls-key-file = a, tls-certificate-file = a | tls = false: expected true
          """)
  void mistakesAreNamed(String text, String cause) {
    var message = String.valueOf(assertThrows(StartException.class, () -> read(text)).getMessage());
    assertTrue(message.contains(cause), message);
  }

  @Test
  void operatorCanOverruleWhetherPartsRequireDecrypt() throws IOException {
    assertEquals(
        Optional.of(false),
        read("kms-parts-require-decrypt = false").clients().kmsPartsRequireDecrypt());
  }

  @Test
  void environmentOverridesTheDrainOfTheFile() throws IOException {
    var file = Files.writeString(folder.resolve("c"), "drain { delay = 3s, timeout = 1m }");
    var options = NodeOptions.parse("--config", file.toString());
    assertEquals(
        new DrainSettings(Duration.ofSeconds(3), Duration.ofHours(1)),
        NodeConfiguration.of(options, Map.of("COFFER_DRAIN_TIMEOUT", "1h")).endpoint().drain());
    var wrong = Map.of("COFFER_DRAIN_DELAY", "2d");
    assertEquals(
        "the environment: COFFER_DRAIN_DELAY = 2d: expected at most 24h",
        assertThrows(StartException.class, () -> NodeConfiguration.of(options, wrong))
            .getMessage());
  }

  @Test
  void starStandsForEveryNameOfARegion() throws IOException {
    var file = Files.writeString(folder.resolve("c"), "region-aliases = [\"*\"]");
    var options = NodeOptions.parse("--config", file.toString());
    var aliases = NodeConfiguration.of(options, Map.of()).endpoint().regionAliases();
    var asked = Stream.of("auto", "US", "", "a b", "x".repeat(65));
    assertEquals(List.of("auto", "US"), asked.filter(aliases::includes).toList());
  }
}
