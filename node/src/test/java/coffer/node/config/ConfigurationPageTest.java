package coffer.node.config;

import static org.junit.jupiter.api.Assertions.assertEquals;

import coffer.node.cli.CofferCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code docs/reference/configuration.md} says what the program does. */
final class ConfigurationPageTest {
  private static final Path PAGE = Path.of("..", "docs", "reference", "configuration.md");

  @TempDir Path folder;

  @Test
  void pageListsOptionsAndVariables() throws IOException {
    // Examples for the AWS CLI have options of their own.
    var page = Files.readString(PAGE).replaceAll("(?m)^ *aws .*$", "");
    for (var pattern : List.of("--[a-z]+(?:-[a-z]+)*\\b", "COFFER_[A-Z_]+")) {
      assertEquals(found(pattern, CofferCommand.manual()), found(pattern, page));
    }
    assertEquals(new TreeSet<>(Environment.KNOWN), found("COFFER_[A-Z_]+", page));
  }

  private static TreeSet<String> found(String pattern, String text) {
    var found = new TreeSet<String>();
    // Names in AWS's own style, such as BUCKET--zone1-az1--x-s3, are no options.
    var matcher = Pattern.compile("(?<![A-Za-z0-9-])" + pattern).matcher(text);
    while (matcher.find()) {
      found.add(matcher.group());
    }
    return found;
  }

  @Test
  void exampleShowsDefaults() throws IOException {
    var matcher =
        Pattern.compile("```hocon\n(.*?)```", Pattern.DOTALL).matcher(Files.readString(PAGE));
    assertEquals(true, matcher.find());
    assertShowsTheDefaults(Files.writeString(folder.resolve("coffer.conf"), matcher.group(1)));
  }

  /** All settings of commit 7904da4, as its page showed them. */
  @Test
  void theSettingsOfTheFirstReleaseAreAcceptedAndHaveTheirDefaults() {
    assertShowsTheDefaults(Path.of("src", "test", "resources", "configuration-7904da4.conf"));
  }

  private static void assertShowsTheDefaults(Path file) {
    var shown = settings("--config", file.toString());
    var defaults = settings();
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

  private static NodeSettings settings(String... options) {
    return NodeSettings.of(NodeOptions.parse(options), Map.of());
  }
}
