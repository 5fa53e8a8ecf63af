package coffer.clients;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * Makes the stores that later releases must open, from the code of this checkout. {@link
 * SavedReleaseIT} opens them.
 */
final class SavedRelease {
  static final String SESSIONS_BUCKET = "express--zone1-az1--x-s3";
  static final int NODES = 4;

  private SavedRelease() {}

  /**
   * Writes {@code data-NAME.tar.gz} and its description: a standalone node with six drives, and the
   * answers of CreateSession for a session that was ended and for a later one.
   */
  static void saveStandalone(String name, Path folder) throws Exception {
    var settings = Files.writeString(folder.resolve("conf"), "new-buckets-unblocked = true");
    var saved = folder.resolve("standalone");
    var options = new ArrayList<>(List.of("--config=" + settings));
    IntStream.rangeClosed(1, 5).forEach(i -> options.add("--drive=" + saved.resolve("drive" + i)));
    try (var server =
        StartedServer.embeddedIn(saved.resolve("data"), options.toArray(String[]::new))) {
      script(server, "stored_data.py", "fill");
      script(server, "stored_data.py", "fill-more");
      script(server, "stored_work.py", "fill");
      var description = script(server, "stored_data.py", "describe");
      Files.writeString(StoredData.RESOURCES.resolve("data-" + name + ".json"), description);

      var raw = new RawClient(server.endpoint());
      Files.writeString(saved.resolve("ended-session"), call(raw, "GET", "?session"));
      call(raw, "DELETE", "?sessions");
      Files.writeString(saved.resolve("later-session"), call(raw, "GET", "?session"));
      Files.writeString(saved.resolve("time"), Instant.now().toString());

      new HealthPages(server.endpoint()).await(status -> status.healthy());
      server.stop();
      pack(saved, StoredData.RESOURCES.resolve("data-" + name + ".tar.gz"));
    }
  }

  /**
   * Writes {@code data-cluster-NAME.tar.gz}: the folders of a storage node and of three index
   * nodes, and a backup of that cluster.
   */
  static void saveCluster(String name, Path folder) throws Exception {
    var saved = Files.createDirectory(folder.resolve("cluster"));
    try (var cluster = IndexCluster.start(folder)) {
      var storage = cluster.storageNode();
      script(storage, "stored_work.py", "fill");
      var backup = IndexCluster.run(storage, "backup", "--to", saved.resolve("backup").toString());
      assertTrue(backup.endsWith("exit 0"), backup);
      cluster.awaitHealth();
      JoinedNodes.stop(cluster.all());
      for (int i = 0; i < NODES; i++) {
        var data = cluster.all().get(i).data();
        StoredData.run("cp", "-a", data.toString(), saved.resolve("node" + i).toString());
      }
    }
    pack(saved, StoredData.RESOURCES.resolve("data-cluster-" + name + ".tar.gz"));
  }

  static String script(StartedServer server, String name, String command) throws Exception {
    return new PythonScript(name, Map.of(), List.of(command))
        .run(server, server.endpoint("127.0.0.1"));
  }

  private static String call(RawClient raw, String method, String query) throws Exception {
    var answer = raw.root(method, "/" + SESSIONS_BUCKET + query, Map.of(), new byte[0]);
    assertEquals(2, answer.statusCode() / 100, answer.body());
    return answer.body();
  }

  /** The ballast is left out, since it is large, and has only random bytes that nothing reads. */
  private static void pack(Path folder, Path archive) throws Exception {
    StoredData.run(
        "tar", "-czf", archive.toString(), "--exclude=*ballast", "-C", folder.toString(), ".");
  }
}
