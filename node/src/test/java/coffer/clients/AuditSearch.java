package coffer.clients;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

/** LookupEvents as root. */
final class AuditSearch {
  private AuditSearch() {}

  /** The first page of the events with this name, as JSON. */
  static String page(URI node, String event) throws Exception {
    var body =
        "{\"LookupAttributes\":[{\"AttributeKey\":\"EventName\",\"AttributeValue\":\"%s\"}]}"
            .formatted(event);
    var answer =
        new RawClient(node)
            .signed(
                StartedServer.ACCESS_KEY,
                StartedServer.SECRET,
                "cloudtrail",
                "POST",
                "/",
                Map.of("X-Amz-Target", "CloudTrail_20131101.LookupEvents"),
                body.getBytes(StandardCharsets.UTF_8));
    assertEquals(200, answer.statusCode(), answer.body());
    return answer.body();
  }

  /** Whether a copy of an audit log in a data folder or mirror has this text. */
  static boolean isCopied(Path home, String text) {
    try (var files = Files.walk(home.resolve("copied-audit-logs"))) {
      for (var file : files.filter(one -> one.toString().endsWith(".log")).toList()) {
        if (Files.readString(file).contains(text)) {
          return true;
        }
      }
      return false;
    } catch (IOException | UncheckedIOException notYet) {
      return false;
    }
  }
}
