package coffer.clients;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/**
 * The data folder of a node of an earlier release with one of each kind of thing, and a description
 * of it; {@code src/test/python/stored_data.py} says how it was made.
 */
final class StoredData {
  private static final Path TESTS =
      Path.of(System.getProperty("coffer.checkout"), "node", "src", "test");

  private static final String FIRST_RELEASE = "7904da4";

  private StoredData() {}

  /** Unpacks the folder {@code data}. */
  static Path unpack(Path into) throws Exception {
    return unpack(FIRST_RELEASE, into);
  }

  static Path unpack(String release, Path into) throws Exception {
    var archive = TESTS.resolve("resources").resolve("data-" + release + ".tar.gz");
    run(new ProcessBuilder("tar", "-xzf", archive.toString(), "-C", into.toString()));
    return into.resolve("data");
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
    var description = TESTS.resolve("resources").resolve("data-" + release + ".json").toString();
    new PythonScript("stored_data.py", Map.of(), List.of(command, description))
        .run(server, server.endpoint("127.0.0.1"), 5);
  }

  private static void run(ProcessBuilder builder) throws Exception {
    var process = builder.redirectErrorStream(true).start();
    var output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertEquals(0, process.waitFor(), output);
  }
}
