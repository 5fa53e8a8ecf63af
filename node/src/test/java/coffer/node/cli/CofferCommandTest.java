package coffer.node.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.node.config.StartException;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class CofferCommandTest {

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "''                       | no command given: try coffer --help",
        "statsu                   | unknown command statsu: did you mean status?",
        "clok confirm             | unknown command clok: did you mean clock?",
        "x                        | unknown command x: try coffer --help",
        "serve --what             | unknown option --what: try --help",
        "serve --what=x           | unknown option --what: try --help",
        "serve --dta x            | unknown option --dta: did you mean --data?",
        "serve x                  | unknown option x: try --help",
        "serve --port             | --port needs a value",
        "serve --port x           | --port needs a number from 0 to 65535, not x",
        "serve --port 65536       | --port needs a number from 0 to 65535, not 65536",
        "serve --cluster-port 1   | --cluster-port and --join need --cluster-host",
        "clock                    | coffer clock needs confirm",
        "clock ask                | coffer clock needs confirm",
        "cluster                  | coffer cluster needs up, status or down",
        "cluster start            | coffer cluster needs up, status or down",
        "cluster up --zones 10    | --zones needs a number from 1 to 9, not 10",
        "cluster up --nodes 0     | --nodes needs a number from 1 to 9, not 0",
        "decommission --data x    | --node needs the id of a node: coffer status shows them",
        "status --url a\\b        | --url needs a URL, not a\\b"
      })
  void invalidOptionsAreRejectedInOneLine(String line, String message) {
    var refused = assertThrows(StartException.class, () -> parse(line).run());
    assertEquals(message, refused.getMessage());
  }

  /** Scripts pass the same options to all commands, and tokens may begin with a hyphen. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "serve --data=a --port 1 --port 2 --tls --tls --domain a --domain b --token -tls",
        "init --cluster-host ::1 --cluster-port=1",
        "token --data a --zone zone1-az1 --port 1 --host a --tls --domain a --config b",
        "clock confirm --data a --zone zone1-az1",
        "decommission --node a --data b --cluster-host c --join d:1 --cluster-id e --token f",
        "cluster down --data a --zones 2 --nodes 2 --port 1",
        "status --json --url http://127.0.0.1:1"
      })
  void optionsAreAccepted(String line) {
    var command = parse(line);
    assertTrue(command.getClass().getSimpleName().endsWith("Command"), command::toString);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"serve", "init", "token", "status", "decommission", "clock", "cluster", "version"})
  void everyCommandHasHelp(String name) {
    var usage = CofferCommand.usage(name);
    assertTrue(usage.startsWith("Usage: coffer " + name + " "), usage);
    assertTrue(usage.contains("--help"), usage);
    assertTrue(CofferCommand.usage("").contains("\n  " + name + " "));
    assertTrue(usage.lines().allMatch(line -> line.length() <= 100), usage);
  }

  private static Runnable parse(String line) {
    return CofferCommand.parse(line.isEmpty() ? List.of() : List.of(line.split(" ")));
  }
}
