package coffer.clients;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.clients.RawClient.Session;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;

/** Opens what the releases from 0.5.0 on have saved beyond the content of {@link UpgradeIT}. */
@StartsCluster
final class SavedReleaseIT {
  private static final String SAVE = "coffer.save";
  static final List<String> RELEASES = List.of("0.5.0");

  @Test
  @EnabledIfSystemProperty(named = SAVE, matches = ".+")
  void save(@TempDir Path folder) throws Exception {
    SavedRelease.saveStandalone(System.getProperty(SAVE), folder);
    SavedRelease.saveCluster(System.getProperty(SAVE), folder);
  }

  @ParameterizedTest
  @FieldSource("RELEASES")
  void jobsUsersAndLocksAreKept(String release, @TempDir Path folder) throws Exception {
    try (var server = StoredData.startWithDrives(StoredData.unpack(release, folder))) {
      assertHasWork(server);
    }
  }

  /** A session lasts five minutes, so node and client go back to the time at which it was saved. */
  @ParameterizedTest
  @FieldSource("RELEASES")
  void endedSessionStaysEnded(String release, @TempDir Path folder) throws Exception {
    var data = StoredData.unpack(release, folder);
    var saved = Instant.parse(Files.readString(folder.resolve("time")));
    var clock = Clock.offset(Clock.systemUTC(), Duration.between(Instant.now(), saved));
    try (var server = StoredData.startWithDrives(data, clock)) {
      var raw = new RawClient(server.endpoint(), clock);
      assertEquals(200, read(raw, folder.resolve("later-session")).statusCode());
      var refusal = read(raw, folder.resolve("ended-session")).body();
      assertTrue(refusal.contains("has been ended"), refusal);
    }
  }

  private static HttpResponse<String> read(RawClient raw, Path session) throws Exception {
    var target = "/" + SavedRelease.SESSIONS_BUCKET + "/dir/two";
    return raw.inSession(
        Session.of(Files.readString(session)), "GET", target, Map.of(), new byte[0]);
  }

  @ParameterizedTest
  @FieldSource("RELEASES")
  void clusterWithIndexNodesStarts(String release, @TempDir Path folder) throws Exception {
    StoredData.unpack("cluster-" + release, folder);
    var folders = IntStream.range(0, SavedRelease.NODES).mapToObj(i -> folder.resolve("node" + i));
    try (var cluster = IndexCluster.reopen(folders.toList())) {
      assertEquals(3, cluster.objects().voters().size());
      assertHasWork(cluster.storageNode());
    }
  }

  @ParameterizedTest
  @FieldSource("RELEASES")
  void backupOfThatClusterIsRestored(String release, @TempDir Path folder) throws Exception {
    StoredData.unpack("cluster-" + release, folder);
    var data = folder.resolve("restored");
    var said =
        Coffer.run(
            "restore",
            "--from=" + folder.resolve("backup"),
            "--data=" + data,
            "--root-key=" + folder.resolve("node0/root-key"));
    assertTrue(said.endsWith("exit 0"), said);
    try (var server = StartedServer.embeddedIn(data)) {
      SavedRelease.script(server, "stored_work.py", "check-restored");
    }
  }

  private static void assertHasWork(StartedServer server) throws Exception {
    SavedRelease.script(server, "stored_work.py", "check");
  }
}
