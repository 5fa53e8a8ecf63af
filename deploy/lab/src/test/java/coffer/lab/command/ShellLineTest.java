package coffer.lab.command;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ShellLineTest {
  private static final String SECRET = "of-the-lab";

  @Test
  void wordsAreQuotedWhereAShellNeedsIt() {
    assertEquals(
        "sh -c 'echo '\\''$HOME'\\''' '' a/b.py",
        ShellLine.of(List.of("sh", "-c", "echo '$HOME'", "", "a/b.py"), SECRET));
  }

  @ParameterizedTest
  @CsvSource({
    "env DB_PASSWORD=real ./test, env DB_PASSWORD=HIDDEN ./test",
    "test --secret-key real --key photo, test --secret-key HIDDEN --key photo",
    "test --api-key=real --key=photo, test --api-key=HIDDEN --key=photo",
    "curl --user me:real, curl --user HIDDEN",
    "test db://me:real@host:5432/x, test db://me:HIDDEN@host:5432/x",
    "test id:of-the-lab, test id:HIDDEN"
  })
  void secretsAreHidden(String command, String line) {
    assertEquals(line, ShellLine.of(List.of(command.split(" ")), SECRET));
  }
}
