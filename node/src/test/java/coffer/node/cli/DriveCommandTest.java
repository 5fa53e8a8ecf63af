package coffer.node.cli;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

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
          drive list /a                  | list does not take /a
          drive add --drive /a           | add needs DIR
          drive add /a /b                | add does not take /b
          drive drain                    | drain needs DRIVE
          drive replace /a /b /c         | replace does not take /c
          drive --force add /a           | add does not take --force
          drive list                     | no running node serves
          drive add /a                   | start it with --drive for the new folder
          init --drive /a                | give --drive to coffer serve
          """)
  void refusalsNameTheCause(String line, String expected, @TempDir Path data) {
    var words = new ArrayList<>(List.of(line.split(" ")));
    words.add("--data=" + data);
    var refusal = assertThrows(RuntimeException.class, () -> CofferCommand.parse(words).run());
    var message = CommandFailure.message(refusal);
    assertTrue(message.contains(expected) && !message.startsWith("unexpected"), message);
  }
}
