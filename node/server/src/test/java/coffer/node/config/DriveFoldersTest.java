package coffer.node.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class DriveFoldersTest {
  @TempDir Path folder;

  private List<Path> drives(String file, String variable, String... options) throws IOException {
    var config = Files.writeString(folder.resolve("coffer.conf"), file).toString();
    var words = Stream.concat(Stream.of("--data", "/d/0", "--config", config), Stream.of(options));
    return NodeConfiguration.of(
            NodeOptions.parsePlain(words.toList()).orElseThrow(), Map.of("COFFER_DRIVES", variable))
        .withPort(1)
        .drives();
  }

  @Test
  void sourcesAddUp() throws IOException {
    assertEquals(List.of(), drives("", ""));
    assertEquals(
        Stream.of("/d/1", "/d/2", "/d/3", "/d/4", "/d/10").map(Path::of).toList(),
        drives("drives = [/d/1, /d/2]", "/d/3:/d/4/", "--drive", "/d/1", "--drive", "/d/./10"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          drives = /d/1              |            | line 1: drives = /d/1: expected a list
          drives = [/d/1, /d/1/]     |            | line 1: drives: /d/1 is named twice
          drives = [/d/0]            |            | is the data folder
          drives = [/d/0/1]          |            | and the data folder /d/0 lie within each other
          drives = [/d]              |            | and the data folder /d/0 lie within each other
          drives = [/d/1]            | /d/1/a     | COFFER_DRIVES: /d/1/a and the drive /d/1 lie
          drives = [""]              |            | the name is empty
          drives = ["/d/1 "]         |            | white space
          drives = [/d/1 /d/2]       |            | looks like a list
          drives = ["/d/{1...4}"]    |            | looks like a list
          drives = []                | /d/1,/d/2  | looks like a list
          drives = []                | /d/1:      | the name is empty
          """)
  void mistakesAreNamed(String file, String variable, String expected) {
    var refusal =
        assertThrows(StartException.class, () -> drives(file, variable == null ? "" : variable));
    assertTrue(String.valueOf(refusal.getMessage()).contains(expected), refusal.getMessage());
  }

  @Test
  void theNumberIsLimited() throws IOException {
    var most = String.join(":", IntStream.range(1, 64).mapToObj(n -> "/d/" + n).toList());
    assertEquals(63, drives("", most).size());
    assertThrows(StartException.class, () -> drives("", most + ":/d/64"));
  }
}
