package coffer.node.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.manual.Page;
import coffer.node.cli.CofferCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code docs/reference/configuration.md} says what the program does. */
final class ConfigurationPageTest {
  private static final Pattern VARIABLE = Pattern.compile("COFFER_[A-Z_]+");

  @TempDir Path folder;

  private Page page;

  @BeforeEach
  void readPage() throws IOException {
    page = Page.reference("configuration.md");
  }

  @Test
  void tableListsAllSettings() {
    var listed = page.rows("Setting").stream().map(ConfigurationPageTest::name).sorted();
    assertEquals(
        SettingsFile.KNOWN.stream().flatMap(ConfigurationPageTest::paths).sorted().toList(),
        listed.toList());
  }

  private static Stream<String> paths(String name) {
    var group = SettingsFile.GROUPS.get(name);
    return group == null ? Stream.of(name) : group.stream().map(inner -> name + "." + inner);
  }

  private static String name(List<String> row) {
    return Page.code(row.getFirst()).getFirst();
  }

  @Test
  void tableShowsTheDefaults() throws IOException {
    assertTableShowsTheDefaults(page);
  }

  @ParameterizedTest
  @CsvSource({"`9000`, `9001`", "`16 GiB`, `16 GB`", "`10`, `9`"})
  void aWrongDefaultIsNoticed(String right, String wrong) {
    var changed = new Page(page.text().replace(right, wrong));
    assertThrows(AssertionError.class, () -> assertTableShowsTheDefaults(changed));
  }

  /** A default in back quotes is a value. Others are words, as they depend on the installation. */
  private void assertTableShowsTheDefaults(Page shown) throws IOException {
    var values = new StringBuilder();
    for (var row : shown.rows("Setting", "Default")) {
      Page.code(row.get(1)).forEach(value -> values.append(name(row) + " = " + value + "\n"));
    }
    assertEquals(read(""), read(values.toString()));
    // The other settings of the access log have an effect only while it is on.
    var on = "access-log.enabled = true";
    assertEquals(read(on), read(values + on));
  }

  @Test
  void pageAndHelpListAllVariables() {
    var known = new TreeSet<>(Environment.KNOWN);
    var table = page.rows("Variable", "Default").stream().map(List::getFirst).toList();
    assertEquals(known, found(VARIABLE, table.toString()));
    assertEquals(known, found(VARIABLE, page.text()));
    assertEquals(known, found(VARIABLE, CofferCommand.manual().toString()));
  }

  private static Set<String> found(Pattern pattern, String text) {
    return pattern.matcher(text).results().map(MatchResult::group).collect(Collectors.toSet());
  }

  @Test
  void examplesAreValidAndShowAllNestedSettings() throws IOException {
    var examples = String.join("", found(Pattern.compile("(?<=```hocon\n)[^`]*"), page.text()));
    assertShowsTheDefaults(Files.writeString(folder.resolve("coffer.conf"), examples));
    var shown = found(Pattern.compile("[a-z][a-z0-9-]*(?= [={])"), examples);
    var missing =
        Stream.of(AccountSettings.NAMES, SealSettings.NAMES, SettingsFile.FILE_SYSTEM)
            .flatMap(Set::stream)
            .filter(name -> !shown.contains(name));
    assertEquals(List.of(), missing.toList());
  }

  /** The file shows a default as {@code # name = value}, and other values after "Example:". */
  @Test
  void packagedFileShowsValidSettingsAndTheirDefaults() throws IOException {
    var text = Files.readString(Path.of("../deploy/package/conf/coffer.conf"));
    var setting = Pattern.compile("(?m)(?<=^# )[a-z0-9.-]+ [={].*");
    var defaults = new TreeSet<String>();
    for (var paragraph : text.split("\n\n")) {
      var lines = found(setting, paragraph);
      if (paragraph.contains("Example:")) {
        assertNotEquals(read(""), read(String.join("\n", lines)), paragraph);
      } else {
        defaults.addAll(lines);
      }
    }
    assertTrue(defaults.contains("port = 9000"), defaults.toString());
    assertEquals(read(""), read(String.join("\n", defaults)));
  }

  private NodeConfiguration read(String text) throws IOException {
    return configuration(
        "--config", Files.writeString(folder.resolve("coffer.conf"), text).toString());
  }

  /** All settings of commit 7904da4, as its page showed them. */
  @Test
  void theSettingsOfTheFirstReleaseAreAcceptedAndHaveTheirDefaults() {
    assertShowsTheDefaults(Path.of("src", "test", "resources", "configuration-7904da4.conf"));
  }

  private static void assertShowsTheDefaults(Path file) {
    var shown = configuration("--config", file.toString());
    var defaults = configuration();
    assertEquals(defaults.host(), shown.host());
    assertEquals(defaults.port(), shown.port());
    assertEquals(defaults.zone(), shown.zone());
    assertEquals(defaults.region(), shown.region());
    assertEquals(defaults.tls(), shown.tls());
    assertEquals(defaults.domains(), shown.domains());
    assertEquals(defaults.account(), shown.account());
    assertEquals(defaults.indexCache(), shown.indexCache());
    assertEquals(defaults.strictSessions(), shown.strictSessions());
    assertEquals(defaults.lifecycle(), shown.lifecycle());
    assertEquals(defaults.audit(), shown.audit());
    assertEquals(defaults.upkeep(), shown.upkeep());
    assertEquals(defaults.metricsBuckets(), shown.metricsBuckets());
    assertEquals(defaults.accessLog(), shown.accessLog());
    assertEquals(Duration.ofMinutes(10), shown.lifecycle().garbageGrace());
    assertEquals(2, shown.accounts().size());
    assertEquals("alice", shown.accounts().getFirst().users().getFirst().name());
  }

  private static NodeConfiguration configuration(String... options) {
    return NodeConfiguration.of(NodeOptions.parse(options), Map.of());
  }
}
