package coffer.lab.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.lab.cluster.ClusterUnderTest.Credentials;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Nothing of the lab can be switched on in a node that {@code coffer serve} has started. */
@Order(1)
@Timeout(300)
final class ServedNodeIT {
  private static final NodeId NODE = new NodeId(1, 1);
  private static final Credentials ROOT = new Credentials("AKIDSERVED", "secret-of-a-served-node");
  private static final String READY = "coffer ready ";

  @TempDir private static Path folder;

  private static NodeProcess node;
  private static URI endpoint;

  /** Starts a node as its users do, with all that a lab would tell one of its own. */
  @BeforeAll
  static void serve() throws IOException, InterruptedException {

    var clocks = new NodeClocks(folder.resolve("clocks"));
    clocks.set(NODE, Duration.ofHours(1));
    var nothing =
        new ProductCommand(Path.of("java"), "", "", ProductCommand.addedOptions(System.getenv()));
    var options = String.join(" ", clocks.following(NODE, nothing).options());
    options += " " + new NodeControls(folder.resolve("controls")).prepare(NODE);
    ClockAdvances.NONE
        .with(Duration.ofDays(365), Instant.EPOCH)
        .write(folder.resolve("controls").resolve("advances"));
    var log = folder.resolve("log");
    node =
        NodeProcess.launch(
            List.of(
                Path.of("../bin/coffer").toAbsolutePath().normalize().toString(),
                "serve",
                "--data",
                folder.resolve("data").toString(),
                "--port",
                "0"),
            Map.of(
                "COFFER_BUILD",
                "never",
                "COFFER_JAVA_OPTS",
                options,
                "COFFER_ROOT_ACCESS_KEY_ID",
                ROOT.accessKey(),
                "COFFER_ROOT_SECRET_ACCESS_KEY",
                ROOT.secretKey()),
            log);
    node.awaitReady(Duration.ofMinutes(2));
    endpoint =
        Files.readAllLines(log).stream()
            .filter(line -> line.startsWith(READY))
            .map(line -> URI.create(line.substring(READY.length())))
            .findFirst()
            .orElseThrow();
  }

  @AfterAll
  static void stop() throws InterruptedException {
    assertTrue(node.terminate(Duration.ofMinutes(1)));
  }

  private static void requireWhole() throws IOException {
    var client = new RootClient(List.of(endpoint), ROOT);
    var answer = client.s3("PUT", "/whole", "");
    assertFalse(answer.failed(), answer::toString);
  }

  @Test
  void clockIsTheSystems() throws IOException {
    requireWhole();
  }

  @ParameterizedTest
  @CsvSource({
    "POST, faults, 405",
    "DELETE, faults, 405",
    "POST, report, 405",
    "POST, reset, 405",
    "POST, clock?advance=1y, 405",
    "GET, clock, 404",
    "GET, faults, 404",
    "GET, report.json, 404",
    "GET, '', 404"
  })
  void hasNoPagesOfTheLab(String method, String page, int status)
      throws IOException, InterruptedException {
    var request =
        HttpRequest.newBuilder(endpoint.resolve("/-/lab/" + page))
            .method(method, BodyPublishers.ofString("internal-error 100%"))
            .build();
    try (var client = HttpClient.newHttpClient()) {
      assertEquals(status, client.send(request, BodyHandlers.ofString()).statusCode());
    }
    requireWhole();
  }

  @Test
  void hasNeitherResetNorTheLabsTime() throws IOException {
    assertFalse(new NodeControls(folder.resolve("controls")).listens(NODE));
    requireWhole();
    var listed = new RootClient(List.of(endpoint), ROOT).s3("GET", "/", "").body();
    int at = listed.indexOf("<CreationDate>") + "<CreationDate>".length();
    var created = Instant.parse(listed.substring(at, listed.indexOf('<', at)));
    assertFalse(created.isAfter(Instant.now()), listed);
  }
}
