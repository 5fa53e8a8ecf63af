package coffer.node.cli;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.node.cli.option.SharedOptions;
import coffer.node.config.StartException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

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
        "serve x                  | coffer serve does not take x: try --help",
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
        "token --valid-for 8d     | --valid-for 8d: expected 1s to 7d",
        "decommission --data x    | --node needs the id of a node: coffer status shows them",
        "account                  | coffer account needs list, create, show, suspend, resume,"
            + " delete, new-key, quota or limit",
        "token --data a --port=1  | unknown option --port: try --help",
        "cluster down --zones 2   | coffer cluster down does not take --zones",
        "backup --to a --keep 3   | coffer backup does not take --keep",
        "backup list --data b     | coffer backup list does not take --data",
        "account list --bytes 1   | coffer account list does not take --bytes",
        "account --bytes 1 show a | coffer account show does not take --bytes",
        "account show             | coffer account show needs ACCOUNT",
        "account show a b         | coffer account show does not take b: try --help",
        "account quota a          | coffer account quota needs --bytes or --objects",
        "quota set a --bytes 1,5G | --bytes needs a size, for example 50MiB, not 1,5G",
        "target show site         | name the target as webhook NAME, as site NAME, or by its ARN",
        "target show queue a      | name the target as webhook NAME, as site NAME, or by its ARN",
        "backup check --to a      | coffer backup needs list, verify or prune, not check",
        "root-key status --from a | coffer root-key status does not take --from",
        "root-key rotate --url=a  | coffer root-key rotate does not take --url: it runs only on the"
            + " machine that has the files, because it handles the root key",
        "status --url a\\b        | --url needs a URL, not a\\b"
      })
  void invalidOptionsAreRejectedInOneLine(String line, String message) {
    var refused = assertThrows(StartException.class, () -> parse(line).run());
    assertEquals(message, refused.getMessage());
  }

  /** Options may be repeated or stand before the verb, and tokens may begin with a hyphen. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "serve --data=a --port 1 --port 2 --tls --tls --domain a --domain b --token -tls",
        "init --cluster-host ::1 --cluster-port=1",
        "cluster --data a down",
        "backup --to list --keep 1 prune",
        "account --json create list",
        "status --json --url http://127.0.0.1:1"
      })
  void optionsAreAccepted(String line) {
    assertDoesNotThrow(() -> parse(line));
  }

  @Test
  void overviewGroupsTheCommandsByTask() {
    var overview = CofferCommand.usage(List.of());
    for (var group : CommandGroup.ALL) {
      var start = "\n\n%s:\n  %s ".formatted(group.heading(), group.commands().getFirst());
      assertTrue(overview.contains(start), overview);
    }
  }

  @Test
  void everyCommandAndVerbHasItsOwnHelp() {
    for (var command : CommandTree.walk(CofferCommand.all().root()).skip(1).toList()) {
      var spec = command.getCommandSpec();
      var words = List.of(spec.qualifiedName().split(" "));
      var usage = Usage.of(CofferCommand.find(words.subList(1, words.size())).command(), false);
      assertTrue(usage.startsWith("Usage: " + spec.qualifiedName() + " "), usage);
      assertTrue(usage.contains("--help"), usage);
      assertTrue(usage.lines().allMatch(line -> line.length() <= 100), usage);
      assertTrue(spec.usageMessage().description().length > 0, usage);
      for (var argument : spec.args()) {
        assertTrue(argument.description().length > 0, usage);
        // A hidden parameter would be a verb that is parsed by hand.
        assertFalse(argument.isPositional() && argument.hidden(), usage);
      }
    }
  }

  @Test
  void everyCommandTakesTheSharedOptionsOrSaysWhyNot() {
    var withoutStore =
        CommandTree.walk(CofferCommand.all().root())
            .filter(command -> command.getCommand() instanceof Runnable)
            .map(CommandLine::getCommandSpec)
            .filter(spec -> CommandTree.localReason(spec).isEmpty())
            .filter(spec -> !takesSharedOptions(spec))
            .map(spec -> spec.qualifiedName().substring("coffer ".length()))
            .toList();
    assertEquals(
        List.of("serve", "init", "login", "lab", "completion bash", "completion zsh", "version"),
        withoutStore);
  }

  private static boolean takesSharedOptions(CommandSpec spec) {
    var names =
        List.of(
            "--store-url", "--profile", "--ca-bundle", "--data", "--config", "--node", "--json");
    return spec.optionsMap().containsKey("--url")
        && spec.mixins().values().stream()
            .filter(mixin -> mixin.userObject() instanceof SharedOptions)
            .anyMatch(mixin -> mixin.optionsMap().keySet().containsAll(names));
  }

  private static Runnable parse(String line) {
    return CofferCommand.parse(line.isEmpty() ? List.of() : List.of(line.split(" ")));
  }
}
