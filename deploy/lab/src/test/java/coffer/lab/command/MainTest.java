package coffer.lab.command;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import picocli.CommandLine.Command;

final class MainTest {
  @TempDir private Path temporary;

  static Stream<String> commands() {
    return Stream.of(Main.class.getAnnotation(Command.class).subcommands())
        .map(command -> command.getAnnotation(Command.class).name());
  }

  @ParameterizedTest
  @MethodSource("commands")
  void eachCommandHasHelp(String command) {
    for (var option : new String[] {"--help", "-h"}) {
      var help = printed(0, command, option);
      assertTrue(help.startsWith("Usage: coffer lab " + command + " "), help);
    }
  }

  @Test
  void theVersionIsPrinted() {
    assertTrue(printed(0, "--version").startsWith("coffer "));
  }

  @Test
  void aNegativeTimeIsNoOption() {
    var folder = temporary.resolve("lab").toString();
    var complaint = printed(1, "inject", "--folder", folder, "clock-jump", "z1n1", "-10m");
    assertTrue(complaint.contains("lab up"), complaint);
  }

  @Test
  void aFailureOfTheFileSystemIsExplained() throws IOException {
    var link = Files.createSymbolicLink(temporary.resolve("link"), temporary.resolve("gone"));
    var complaint = printed(1, "up", "--folder", link.resolve("lab").toString());
    assertEquals("coffer lab: " + link + " already exists", complaint.strip());
  }

  @Test
  void aTildeIsTheHomeFolder() {
    assertTrue(HomePath.of("~/lab").isAbsolute());
    assertEquals(HomePath.of("~").resolve("lab"), HomePath.of("~/lab"));
    assertEquals(Path.of("a/~/lab"), HomePath.of("a/~/lab"));
  }

  @Test
  @Timeout(120)
  void aLabThatDoesNotStartKeepsItsLogs() throws IOException {
    var folder = new LabFolder(temporary.resolve("lab"));
    var installation = System.setProperty("coffer.installation", temporary.toString());
    try {
      var complaint = printed(1, "up", "--folder", folder.path().toString());
      assertTrue(complaint.contains("The logs are kept in " + folder.log()), complaint);
      assertTrue(complaint.contains(Files.readString(folder.log()).strip()), complaint);
    } finally {
      System.clearProperty("coffer.installation");
      if (installation != null) {
        System.setProperty("coffer.installation", installation);
      }
    }
    assertFalse(folder.supervised());
    printed(0, "down", "--folder", folder.path().toString());
    assertFalse(Files.exists(folder.path()));
  }

  private static String printed(int exitCode, String... words) {
    var printed = new ByteArrayOutputStream();
    var stream = new PrintStream(printed, true, StandardCharsets.UTF_8);
    var out = System.out;
    var err = System.err;
    System.setOut(stream);
    System.setErr(stream);
    try {
      assertEquals(exitCode, Main.run(words), () -> printed.toString(StandardCharsets.UTF_8));
    } finally {
      System.setOut(out);
      System.setErr(err);
    }
    return printed.toString(StandardCharsets.UTF_8);
  }
}
