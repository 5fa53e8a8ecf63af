package coffer.clients;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.node.admin.storage.DriveAnswer;
import coffer.node.cluster.report.DriveReport;
import coffer.node.cluster.status.ClusterStatus;
import coffer.node.peer.route.WireJson;
import coffer.node.runtime.Folders;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.core.sync.RequestBody;

/** A standalone node with six drives loses, replaces, gains and gives up some of them. */
@Tag("slow")
final class DrivesIT {
  private static final String BUCKET = "kept";

  /** In the index, packed, as copies in files, and as shards. */
  private static final List<Integer> SIZES = List.of(100, 40_000, 1 << 20, (5 << 20) + 17);

  @TempDir private Path folder;
  private Path data = Path.of("");

  /** Number 1 is the data folder. */
  private Path drive(int number) {
    return number == 1 ? data : folder.resolve("disk" + number);
  }

  @Test
  void anyTwoMayBeLostAndTheSameCommandLineServesEveryObject() throws Exception {
    var options = IntStream.rangeClosed(2, 6).mapToObj(number -> "--drive=" + drive(number));
    var hasty = "-Dcoffer.repair.quiet.ms=500";
    try (var server =
        StartedServer.startWith(
            Map.of("COFFER_JAVA_OPTS", hasty), options.toArray(String[]::new))) {
      data = server.data();
      var pages = new HealthPages(server.endpoint());
      fill(server);
      var whole = pages.await(DrivesIT::isSettled);
      assertTrue(stored(whole) < 12 << 20, "three copies of all would take 18 MiB");

      assertPrints(
          "6 drives share its file system\nexit 1",
          Coffer.run("ok-to-stop", "drive", drive(2).toString(), "--data=" + data));
      assertEquals(Optional.of(0L), pages.metric("coffer_can_fail{domain=\"drive\"}"));
      assertEquals(Optional.of(2L), pages.metric("coffer_can_fail_target{domain=\"drive\"}"));

      loseAndReplace(server, 1, 2);
      // Now only what was rebuilt makes up for these two.
      loseAndReplace(server, 3, 4);

      var added = command("add", drive(7).toString());
      assertPrints("is serving", added);
      assertPrints("the folder did not exist", added);
      assertPrints("drain it first\nexit 1", command("remove", drive(5).toString()));
      assertPrints("drained; now run", command("drain", drive(5).toString()));
      assertPrints(
          "exit 0",
          Coffer.run("ok-to-stop", "drive", drive(5).toString(), "--url=" + server.endpoint()));
      assertPrints("is removed", command("remove", drive(5).toString()));
      Folders.delete(drive(5));
      assertEquals(stored(whole), stored(pages.await(DrivesIT::isSettled)));
      assertEquals(
          Stream.of(1, 2, 3, 4, 6, 7).map(number -> drive(number).toString()).toList(),
          listed().stream().map(DriveAnswer.Drive::folder).toList());

      server.kill();
      assertPrints("no running node serves", command("list"));
      assertPrints(
          "not ok to stop drive data: no running node serves",
          Coffer.run("ok-to-stop", "drive", "data", "--wait=1s", "--data=" + data));
      Folders.delete(drive(1));
      Folders.delete(drive(6));
      server.startAgain();
      assertServesAll(server);

      // One too many, but it is only unmounted: nothing may be given up meanwhile.
      Files.move(drive(7), folder.resolve("unmounted"));
      pages.await(status -> HealthPages.conditions(status).containsKey("BLOBS_UNAVAILABLE"));
      assertPrints("with --force\nexit 1", command("remove", drive(7).toString()));
      assertPrints("is serving", command("add", folder.resolve("unmounted").toString()));
      assertServesAll(server);
    }
  }

  /** The first drive is missing, the second empty. */
  private void loseAndReplace(StartedServer server, int missing, int empty) throws Exception {
    var pages = new HealthPages(server.endpoint());
    server.kill();
    Folders.delete(drive(missing));
    Folders.delete(drive(empty));
    Files.createDirectory(drive(empty));
    server.startAgain();
    assertServesAll(server);
    assertEquals(2, HealthPages.conditions(pages.status()).get("DRIVES_OUT_OF_SERVICE"));
    var series = "coffer_drive_state{drive=\"" + drive(empty) + "\",state=\"empty\"}";
    assertEquals(Optional.of(1L), pages.metric(series));
    assertEquals(0, drive(empty).toFile().list().length, "it may be a bare mount point");

    assertPrints("is serving", command("replace", drive(missing).toString()));
    assertPrints("is serving", command("replace", drive(empty).toString()));
    pages.await(DrivesIT::isSettled);
  }

  private static void fill(StartedServer server) {
    try (var s3 = server.s3()) {
      s3.createBucket(request -> request.bucket(BUCKET));
      for (int size : SIZES) {
        var body = RequestBody.fromBytes(Bytes.of(size, size));
        s3.putObject(request -> request.bucket(BUCKET).key("of-" + size), body);
      }
    }
  }

  private static void assertServesAll(StartedServer server) {
    try (var s3 = server.s3()) {
      for (int size : SIZES) {
        var read = s3.getObjectAsBytes(request -> request.bucket(BUCKET).key("of-" + size));
        assertArrayEquals(Bytes.of(size, size), read.asByteArray());
      }
    }
  }

  private static boolean isSettled(ClusterStatus status) {
    return status.healthy() && status.underReplicated() == 0;
  }

  private static long stored(ClusterStatus status) {
    return status.nodes().getFirst().drives().stream().mapToLong(DriveReport::storedBytes).sum();
  }

  private List<DriveAnswer.Drive> listed() throws Exception {
    var json = Coffer.launch(commandLine("list", "--json")).lines().findFirst().orElseThrow();
    return WireJson.parse(json.getBytes(StandardCharsets.UTF_8), DriveAnswer.class).drives();
  }

  /** Runs {@code coffer drive} with the node's own options. */
  private String command(String... words) {
    return Coffer.run(commandLine(words));
  }

  private String[] commandLine(String... words) {
    var drives = IntStream.rangeClosed(2, 6).mapToObj(number -> "--drive=" + drive(number));
    return Stream.of(Stream.of("drive"), Stream.of(words), Stream.of("--data=" + drive(1)), drives)
        .flatMap(part -> part)
        .toArray(String[]::new);
  }

  private static void assertPrints(String expected, String output) {
    assertTrue(output.contains(expected), output);
  }
}
