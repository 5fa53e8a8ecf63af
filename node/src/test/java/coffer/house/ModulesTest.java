package coffer.house;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The architecture page shows the product's modules as the poms and the folders have them. */
final class ModulesTest {
  private static final String PAGE = "docs/design/architecture.md";

  @Test
  void pageShowsTheModules() throws IOException {
    assertEquals(Set.of(), differences(Checkout.OWN));
  }

  @Test
  void newDependencyMisplacedPackageAndMissingPageAreFound(@TempDir Path folder)
      throws IOException {
    var page =
        """
        | [`node/index`](x) | rows | |
        | [`node/storage`](x) | blobs | |
        ```text
        ┌─ node/index ─┐
        │ [node.index]
        ├─ node/storage ─┤
        │ [node.storage]
        ```
        """;
    var checkout =
        new Checkout(folder)
            .with(PAGE, page)
            .with("pom.xml", "<module>node/index</module>\n<module>node/storage</module>")
            .with("node/index/pom.xml", "</parent><artifactId>index</artifactId>")
            .with("node/index/README.md", "")
            .with("node/index/src/main/java/coffer/node/storage/Disk.java", "")
            .with(
                "node/storage/pom.xml",
                "</parent><artifactId>storage</artifactId><artifactId>index</artifactId></dependency>");

    assertEquals(
        Set.of(
            "node/storage uses [node/index], but the table says []",
            "node/storage has no README.md",
            "node.storage is in node/index, but drawn in node/storage"),
        differences(checkout));
  }

  private static Set<String> differences(Checkout checkout) throws IOException {
    var page = checkout.page(PAGE).text();
    var modules = all("<module>(?!deploy)(.*)</module>", pom(checkout, "."));
    var byArtifact = new HashMap<String, String>();
    for (var module : modules) {
      byArtifact.put(
          all("</parent>\\s*<artifactId>(.*?)<", pom(checkout, module)).getFirst(), module);
    }
    var found = new TreeSet<String>();
    for (var module : modules) {
      // The dependencies on test jars have further elements.
      var used =
          all("<artifactId>([^<]*)</artifactId>\\s*</dependency>", pom(checkout, module)).stream()
              .filter(byArtifact::containsKey)
              .map(byArtifact::get)
              .sorted()
              .toList();
      var row = all("(?m)^\\| \\[`" + module + "`].*\\|([^|]*)\\|$", page).getFirst();
      var listed = all("`(.*?)`", row).stream().sorted().toList();
      if (!used.equals(listed)) {
        found.add("%s uses %s, but the table says %s".formatted(module, used, listed));
      }
      if (Files.notExists(checkout.root().resolve(module + "/README.md"))) {
        found.add(module + " has no README.md");
      }
    }
    var frames = frames(page);
    for (var source : checkout.productSources()) {
      var place = checkout.name(source.getParent()).split("/src/main/java/coffer/");
      var box = FloorPlan.box(place[1].replace('/', '.'));
      if (!place[0].equals(frames.get(box))) {
        found.add("%s is in %s, but drawn in %s".formatted(box, place[0], frames.get(box)));
      }
    }
    return found;
  }

  /** The module of each box of the diagram. */
  private static Map<String, String> frames(String page) {
    var frames = new HashMap<String, String>();
    Pattern.compile("─ (\\S+) ─.*((?:\\n│.*)+)")
        .matcher(page)
        .results()
        .forEach(
            frame ->
                all("\\[(.*?)]", frame.group(2)).forEach(box -> frames.put(box, frame.group(1))));
    return frames;
  }

  private static String pom(Checkout checkout, String module) throws IOException {
    return Files.readString(checkout.root().resolve(module + "/pom.xml"));
  }

  private static List<String> all(String pattern, String text) {
    return Pattern.compile(pattern).matcher(text).results().map(match -> match.group(1)).toList();
  }
}
