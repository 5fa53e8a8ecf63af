package coffer.node.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.kms.rootkey.RootKeySource;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

final class NodeConfigurationTest {
  @TempDir Path folder;

  @Test
  void defaultsAreStandaloneOnLoopback() {
    var settings = settings(Map.of(), "serve");
    assertEquals("127.0.0.1", settings.host());
    assertEquals(9000, settings.port());
    assertEquals("zone1-az1", settings.zone());
    assertEquals("us-east-1", settings.region());
    assertEquals("000000000000", settings.account());
    assertFalse(settings.tls());
    assertInstanceOf(RootKeySource.GeneratedFile.class, settings.rootKey());
    assertEquals(Duration.ofHours(24), settings.lifecycle().day());
  }

  @Test
  void commandLineOverridesFile() throws IOException {
    var file =
        write(
            """
            port = 1, zone = zone2-az1, lifecycle.day = 2s
            accounts = [{ id = "111111111111", keys = [{access-key-id = A, secret-access-key = S}]
              users = [{ name = alice, policies = [{ Version = "2012-10-17", Statement = [
                { Effect = Allow, Action = "s3:*", Resource = "*" }] }] }] }]
            """);
    var settings = settings(Map.of(), "serve", "--config", file.toString(), "--port", "2");
    assertEquals(2, settings.port());
    assertEquals("zone2-az1", settings.zone());
    assertEquals(Duration.ofSeconds(2), settings.lifecycle().day());
    assertEquals(Duration.ofHours(1), settings.lifecycle().interval());
    var account = settings.accounts().getFirst();
    assertEquals("A", account.rootKeys().getFirst().accessKeyId());
    assertEquals(1, account.users().getFirst().policies().size());
  }

  @Test
  void tokenIsRequiredOnlyForJoining() {
    var settings =
        settings(
            Map.of(), "serve", "--cluster-host", "::1", "--join", "::1:7350", "--cluster-id", "c");
    var join = settings.cluster().orElseThrow().join().orElseThrow();
    assertEquals("::1", join.host());
    assertThrows(StartException.class, join::tokenToJoin);
  }

  @Test
  void onlyAMemberJoinsWithoutNamingItsAddress(@TempDir Path data) {
    try (var member = DataFolder.open(data, "zone1-az1")) {
      String[] join = {
        "serve", "--data=" + data, "--join=b:7350", "--cluster-id=" + member.clusterId()
      };
      var refused = assertThrows(StartException.class, () -> settings(Map.of(), join));
      assertEquals("--cluster-port and --join need --cluster-host", refused.getMessage());
      member.save(new DataFolder.Place("a", 7360, false, false));
      var cluster = settings(Map.of(), join).cluster().orElseThrow();
      assertEquals("a", cluster.host());
      assertEquals("b", cluster.join().orElseThrow().host());
    }
  }

  @Test
  void clusterIdWithoutJoinNamesTheStoreOfAStandaloneNode() {
    var id = ClusterId.generate();
    var settings = settings(Map.of(), "serve", "--cluster-id", id.toUpperCase(Locale.ROOT));
    assertEquals(Optional.of(id), settings.store());
    assertEquals(Optional.of(id), settings.withPort(1).store());
    assertEquals(Optional.empty(), settings.cluster());
    assertEquals(Optional.empty(), settings(Map.of(), "serve").store());
  }

  /** Unquoted, the last two begin as numbers do. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "f0000000000000000000000000000001",
        "00000000000000000000000000000001",
        "00000000000000000000000000001e10"
      })
  void clusterIdOfTheFileAlsoServesJoining(String id) throws IOException {
    var file = write("cluster-id = " + id).toString();
    assertEquals(Optional.of(id), settings(Map.of(), "serve", "--config", file).store());
    var joining =
        settings(Map.of(), "serve", "--config", file, "--cluster-host", "a", "--join", "b:7350");
    assertEquals(id, joining.cluster().orElseThrow().join().orElseThrow().clusterId());
    var other = ClusterId.generate();
    assertEquals(
        Optional.of(other),
        settings(Map.of(), "serve", "--config", file, "--cluster-id", other).store());
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "ID", "f000000000000000000000000000001"})
  void malformedClusterIdIsRefused(String id) throws IOException {
    assertThrows(StartException.class, () -> settings(Map.of(), "serve", "--cluster-id", id));
    var file = write("cluster-id = \"" + id + "\"").toString();
    assertThrows(StartException.class, () -> settings(Map.of(), "serve", "--config", file));
  }

  @Test
  void domainsOfCommandLineAndFileAreCombined() throws IOException {
    var file = write("domains = [s3.example.org]").toString();
    assertEquals(
        List.of("s3.localhost", "localhost", "one.test", "two.test"),
        settings(Map.of(), "serve", "--domain", "one.test", "--domain", "Two.Test").domains());
    assertEquals(
        List.of("s3.example.org", "one.test"),
        settings(
                Map.of(),
                "serve",
                "--config",
                file,
                "--domain",
                "one.test",
                "--domain",
                "s3.example.org")
            .domains());
    assertThrows(
        StartException.class, () -> settings(Map.of(), "serve", "--domain", "http://one.test"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "prot = 1",
        "port = many",
        "zone = \"a--b\"",
        "account = 12",
        "{",
        "accounts = [{}]",
        "accounts = [{ id = 12 }]",
        "accounts = [{ id = \"000000000000\", uesrs = [] }]",
        "accounts = [{ id = \"000000000000\", users = [{ name = \"a/b\" }] }]",
        "accounts = [{ id = \"000000000000\", keys = [{ access-key-id = A }] }]",
        "lifecycle { dya = 1s }",
        "domains = [\"http://s3.example.org\"]"
      })
  void invalidFileIsRejectedInOneLine(String text) throws IOException {
    var file = write(text);
    var refused =
        assertThrows(
            StartException.class, () -> settings(Map.of(), "serve", "--config", file.toString()));
    assertFalse(String.valueOf(refused.getMessage()).contains("\n"));
  }

  @Test
  void errorsForMalformedFileContainNoSecrets() throws IOException {
    var file = write("accounts = [{ id = x, keys = [{ secret-access-key = hunter2 ");
    var refused =
        assertThrows(
            StartException.class, () -> settings(Map.of(), "serve", "--config", file.toString()));
    assertFalse(String.valueOf(refused.getMessage()).contains("hunter2"));
  }

  @Test
  void plainOptionsAreParsedLikePicocli() throws ReflectiveOperationException {
    var words = new ArrayList<String>();
    for (var option :
        CommandLine.Model.CommandSpec.forAnnotatedObject(new NodeOptions()).options()) {
      words.add(option.longestName());
      if (option.arity().max() > 0) {
        words.add("of" + option.longestName());
      }
    }
    var plain = NodeOptions.parsePlain(words).orElseThrow();
    var parsed = NodeOptions.parse(words.toArray(String[]::new));
    for (var field : NodeOptions.class.getDeclaredFields()) {
      field.setAccessible(true);
      assertEquals(field.get(parsed), field.get(plain), field.getName());
    }
    for (var other : List.of("--data", "--data=a", "--data --tls", "--help", "--what a", "a b")) {
      assertTrue(NodeOptions.parsePlain(List.of(other.split(" "))).isEmpty(), other);
    }
  }

  /** It is fixed, and a service that starts the node need not know it. */
  @Test
  void dataFolderDeterminesDefaultZone() {
    var data = folder.resolve("data");
    DataFolder.open(data, "zone2-az1").close();
    assertEquals("zone2-az1", settings(Map.of(), "serve", "--data", data.toString()).zone());
    assertEquals(
        "zone1-az1",
        settings(Map.of(), "serve", "--data", data.toString(), "--zone", "zone1-az1").zone());
  }

  @Test
  void credentialsRequireBothVariables() {
    assertThrows(
        StartException.class, () -> settings(Map.of("COFFER_ROOT_ACCESS_KEY_ID", "A"), "serve"));
  }

  @Test
  void logFormatIsTextOrJson() {
    settings(Map.of("COFFER_LOG_FORMAT", "json"), "serve");
    var refused =
        assertThrows(
            StartException.class, () -> settings(Map.of("COFFER_LOG_FORMAT", "xml"), "serve"));
    assertEquals("COFFER_LOG_FORMAT = xml: expected text or json", refused.getMessage());
  }

  @Test
  void dataFolderIsLockedAndKeepsIdentity() {
    String cluster;
    try (var held = DataFolder.open(folder, "zone1-az1")) {
      cluster = held.clusterId();
      assertThrows(StartException.class, () -> DataFolder.open(folder, "zone1-az1").close());
    }
    try (var again = DataFolder.open(folder, "zone1-az1")) {
      assertEquals(cluster, again.clusterId());
    }
    assertThrows(StartException.class, () -> DataFolder.open(folder, "zone2-az1").close());
  }

  private Path write(String text) throws IOException {
    return Files.writeString(folder.resolve("coffer.conf"), text);
  }

  private static NodeConfiguration settings(Map<String, String> environment, String... line) {
    var options = List.of(line).subList(1, line.length).toArray(String[]::new);
    return NodeConfiguration.of(NodeOptions.parse(options), environment);
  }
}
