package coffer.node.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import coffer.store.identity.ConfiguredIdentities.Credentials;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Decides for every setting whether the nodes of a cluster compare it. */
final class SharedSettingsTest {
  private static final Credentials ROOT = new Credentials("ROOT", "secret");

  /** Each with a value that is not its default. */
  private static final String COMPARED =
      """
      region = eu-west-1
      account = "111111111111"
      accounts = [{ id = "111111111111" }]
      sign-on = { issuer = "https://id.invalid", client-id = coffer, policies = ReadOnlyAccess }
      region-aliases = [auto]
      s3 = false
      strict-sessions = true
      buckets-per-account = 20000
      new-buckets-unblocked = true
      new-bucket-ownership = ObjectWriter
      kms-requires-sigv4 = false
      kms-parts-require-decrypt = false
      min-redundancy = 1
      repair.out-after = 7h
      lifecycle.day = 1h
      monitoring.require-authentication = true
      """;

  private static final Map<String, String> NOT_COMPARED =
      Map.of(
          "it has the condition STRICT_MODE_MIXED",
          "strict",
          "the join itself fails with another cluster or root key",
          "cluster-id root-key-file root-key-seal",
          "it is applied to the store, and a node warns of what differs",
          "buckets kms-keys queues",
          "a node without it refuses the bucket, and names the setting",
          "single-node-zones",
          "zones may differ in how long they serve alone",
          "cut-off-limit",
          "it describes the machine",
          "data drives host-folder zone simulated-zones file-systems index-cache kept-log-size",
          "it describes how clients reach this node",
          """
          host port domains tls tls-certificate-file tls-key-file trusted-proxies drain.delay
          drain.timeout monitoring.token-file
          """,
          "it only paces background work",
          """
          repair.floor repair.cap scrub.floor scrub.cap scrub.period lifecycle.interval
          lifecycle.garbage-interval lifecycle.garbage-grace lifecycle.quarantine
          """,
          "it concerns this node's logs and metrics",
          """
          audit.file-size audit.file-age audit.kept-files access-log.enabled access-log.folder
          access-log.file-size access-log.file-age access-log.kept-files metrics.buckets
          """);

  @TempDir private Path folder;

  @Test
  void everySettingIsComparedOrHasAReasonNotToBe() {
    var all = new TreeSet<>(SettingsFile.KNOWN);
    all.removeAll(SettingsFile.GROUPS.keySet());
    SettingsFile.GROUPS.forEach((group, names) -> names.forEach(one -> all.add(group + "." + one)));
    var decided =
        Stream.concat(
            COMPARED.lines().map(SharedSettingsTest::name),
            NOT_COMPARED.values().stream().flatMap(Pattern.compile("\\s+")::splitAsStream));
    assertEquals(List.copyOf(all), decided.sorted().toList());
  }

  @Test
  void eachComparedSettingChangesItsOwnValueAlone() throws IOException {
    for (var line : COMPARED.lines().toList()) {
      assertEquals(Set.of(name(line)), changed(values(line, ROOT)));
    }
    assertEquals(Set.of("root credentials"), changed(values("", new Credentials("ROOT", "other"))));
    assertEquals(Set.of(), changed(values("port = 1, lifecycle.day = 1d", ROOT)));
  }

  @Test
  void secretsAndPoliciesOfUsersCountButNotTheirOrder() throws IOException {
    var alice =
        """
        { name = alice, keys = [{ access-key-id = ALICE, secret-access-key = first }]
          policies = [{ Statement = [{ Effect = Allow, Action = "s3:*", Resource = "*" }] }] }
        """;
    assertEquals(users(alice + "{ name = bob }"), users("{ name = bob }," + alice));
    assertNotEquals(users(alice), users(alice.replace("first", "second")));
    assertNotEquals(users(alice), users(alice.replace("Allow", "Deny")));
  }

  private Map<String, String> users(String users) throws IOException {
    return values("accounts = [{ id = \"111111111111\", users = [" + users + "] }]", ROOT);
  }

  private static String name(String line) {
    return line.substring(0, line.indexOf(' '));
  }

  private Set<String> changed(Map<String, String> values) throws IOException {
    var changed = new HashMap<>(values);
    changed.entrySet().removeAll(values("", ROOT).entrySet());
    return changed.keySet();
  }

  private Map<String, String> values(String text, Credentials root) throws IOException {
    var file = Files.writeString(folder.resolve("coffer.conf"), "host = localhost\n" + text);
    var options = NodeOptions.ofFolder(folder.resolve("data").toString(), file.toString());
    var configuration = NodeConfiguration.of(options, Map.of());
    return SharedSettings.of(configuration, root);
  }
}
