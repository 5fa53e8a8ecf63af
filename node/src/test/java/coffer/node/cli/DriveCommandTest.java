package coffer.node.cli;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.node.config.StartException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class DriveCommandTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          drive                          | needs list, add, drain, replace or remove
          drive /a drain                 | needs list, add, drain, replace or remove
          drive list /a                  | list takes no drive or folder
          drive add --drive /a           | add needs one folder
          drive add /a /b                | add needs one folder
          drive drain                    | drain needs the id or the folder of one drive
          drive replace /a /b /c         | replace needs the id or the folder of one drive
          drive add /a --force           | add does not take --force
          drive remove /a --json         | remove does not take --json
          drive list                     | start it first
          drive add /a                   | start it with --drive for the new folder
          init --drive /a                | give --drive to coffer serve
          """)
  void refusalsNameTheCause(String line, String expected, @TempDir Path data) {
    var words = new ArrayList<>(List.of(line.split(" ")));
    words.add("--data=" + data);
    var refusal = assertThrows(StartException.class, () -> CofferCommand.parse(words).run());
    assertTrue(String.valueOf(refusal.getMessage()).contains(expected), refusal.getMessage());
  }
}
