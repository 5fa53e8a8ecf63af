package coffer.lab.command;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import picocli.CommandLine.Help.Ansi;
import picocli.CommandLine.Model.UsageMessageSpec;

/** Generates the lab's sections, the last ones of {@code commands.md}. */
final class LabCommandsPageTest {
  private static final Path PAGE = Path.of("../../docs/reference/commands.md");

  @Test
  void pageShowsTheHelpOfEveryCommand() throws IOException {
    var updated = Files.writeString(Path.of("target/commands.md"), regenerated());
    assertEquals(
        Files.readString(updated),
        Files.readString(PAGE),
        "To update it: cp deploy/lab/target/commands.md docs/reference/");
  }

  @Test
  void aChangedOptionIsNoticed() throws IOException {
    assertNotEquals(regenerated(), Files.readString(PAGE).replace("--seed", "--random"));
  }

  private static String regenerated() throws IOException {
    var page = Files.readString(PAGE);
    var lab = new CommandLine(Main.class);
    return page.substring(0, page.indexOf("\n## coffer lab\n"))
        + Stream.concat(Stream.of(lab), lab.getSubcommands().values().stream())
            .map(LabCommandsPageTest::section)
            .collect(Collectors.joining());
  }

  private static String section(CommandLine command) {
    // The footer only points to the manual.
    command.getHelpSectionMap().remove(UsageMessageSpec.SECTION_KEY_FOOTER);
    return "\n## %s\n\n```text\n%s\n```\n"
        .formatted(
            command.getCommandSpec().qualifiedName(), command.getUsageMessage(Ansi.OFF).strip());
  }
}
