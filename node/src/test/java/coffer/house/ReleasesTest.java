package coffer.house;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import coffer.node.peer.level.FeatureLevel;
import coffer.node.runtime.mark.StoredVersion;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The poms, the chart, the changelog and the table of releases describe the same release. */
final class ReleasesTest {
  private static final String CHANGELOG = "CHANGELOG.md";
  private static final String CHART = "deploy/helm/coffer/Chart.yaml";
  private static final String UPGRADE = "docs/operate/upgrade.md";
  private static final String POM_VERSION =
      "<artifactId>coffer</artifactId>\\s*<version>(.*)</version>";

  /** Files that stand in for those of the checkout. */
  private final Map<String, String> edited = new HashMap<>();

  @Test
  void allFilesAgree() throws IOException {
    assertEquals(List.of(), disagreements());
  }

  @ParameterizedTest
  @CsvSource({
    "deploy/lab/pom.xml, <version>, <version>9",
    CHART + ", 'version: ', 'version: 9'",
    CHART + ", 'appVersion: .*', ''",
    CHANGELOG + ", '## ', '## 9'",
    UPGRADE + ", '\\| 0\\.1\\.0 \\|.*', ''",
    UPGRADE + ", feature level \\|, level |",
    UPGRADE + ", `identity`, `peers`",
    UPGRADE + ", '`coffer \\d', `coffer 9"
  })
  void aFileThatDisagreesIsFound(String file, String pattern, String replacement)
      throws IOException {
    edited.put(file, read(file).replaceFirst(pattern, replacement));
    assertNotEquals(List.of(), disagreements());
  }

  private List<String> disagreements() throws IOException {
    var version = all("pom.xml", POM_VERSION).getFirst();
    var releases = all(CHANGELOG, "^## (.*)");
    var wrong = new ArrayList<String>();
    for (var module : all("pom.xml", "<module>(.*)</module>")) {
      compare(module, List.of(version), all(module + "/pom.xml", POM_VERSION), wrong);
    }
    compare(CHART, List.of(version, version), all(CHART, "^(?:version|appVersion): (.*)"), wrong);
    compare(CHANGELOG, version, releases.getFirst(), wrong);
    compare(UPGRADE, releases, all(UPGRADE, "^\\| (\\d\\S*) \\|"), wrong);

    var newest = newestRelease();
    compare(
        "feature level",
        "" + FeatureLevel.OWN.number(),
        newest.getOrDefault("feature level", ""),
        wrong);
    compare(
        "coffer version",
        "coffer " + version + " and the commit",
        newest.getOrDefault("coffer version prints", ""),
        wrong);
    for (var format : StoredVersion.values()) {
      compare(format.files(), "" + format.known(), newest.getOrDefault(format.files(), "1"), wrong);
    }
    return wrong;
  }

  /** The first row of the table of releases, by the headings of its columns. */
  private Map<String, String> newestRelease() throws IOException {
    var rows = all(UPGRADE, "^\\| (.*) \\|$").stream().map(ReleasesTest::cells).toList();
    var row = new HashMap<String, String>();
    IntStream.range(0, rows.getFirst().size())
        .forEach(column -> row.put(rows.getFirst().get(column), rows.get(1).get(column)));
    return row;
  }

  private static List<String> cells(String row) {
    return Arrays.asList(row.replace("`", "").split(" \\| "));
  }

  private static void compare(String what, Object expected, Object found, List<String> wrong) {
    if (!expected.equals(found)) {
      wrong.add(what + ": expected " + expected + ", found " + found);
    }
  }

  private List<String> all(String file, String pattern) throws IOException {
    var matches = Pattern.compile(pattern, Pattern.MULTILINE).matcher(read(file));
    return matches.results().map(match -> match.group(1)).toList();
  }

  private String read(String file) throws IOException {
    return edited.getOrDefault(file, Files.readString(SourcesTest.CHECKOUT.resolve(file)));
  }
}
