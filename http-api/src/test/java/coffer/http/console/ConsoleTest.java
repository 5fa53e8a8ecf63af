package coffer.http.console;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.http.fakes.Samples;
import coffer.http.wire.S3Response;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** How the console's endpoint serves the manual. */
final class ConsoleTest {
  private static final String PAGE = "<script>start()</script>";

  @TempDir Path folder;

  @Test
  void builtManualIsServedAndAnnounced() throws IOException {
    var console = withManual();

    assertTrue(text(get(console, "")).contains("data-manual=\"true\""));
    assertEquals(PAGE, text(get(console, "manual/")));
    assertEquals("guide", text(get(console, "manual/guide/a.yaml.html")));
    assertEquals("/-/console/manual/", get(console, "manual").headers().get("Location"));
  }

  @Test
  void missingManualIsNotAnnounced() {
    for (var manual : List.of(Optional.<Path>empty(), Optional.of(folder.resolve("none")))) {
      var console = new Console("us-east-1", "", manual);

      assertTrue(text(get(console, "")).contains("data-manual=\"false\""));
      assertEquals(404, get(console, "manual/").status());
    }
  }

  @Test
  void onlyFilesOfTheManualAreServedAndEachByOnePath() throws IOException {
    var console = withManual();
    var outside = Files.writeString(folder.resolve("outside.html"), "secret");
    Files.writeString(folder.resolve("manual/notes.txt"), "notes");

    for (var path :
        List.of(
            "../outside.html",
            "guide/../../outside.html",
            "%2e%2e/outside.html",
            outside.toString(),
            "./index.html",
            "guide/./a.yaml.html",
            "guide//a.yaml.html",
            "index.html/a.html",
            "a\0.html",
            "a".repeat(5000) + ".html",
            "notes.txt",
            "guide/")) {
      assertEquals(404, get(console, "manual/" + path).status(), path);
    }
  }

  @Test
  void pageOfTheManualRunsOnlyItsOwnInlineScripts() throws IOException {
    var console = withManual();
    var allowed = ConsolePage.hashSource("start()");

    assertTrue(policy(console, "manual/").contains("script-src 'self' " + allowed + ";"));
    assertTrue(policy(console, "manual/guide/a.yaml.html").contains("script-src 'self';"));
    assertFalse(policy(console, "").contains("unsafe-inline"));
  }

  private Console withManual() throws IOException {
    var manual = folder.resolve("manual");
    Files.createDirectories(manual.resolve("guide"));
    Files.writeString(manual.resolve("index.html"), PAGE);
    Files.writeString(manual.resolve("guide/a.yaml.html"), "guide");
    return new Console("us-east-1", "", Optional.of(manual));
  }

  private static S3Response get(Console console, String path) {
    var request = Samples.request("GET", "/-/console/" + path, Map.of());
    return console.handle(request).toCompletableFuture().join();
  }

  private static String policy(Console console, String path) {
    return get(console, path).headers().getOrDefault("Content-Security-Policy", "");
  }

  private static String text(S3Response response) {
    return new String(((S3Response.Whole) response.content()).bytes(), StandardCharsets.UTF_8);
  }
}
