package coffer.manual;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/**
 * Generates the sections of {@code commands.md} above that of the lab, which is another program.
 */
final class CommandsPageTest {
  private static final String FIRST = "\n## coffer\n";
  private static final String LAB = "\n## coffer lab\n";

  @Test
  void pageShowsTheHelpOfEveryCommand() throws IOException {
    var page = Page.reference("commands.md").text();
    var current = regenerated(page);
    Files.writeString(Path.of("target/commands.md"), current);
    assertEquals(current, page, "To update it: cp node/target/commands.md docs/reference/");
  }

  @Test
  void aChangedOptionIsNoticed() throws IOException {
    var stale = Page.reference("commands.md").text().replace("--deep", "--thorough");
    assertNotEquals(regenerated(stale), stale);
  }

  private static String regenerated(String page) {
    var help = Help.ofCoffer();
    var text = new StringBuilder(page.substring(0, page.indexOf(FIRST)));
    text.append(section("coffer", help.overview()));
    help.commands().keySet().stream()
        .filter(name -> !name.equals("lab"))
        .forEach(name -> text.append(section("coffer " + name, help.commands().get(name))));
    return text + page.substring(page.indexOf(LAB));
  }

  private static String section(String command, String help) {
    var level = "#".repeat(Math.max(2, command.split(" ", -1).length));
    return "\n%s %s\n\n```text\n%s```\n".formatted(level, command, help);
  }
}
