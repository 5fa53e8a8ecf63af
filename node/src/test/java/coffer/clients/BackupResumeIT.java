package coffer.clients;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.node.backup.Backup;
import coffer.node.backup.Prune;
import coffer.node.backup.Verification;
import coffer.node.backup.format.Manifest;
import coffer.node.backup.place.BackupPlace;
import coffer.node.backup.place.FolderPlace;
import coffer.node.backup.restore.BucketRestore;
import coffer.node.cli.doctor.Doctor;
import coffer.node.cli.folder.FolderRestore;
import coffer.node.config.NodeConfiguration;
import coffer.node.config.NodeOptions;
import coffer.node.config.StartException;
import coffer.node.start.Node;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.AccessDeniedException;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;

/** Backups and restores that were interrupted go on where they stopped. */
@Tag("slow")
final class BackupResumeIT {
  private static final Clock CLOCK = Clock.systemUTC();
  private static final Consumer<String> QUIET = sentence -> {};

  /** They fill one pack, and begin a second. */
  private static final int OBJECTS = 40;

  private static final int BYTES = 1_000_000;

  @TempDir private static Path shared = Path.of("");
  private static StartedServer server;
  private static S3Client s3;
  private static String backup = "";

  /** A folder that refuses some reads and writes, which ends a command as a kill does. */
  private record Refusing(FolderPlace folder, Predicate<String> refuses) implements BackupPlace {
    @Override
    public void write(String name, Content content) throws IOException {
      folder.write(allowed(name), content);
    }

    @Override
    public InputStream read(String name) throws IOException {
      return folder.read(allowed(name));
    }

    private String allowed(String name) throws IOException {
      if (refuses.test(name)) {
        throw new AccessDeniedException(name);
      }
      return name;
    }

    @Override
    public SortedMap<String, Long> list(String name) throws IOException {
      return folder.list(name);
    }

    @Override
    public void delete(String name) throws IOException {
      folder.delete(name);
    }
  }

  @BeforeAll
  static void start() throws Exception {
    server = StartedServer.embedded();
    s3 = server.s3();
    s3.createBucket(bucket -> bucket.bucket("kept"));
    for (int number = 0; number < OBJECTS; number++) {
      put("kept", number);
    }
    backup = backup(new FolderPlace(shared)).id();
  }

  @AfterAll
  static void stop() throws Exception {
    s3.close();
    server.close();
  }

  private static void put(String bucket, int number) {
    var content = RequestBody.fromBytes(Bytes.of(number, BYTES));
    s3.putObject(put -> put.bucket(bucket).key("k" + number), content);
  }

  private static Manifest backup(BackupPlace place) throws IOException {
    return Backup.run(server::data, place, 1L << 40, true, CLOCK, QUIET).manifest();
  }

  /** The place of the shared backup, of whose packs so many can be read. */
  private static BackupPlace giving(int packs) {
    var read = new AtomicInteger();
    return new Refusing(
        new FolderPlace(shared),
        name -> name.startsWith("packs/") && read.incrementAndGet() > packs);
  }

  private static void assertHasAll(S3Client client, String bucket) {
    for (int number = 0; number < OBJECTS; number++) {
      var key = "k" + number;
      var content = client.getObjectAsBytes(get -> get.bucket(bucket).key(key));
      assertArrayEquals(Bytes.of(number, BYTES), content.asByteArray());
    }
  }

  @Test
  void backupKeepsTablesAndBlobsThroughAPrune(@TempDir Path folder) throws Exception {
    var place = new FolderPlace(folder);
    var first = backup(place).id();
    s3.createBucket(bucket -> bucket.bucket("later"));
    put("later", 0);
    var before = place.list("tables").keySet();
    assertThrows(
        AccessDeniedException.class,
        () ->
            backup(
                new Refusing(place, name -> name.startsWith("backups/") && !name.endsWith(first))));
    assertEquals(List.of(first), Manifest.ids(place));
    Prune.run(place, Optional.of(1), Optional.empty(), CLOCK);
    var kept = new ArrayList<>(place.list("tables").keySet());
    kept.removeAll(before);

    var made = backup(place);

    assertEquals(0, made.blobs());
    var files = made.groups().stream().flatMap(group -> group.files().stream());
    assertTrue(files.anyMatch(file -> kept.contains(file.stored())), "builds on a table");
    assertEquals(Map.of(), place.list("unfinished"));
    assertEquals(List.of(), Verification.run(place, List.of(made.id()), CLOCK).problems());
  }

  @Test
  void restoreIntoFolderReadsOnlyTheRest(@TempDir Path folder) throws Exception {
    var data = folder.resolve("data");
    assertThrows(AccessDeniedException.class, () -> restore(giving(1), data));
    assertNothingTakesItForAStore(data);

    var said = new ArrayList<String>();
    restore(giving(2), data, said::add);

    assertResumed(said);
    try (var restored = StartedServer.embeddedIn(data);
        var client = restored.s3()) {
      assertHasAll(client, "kept");
    }
  }

  private static void assertNothingTakesItForAStore(Path data) {
    var configuration =
        NodeConfiguration.of(NodeOptions.parse("--data=" + data, "--port=0"), Map.of());
    var answers =
        List.of(
            assertThrows(StartException.class, () -> StartedServer.embeddedIn(data)),
            assertThrows(StartException.class, () -> Node.start(configuration, CLOCK, () -> {})),
            Doctor.examine(configuration));
    for (var answer : answers) {
      assertTrue(answer.toString().contains("run coffer restore again"), answer::toString);
    }
  }

  private static void restore(BackupPlace place, Path data) throws IOException {
    restore(place, data, QUIET);
  }

  private static void restore(BackupPlace place, Path data, Consumer<String> progress)
      throws IOException {
    FolderRestore.run(
        () -> NodeConfiguration.of(NodeOptions.ofFolder(data.toString(), null), Map.of()),
        Optional.empty(),
        Optional.of(server.data().resolve("root-key")),
        place,
        backup,
        false,
        CLOCK,
        progress);
  }

  @Test
  void bucketRestoreKeepsItsBlobsUntilARowNamesThem() throws Exception {
    var request = new BucketRestore.Request("kept", "", "copy", true, false, false);
    assertThrows(
        AccessDeniedException.class,
        () -> BucketRestore.run(server.data(), giving(1), backup, request, CLOCK, QUIET));

    var said = new ArrayList<String>();
    BucketRestore.run(server.data(), giving(2), backup, request, CLOCK, said::add);
    assertResumed(said);
    assertHasAll(s3, "copy");

    // These blobs become garbage, and must not serve again.
    said.clear();
    BucketRestore.run(server.data(), giving(2), backup, request, CLOCK, said::add);
    assertFalse(said.toString().contains("earlier attempt"), said.toString());
  }

  /** Those of the first pack, but for the last call's. */
  private static void assertResumed(List<String> said) {
    assertTrue(said.contains("32 blobs already restored by an earlier attempt"), said.toString());
  }
}
