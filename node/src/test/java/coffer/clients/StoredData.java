package coffer.clients;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The data folder of a node of an earlier release with one of each kind of thing, and a description
 * of it; {@code src/test/python/stored_data.py} says how it was made.
 */
final class StoredData {
  static final Path RESOURCES =
      Path.of(System.getProperty("coffer.checkout"), "node", "src", "test", "resources");

  private static final String FIRST_RELEASE = "7904da4";

  private StoredData() {}

  /** Unpacks the folder {@code data}. */
  static Path unpack(Path into) throws Exception {
    return unpack(FIRST_RELEASE, into);
  }

  static Path unpack(String release, Path into) throws Exception {
    var archive = RESOURCES.resolve("data-" + release + ".tar.gz");
    run("tar", "-xzf", archive.toString(), "-C", into.toString());
    return into.resolve("data");
  }

  static StartedServer startWithDrives(Path data) throws Exception {
    return startWithDrives(data, InstantSource.system());
  }

  /** The drives have new paths, so the name of a missing one would add a new drive. */
  static StartedServer startWithDrives(Path data, InstantSource clock) throws Exception {
    var drives =
        IntStream.rangeClosed(1, 5)
            .mapToObj(number -> data.resolveSibling("drive" + number))
            .filter(Files::exists)
            .flatMap(drive -> Stream.of("--drive", drive.toString()));
    // A shared host folder would remember the runs of other tests with the same saved store.
    var host = Stream.of("--host-folder", data.resolveSibling("host").toString());
    return StartedServer.embeddedIn(
        data, clock, Stream.concat(host, drives).toArray(String[]::new));
  }

  /** Compares all that a server has, as clients see it. */
  static void assertHeldBy(StartedServer server) throws Exception {
    assertHeldBy(FIRST_RELEASE, server);
  }

  static void assertHeldBy(String release, StartedServer server) throws Exception {
    compare("compare", release, server);
  }

  /** Also checks that the rotation of the root key has given {@code aws/s3} new material. */
  static void assertHeldAfterRotation(String release, StartedServer server) throws Exception {
    compare("compare-rotated", release, server);
  }

  private static void compare(String command, String release, StartedServer server)
      throws Exception {
    var description = RESOURCES.resolve("data-" + release + ".json").toString();
    new PythonScript("stored_data.py", Map.of(), List.of(command, description))
        .run(server, server.endpoint("127.0.0.1"));
  }

  static void run(String... command) throws Exception {
    var process = new ProcessBuilder(command).redirectErrorStream(true).start();
    var output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertEquals(0, process.waitFor(), output);
  }
}
