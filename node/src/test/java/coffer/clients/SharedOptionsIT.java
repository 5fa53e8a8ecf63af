package coffer.clients;

import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.fixture.FreePorts;
import coffer.node.client.S3Access;
import coffer.node.client.SignedClient;
import coffer.node.config.DataFolder;
import coffer.node.config.RootCredentials;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Commands reach one node by each of the options that name a store. */
final class SharedOptionsIT {
  private static final String CONFIG_FILE = "aws.configFile";

  @TempDir static Path files;
  private static StartedServer server;
  private static String url;
  private static String data;
  private static String config;
  private static String authority;
  private static Path profiles;

  @BeforeAll
  static void start() throws Exception {
    var generated = Map.of("COFFER_ROOT_ACCESS_KEY_ID", "", "COFFER_ROOT_SECRET_ACCESS_KEY", "");
    server = StartedServer.embeddedWith(generated, "--tls");
    url = "https://127.0.0.1:" + server.port();
    data = server.data().toString();
    config = Files.writeString(files.resolve("coffer.conf"), "data = \"" + data + "\"").toString();
    authority = DataFolder.tls(server.data()).resolve("ca.pem").toString();
    var root = RootCredentials.saved(server.data()).orElseThrow();
    var keys =
        "aws_access_key_id = %s\naws_secret_access_key = %s\n"
            .formatted(root.accessKeyId(), root.secret());
    profiles =
        Files.writeString(
            files.resolve("config"),
            "[profile keys]\n%s[profile whole]\n%sendpoint_url = %s\nca_bundle = %s\n"
                .formatted(keys, keys, url, authority));
    System.setProperty(CONFIG_FILE, profiles.toString());
  }

  @AfterAll
  static void stop() throws IOException {
    System.clearProperty(CONFIG_FILE);
    server.close();
  }

  @Test
  void everyWayLeadsToTheSameStore() throws IOException {
    var node = DataFolder.openUnlocked(server.data()).nodeId();
    json("account create acme --data " + data);
    for (var way :
        List.of(
            "--data " + data,
            "--config " + config,
            "--profile whole",
            "--profile whole --node self",
            "--profile whole --node " + node,
            "--profile keys --url " + url + " --ca-bundle " + authority,
            "--profile keys --url " + url + " --data " + data)) {
      assertEquals(
          DataFolder.clusterIdOf(server.data()), json("status " + way).get("cluster").asText());
      assertTrue(json("status --ready " + way).get("ready").asBoolean());
      assertEquals("acme", json("account " + way + " show acme").get("name").asText());
      assertTrue(json("status --workers " + way).findValuesAsText("name").contains("lifecycle"));
      assertTrue(json("target list " + way).has("targets"));
      assertTrue(json("session list " + way).has("buckets"));
    }
    assertTrue(json("doctor --profile whole").get("findings").toString().contains("not checked"));
  }

  @Test
  void verbsOfABucketWorkOnTheSocket() throws IOException {
    var store = " --data " + data;
    var access = S3Access.ofProcess(Map.of("AWS_PROFILE", "whole"));
    try (var client = SignedClient.of(access)) {
      client.send("PUT", "/photos", Map.of());
    }
    var quota = json("quota set photos --bytes 1.5TiB" + store).get("quota");
    assertEquals(3L << 39, quota.get("bytes").asLong());
    assertEquals(
        quota.get("bytes"), json("quota set photos --objects 7" + store).at("/quota/bytes"));
    assertEquals("photos", json("quota remove photos" + store).get("removed").asText());
    assertFails("NoSuchBucket", "quota show missing" + store);
  }

  @Test
  void importReachesTheS3PortOfAFolder() throws IOException {
    var export = files.resolve("buckets.zip");
    try (var zip = new ZipOutputStream(Files.newOutputStream(export))) {
      zip.putNextEntry(new ZipEntry("imported/versioning.xml"));
      zip.write(
          "<VersioningConfiguration><Status>Enabled</Status></VersioningConfiguration>"
              .getBytes(UTF_8));
    }
    var said =
        Coffer.run(
            "import", "--bucket-export", export.toString(), "--dry-run", "--json", "--data", data);
    assertTrue(said.startsWith("{\"kind\":\"would copy\"") && said.endsWith("exit 0"), said);
  }

  @Test
  void urlOfATargetIsNotTheStore() throws IOException {
    var secret = Files.writeString(files.resolve("token"), "a-token-of-the-test\r\n", UTF_16);
    var hook = "http://127.0.0.1:" + FreePorts.one();
    var store = " --profile keys --store-url " + url + " --ca-bundle " + authority;
    var added =
        json(
            "target add webhook a --url " + hook + " --auth token --secret-file " + secret + store);
    assertTrue(added.toString().contains(hook), added::toString);
    assertEquals(
        0, json("target remove " + added.get("arn").asText() + store).get("dropped").asInt());
  }

  @Test
  void noOtherStoreOrNodeAnswersInstead() {
    assertFails("no running node serves " + files, "status --data " + files);
    assertFails("no running node serves " + files, "account list --data " + files);
    assertFails("there is no node 0123abcd", "status --node 0123abcd --data " + data);
    assertFails("there is no node 0123abcd", "account list --node 0123abcd --profile whole");
    assertFails("have no profile other", "status --profile other");
    assertFails("is not trusted", "status --profile keys --url " + url);
    assertFails("--ca-bundle needs a URL", "status --ca-bundle " + authority + " --data " + data);
  }

  @Test
  void profileOfAnOptionTakesPrecedenceOverVariables() throws Exception {
    var other =
        Map.of(
            "AWS_CONFIG_FILE", profiles.toString(),
            "AWS_ENDPOINT_URL", "http://127.0.0.1:" + FreePorts.one(),
            "AWS_ACCESS_KEY_ID", "AKIDOTHER",
            "AWS_SECRET_ACCESS_KEY", "other",
            "AWS_REGION", "eu-west-1");
    var said = Coffer.launch(other, "status", "--profile", "whole", "--node", "self");
    assertTrue(said.startsWith("cluster ") && said.endsWith("exit 0"), said);
  }

  private static JsonNode json(String line) throws IOException {
    var words = new ArrayList<>(List.of(line.split(" ")));
    words.add("--json");
    var said = Coffer.run(words.toArray(String[]::new));
    assertTrue(said.startsWith("{") && said.endsWith("}\nexit 0"), () -> line + ": " + said);
    return new ObjectMapper().readTree(said.substring(0, said.lastIndexOf('\n')));
  }

  private static void assertFails(String reason, String line) {
    var said = Coffer.run(line.split(" "));
    assertTrue(said.contains(reason) && said.endsWith("exit 1"), said);
  }
}
