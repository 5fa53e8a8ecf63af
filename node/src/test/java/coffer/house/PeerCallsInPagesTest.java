package coffer.house;

import static org.junit.jupiter.api.Assertions.assertEquals;

import coffer.node.peer.PeerPath;
import coffer.node.peer.PeerRefusal;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Checks that the page of byte formats has every call between nodes, and every refusal. */
final class PeerCallsInPagesTest {
  private static String page() throws IOException {
    return Files.readString(Checkout.OWN.root().resolve("docs/design/formats.md"));
  }

  private static List<String> missingFrom(String page) {
    var paths =
        Stream.of(PeerPath.values())
            .map(PeerPath::text)
            .filter(path -> !page.contains("`" + path) && !page.contains("POST " + path));
    var refusals =
        Stream.of(PeerRefusal.values())
            .map(PeerRefusal::name)
            .filter(name -> !page.contains("| `" + name + "` |"));
    return Stream.concat(paths, refusals).toList();
  }

  @Test
  void allAreDescribed() throws IOException {
    assertEquals(List.of(), missingFrom(page()));
  }

  @Test
  void missingOnesAreFound() throws IOException {
    var shorter = page().replace("/holds/spare", "").replace("`BUSY`", "");
    assertEquals(List.of("/holds/spare", "BUSY"), missingFrom(shorter));
  }
}
