package coffer.clients;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.node.cluster.status.BlobCounts;
import coffer.node.cluster.status.ClusterStatus;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.S3Exception;

/** What a standalone node says of itself when its data is missing or damaged. */
@Tag("slow")
final class HealthIT {
  private static final String BUCKET = "kept";
  private static final int MIB = 1 << 20;

  @Test
  void lostDataIsNamedAndRemembered() throws Exception {
    try (var server = StartedServer.embedded();
        var s3 = server.s3()) {
      var pages = new HealthPages(server.endpoint());
      var data = server.data().toString();
      s3.createBucket(b -> b.bucket(BUCKET));
      s3.putBucketVersioning(
          b -> b.bucket(BUCKET).versioningConfiguration(v -> v.status("Enabled")));
      var gone = put(s3, "gone\n\033[2J", 3 * MIB);
      var rotten = put(s3, "rotten", 3 * MIB);
      put(s3, "rotten", 100);
      put(s3, "sound", 3 * MIB);
      assertTrue(pages.status().healthy());
      assertEquals(32, pages.status().cluster().length());
      assertTrue(Coffer.launch("check", "--data", data, "--deep").endsWith("exit 0"));

      var files = BlobDamage.files(server.data());
      Files.delete(files.get(0));
      BlobDamage.flip(files.get(1), 2 * MIB + 5000);
      assertLost(s3, "gone\n\033[2J", gone);
      assertEquals(Map.of("BLOBS_LOST", 1L), HealthPages.conditions(pages.status()));

      var deep = Coffer.run("check", "--data", data, "--deep");
      assertEquals(
          "kept\tgone\\u{a}\\u{1b}[2J\t%s\tlost\nkept\trotten\t%s\tlost\n".formatted(gone, rotten)
              + "coffer: 4 objects checked, 6 MiB read, 2 unreadable\nexit 1",
          deep);
      pages.await(status -> status.blobs().equals(new BlobCounts(0L, 0L, 2L, 0L, 0L)));

      assertPaceChanges(data);
      server.restart();
      assertTrue(Coffer.launch("pace", "--data", data).contains("cap 512 MiB/s, period 30 d"));
      assertEquals(Map.of("BLOBS_LOST", 2L), HealthPages.conditions(pages.status()));
      assertEquals(Optional.of(2L), pages.metric("coffer_blobs{state=\"lost\"}"));
      assertEquals(Optional.of(0L), pages.metric("coffer_healthy"));
      assertEquals(200, pages.ready(), "the other objects are served");
      assertLost(s3, "rotten", rotten);
      var range =
          s3.getObjectAsBytes(
              b -> b.bucket(BUCKET).key("rotten").versionId(rotten).range("bytes=0-1999999"));
      assertEquals(2_000_000, range.asByteArray().length, "the chunks before the damage");
      var checked = Coffer.launch("status", "--check", "--url", server.endpoint().toString());
      assertTrue(checked.endsWith("NOT HEALTHY\ncoffer: not healthy: BLOBS_LOST\nexit 1"), checked);
      var doctor = Coffer.launch("doctor", "--data", data);
      assertTrue(doctor.contains("problem  health: BLOBS_LOST: 2 blobs"), doctor);

      s3.deleteObject(b -> b.bucket(BUCKET).key("gone\n\033[2J").versionId(gone));
      s3.deleteObject(b -> b.bucket(BUCKET).key("rotten").versionId(rotten));
      pages.await(ClusterStatus::healthy);

      var misspelt = Coffer.run("check", "--data", data, "--bucket", "kpet");
      assertTrue(misspelt.endsWith("there is no bucket kpet\nexit 1"), misspelt);
      server.stop();
      var stopped = Coffer.run("check", "--data", data);
      assertTrue(stopped.contains("nothing was checked") && stopped.endsWith("exit 1"), stopped);
    }
  }

  @Test
  void scrubAndStartFindWhatNobodyReads() throws Exception {
    var often = "-Dcoffer.scrub.pause.ms=200";
    try (var server = StartedServer.startWith(Map.of("COFFER_JAVA_OPTS", often));
        var s3 = server.s3()) {
      var pages = new HealthPages(server.endpoint());
      s3.createBucket(b -> b.bucket(BUCKET));
      put(s3, "one", MIB);
      put(s3, "two", 3 * MIB);
      var files = BlobDamage.files(server.data());

      BlobDamage.flip(files.getFirst(), 5000);
      long found = pages.await(status -> !status.healthy()).nodes().getFirst().scrubbedAt();
      pages.await(status -> status.nodes().getFirst().scrubbedAt() > found + 1000);
      assertEquals(Map.of("BLOBS_LOST", 1L), HealthPages.conditions(pages.status()));
      assertEquals(Optional.of(1L), pages.metric("coffer_copies_damaged_total"));
      BlobDamage.flip(files.getFirst(), 5000);
      pages.await(ClusterStatus::healthy);

      try (var file = FileChannel.open(files.getLast(), StandardOpenOption.WRITE)) {
        file.truncate(2 * MIB);
      }
      pages.await(status -> !status.healthy());
      assertLost(s3, "two", "null");

      server.stop();
      for (var file : files) {
        Files.delete(file);
      }
      server.startAgain();
      assertEquals(Map.of("BLOBS_LOST", 2L), HealthPages.conditions(pages.status()));
    }
  }

  private static void assertPaceChanges(String data) throws Exception {
    var changed = Coffer.run("pace", "--data", data, "--scrub-cap", "2MiB", "--scrub-period", "1w");
    assertTrue(changed.contains("floor 2 MiB/s, cap 2 MiB/s, period 7 d"), changed);
    assertTrue(changed.contains("a restart undoes") && changed.endsWith("exit 0"), changed);
    assertEquals(
        "coffer: --repair-floor must not be above --repair-cap\nexit 1",
        Coffer.run("pace", "--data", data, "--repair-floor", "2G", "--repair-cap", "1G"));
  }

  private static String put(S3Client s3, String key, int size) {
    return s3.putObject(b -> b.bucket(BUCKET).key(key), RequestBody.fromBytes(Bytes.of(size, size)))
        .versionId();
  }

  private static void assertLost(S3Client s3, String key, String version) {
    var error =
        assertThrows(
            S3Exception.class,
            () -> s3.getObjectAsBytes(b -> b.bucket(BUCKET).key(key).versionId(version)));
    assertEquals(500, error.statusCode());
    assertTrue(
        error.awsErrorDetails().errorMessage().startsWith("The data of this object is lost"));
  }
}
