package coffer.clients;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.node.runtime.Folders;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;

/** A standalone node with six drives loses its data folder and mirrors. */
@Timeout(300)
@Tag("slow")
final class MirrorIT {
  private static final String BUCKET = "kept";
  private static final int WRITERS = 4;
  private static final int OBJECTS_MIN = 100;

  @TempDir Path root;

  private final Set<String> acknowledged = ConcurrentHashMap.newKeySet();

  private Path drive(int number) {
    return root.resolve("d" + number);
  }

  private void put(S3Client s3, String key) {
    s3.putObject(b -> b.bucket(BUCKET).key(key), RequestBody.fromString(key));
    acknowledged.add(key);
  }

  private void writeUntilKilled(StartedServer server, String prefix) {
    try (var s3 = server.s3()) {
      for (int number = 0; ; number++) {
        put(s3, prefix + number);
      }
    } catch (SdkException killed) {
      // What it has acknowledged is checked.
    }
  }

  private void assertAllReadable(StartedServer server) {
    try (var s3 = server.s3()) {
      for (var key : acknowledged) {
        assertEquals(key, s3.getObjectAsBytes(b -> b.bucket(BUCKET).key(key)).asUtf8String());
      }
    }
  }

  private static String status(StartedServer server) {
    return assertDoesNotThrow(() -> Coffer.run("status", "--url", server.endpoint().toString()));
  }

  private static void awaitStatus(StartedServer server, Predicate<String> wished) {
    HealthPages.await(() -> status(server), wished);
  }

  private String[] furtherDrives() {
    return IntStream.range(1, 6)
        .mapToObj(number -> "--drive=" + drive(number))
        .toArray(String[]::new);
  }

  @Test
  void dataFolderThatHangsIsLeftForAMirror() throws Exception {
    var hasty = Map.of("COFFER_JAVA_OPTS", "-Dcoffer.home.hung.ms=10000");
    try (var disk = LoopDisk.make(1L << 30);
        var server = StartedServer.startIn(disk.folder().resolve("data"), hasty, furtherDrives());
        var s3 = server.s3()) {
      s3.createBucket(b -> b.bucket(BUCKET));
      put(s3, "before");

      try (var _ = disk.freeze()) {
        HealthPages.await(() -> isStored(s3, "while it hangs"), stored -> stored);
        assertAllReadable(server);
      }
    }
  }

  private boolean isStored(S3Client s3, String key) {
    try {
      // A request that has reached the frozen disk gets no answer.
      s3.putObject(
          b ->
              b.bucket(BUCKET)
                  .key(key)
                  .overrideConfiguration(call -> call.apiCallTimeout(Duration.ofSeconds(3))),
          RequestBody.fromString(key));
      acknowledged.add(key);
      return true;
    } catch (SdkException notYet) {
      return false;
    }
  }

  @Test
  void everyAcknowledgedObjectSurvivesAKillAndTheLossOfTheDataFolder() throws Exception {
    try (var server = StartedServer.startIn(drive(0), furtherDrives())) {
      try (var s3 = server.s3()) {
        s3.createBucket(b -> b.bucket(BUCKET));
      }
      var writers = new ArrayList<Thread>();
      for (int writer = 0; writer < WRITERS; writer++) {
        var prefix = writer + "/";
        writers.add(Thread.ofPlatform().start(() -> writeUntilKilled(server, prefix)));
      }
      while (acknowledged.size() < OBJECTS_MIN && writers.getFirst().isAlive()) {
        Thread.sleep(Duration.ofMillis(10));
      }
      HealthPages.await(
          () -> AuditSearch.isCopied(drive(2).resolve("mirror"), BUCKET), copied -> copied);
      server.kill();
      for (var writer : writers) {
        writer.join();
      }
      assertTrue(acknowledged.size() >= OBJECTS_MIN);
      Folders.delete(drive(0));
      Files.createDirectory(drive(0));
      Folders.delete(drive(1));

      server.startAgain();
      assertAllReadable(server);
      assertTrue(status(server).contains("RUNNING_FROM_MIRROR"));
      var audited = AuditSearch.page(server.endpoint(), "CreateBucket");
      assertTrue(audited.contains(BUCKET) && audited.contains("AuditRecordsMissing"), audited);
      assertEquals(List.of(), Folders.list(drive(0)));
      assertFalse(Files.exists(drive(1)));

      // The mirror that it runs from fails too, while it runs.
      try (var s3 = server.s3()) {
        put(s3, "from the first mirror");
      }
      awaitStatus(server, text -> !text.contains("MIRRORS_MISSING"));
      Files.move(drive(2), root.resolve("unmounted"));
      HealthPages.await(
          () -> String.join("\n", server.output()), text -> text.contains("MIRROR " + drive(3)));
      awaitStatus(server, text -> text.contains("RUNNING_FROM_MIRROR"));
      assertAllReadable(server);
      assertFalse(Files.exists(drive(2)));
    }
  }
}
