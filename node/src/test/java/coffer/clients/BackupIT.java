package coffer.clients;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.node.cluster.status.BlobCounts;
import coffer.node.config.ExposedSecrets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.core.sync.RequestBody;

/** {@code coffer backup} of a serving node, and {@code coffer restore}. */
@Tag("slow")
final class BackupIT {

  /** Objects of every kind, versions, uploads, keys, configurations. */
  @Test
  void backupOfServingNodeIsComplete(@TempDir Path folder) throws Exception {
    var data = StoredData.unpack(folder);
    var place = folder.resolve("backups").toString();
    var key = Files.copy(data.resolve("root-key"), folder.resolve("kept-key")).toString();
    ExposedSecrets exposed;
    try (var server = StartedServer.embeddedIn(data)) {
      exposed = ExposedSecrets.in(data);
      assertFalse(AuditSearch.page(server.endpoint(), "Any").contains("AuditRecordsMissing"));
      assertDone(Coffer.run("backup", "--to", place, "--data", data.toString()));
      server.s3().createBucket(bucket -> bucket.bucket("later"));
      server.s3().putObject(put -> put.bucket("later").key("k"), RequestBody.fromString("v"));
      var second = Coffer.run("backup", "--to", place, "--data", data.toString());
      assertDone(second);
      assertTrue(second.contains(" 0 new blobs"), second);
      var full = Coffer.run("restore", "--from", place, "--data", data.toString());
      assertTrue(full.contains("already has buckets, keys or users"), full);
    }
    assertDone(Coffer.run("backup", "verify", "--to", place));
    var first = first(Path.of(place, "backups"));
    var restored = folder.resolve("restored");
    var keyless = Coffer.run("restore", "--from", place, "--data", restored.toString());
    assertTrue(keyless.contains("the root key is not in the backup"), keyless);
    assertFalse(Files.exists(restored));
    assertDone(
        Coffer.run(
            "restore",
            "--from",
            place,
            "--backup",
            first,
            "--data",
            restored.toString(),
            "--root-key",
            key));
    try (var server = StartedServer.embeddedIn(restored)) {
      var audited = AuditSearch.page(server.endpoint(), "LookupEvents");
      assertTrue(audited.contains("\"EventName\":\"LookupEvents\""), audited);
      assertTrue(audited.contains("AuditRecordsMissing"), "those after the backup");
      StoredData.assertHeldBy(server);
      assertEquals(exposed, ExposedSecrets.in(restored));
      var status = Coffer.run("status", "--json", "--data", restored.toString());
      assertTrue(status.contains("SECRETS_EXPOSED"), status);
      var resumed = Coffer.run("resume", "--data", restored.toString());
      assertTrue(resumed.contains("lifecycle rules resume"), resumed);
      assertFitsABucket(server);
      assertMissesLostBlob(server);
    }
  }

  /** Backups have neither the list of blobs nor a catalogue: a restore must build both. */
  private static void assertMissesLostBlob(StartedServer server) throws Exception {
    server.stop();
    Files.delete(BlobDamage.files(server.data()).getFirst());
    server.startAgain();
    var pages = new HealthPages(server.endpoint());
    var status = pages.await(counted -> counted.blobs().equals(new BlobCounts(0L, 0L, 1L, 0L, 0L)));
    assertEquals(Map.of("BLOBS_LOST", 1L), HealthPages.conditions(status));
  }

  /** Signed requests, uploads in parts, listings: the store itself is a place, too. */
  private static void assertFitsABucket(StartedServer server) throws Exception {
    server.s3().createBucket(bucket -> bucket.bucket("place"));
    var content = RequestBody.fromBytes(Bytes.of(1, 100 << 20));
    server.s3().putObject(put -> put.bucket("plain").key("long"), content);
    var environment = new HashMap<>(PythonScript.clientOf(server.endpoint()));
    environment.put("AWS_EC2_METADATA_DISABLED", "true");
    environment.put("COFFER_JAVA_OPTS", "-Xmx256m");
    environment.put("AWS_REGION", StartedServer.REGION);
    var place = "s3://place/of backups";
    var data = server.data().toString();
    assertDone(Coffer.launch(environment, "backup", "--to", place, "--data", data));
    assertDone(Coffer.launch(environment, "backup", "verify", "--to", place));
    var pruned = Coffer.launch(environment, "backup", "prune", "--to", place, "--keep", "1");
    assertDone(pruned);
  }

  /** A node has to start without the AWS SDK, which only commands with a bucket need. */
  @Test
  void onlyTheCommandLoadsTheClientOfS3(@TempDir Path folder) throws Exception {
    var ofNode = folder.resolve("node.log");
    var ofCommand = folder.resolve("command.log");
    var logging = "-Xlog:class+load:file=";
    try (var server = StartedServer.startWith(Map.of("COFFER_JAVA_OPTS", logging + ofNode))) {
      server.s3().createBucket(bucket -> bucket.bucket("place"));
      // All from a profile, whose credentials a program gives.
      var credentials =
          Files.writeString(
              folder.resolve("credentials.json"),
              "{\"Version\":1,\"AccessKeyId\":\"%s\",\"SecretAccessKey\":\"%s\"}"
                  .formatted(StartedServer.ACCESS_KEY, StartedServer.SECRET));
      var profile =
          Files.writeString(
              folder.resolve("config"),
              "[profile other]\nregion = %s\nendpoint_url = %s\ncredential_process = cat %s\n"
                  .formatted(StartedServer.REGION, server.endpoint("localhost"), credentials));
      var environment =
          Map.of(
              "AWS_EC2_METADATA_DISABLED",
              "true",
              "AWS_ACCESS_KEY_ID",
              "",
              "AWS_PROFILE",
              "other",
              "AWS_CONFIG_FILE",
              profile.toString(),
              "AWS_SHARED_CREDENTIALS_FILE",
              folder.resolve("none").toString(),
              "COFFER_JAVA_OPTS",
              logging + ofCommand);
      var data = server.data().toString();
      assertDone(Coffer.launch(environment, "backup", "--to", "s3://place", "--data", data));
      var process = Files.readString(Path.of("/proc/" + server.pid() + "/environ"));
      assertTrue(process.contains("/lib/pekko-"), "the class path is in the environment");
      assertFalse(process.contains("awssdk"));
    }
    assertTrue(Files.readString(ofCommand).contains(" software.amazon.awssdk."));
    assertTrue(Files.readString(ofNode).contains(" coffer.node.backup.service.BackupCalls "));
    assertFalse(Files.readString(ofNode).contains(" software.amazon.awssdk."));
  }

  /** {@code backup-3bcc319.tar.gz}: a place with the object {@code old/k}, and its root key. */
  @Test
  void backupOfEarlierReleaseIsRestoredAndBuiltUpon(@TempDir Path folder) throws Exception {
    var archive =
        Path.of(System.getProperty("coffer.checkout"), "node/src/test/resources")
            .resolve("backup-3bcc319.tar.gz");
    var tar = new ProcessBuilder("tar", "-xzf", archive.toString(), "-C", folder.toString());
    assertEquals(0, tar.inheritIO().start().waitFor());
    var place = folder.resolve("place").toString();
    var data = folder.resolve("data").toString();
    var key = folder.resolve("root-key").toString();
    assertDone(Coffer.run("restore", "--from", place, "--data", data, "--root-key", key));
    try (var server = StartedServer.embeddedIn(Path.of(data))) {
      assertDone(
          Coffer.run(
              "restore", "--from", place, "--data", data, "--bucket", "old", "--prefix", "k"));
      var content = server.s3().getObjectAsBytes(get -> get.bucket("old").key("k"));
      assertEquals("x".repeat(20_000), content.asUtf8String());
      assertTrue(AuditSearch.page(server.endpoint(), "Any").contains("before-the-backup"));
      var next = Coffer.run("backup", "--to", place, "--data", data);
      assertTrue(next.contains(" 0 new blobs"), next);
    }
    var verified = Coffer.run("backup", "verify", "--to", place);
    assertTrue(verified.contains("2 backups verified"), verified);
  }

  private static String first(Path folder) throws Exception {
    try (var files = Files.list(folder)) {
      return files.map(file -> file.getFileName().toString()).sorted().findFirst().orElseThrow();
    }
  }

  private static void assertDone(String output) {
    assertTrue(output.endsWith("exit 0"), output);
  }
}
