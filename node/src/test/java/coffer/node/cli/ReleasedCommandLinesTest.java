package coffer.node.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.node.cli.option.Route;
import coffer.node.cli.option.SharedOptions;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;

/** The command lines of the released manuals still mean what they meant. */
final class ReleasedCommandLinesTest {
  static List<String> lines() throws IOException {
    try (var in =
        ReleasedCommandLinesTest.class.getResourceAsStream("/command-lines-d4fd2f4.txt")) {
      var text = new String(requireNonNull(in).readAllBytes(), UTF_8);
      return text.lines().filter(line -> !line.startsWith("#")).toList();
    }
  }

  @ParameterizedTest
  @MethodSource("lines")
  void everyWordReachesItsPlace(String line) {
    check(line);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "url     target add site a --url http://b",
        "aws     target list --url http://b",
        "folder  backup list --to a --data b",
        "default status --data a"
      })
  void anotherMeaningIsFound(String line) {
    assertThrows(AssertionError.class, () -> check(line));
  }

  private static void check(String line) {
    var all = List.of(line.split(" +"));
    var words = all.subList(1, all.size());
    var spec = parsed(words);
    var name = List.of(spec.qualifiedName().split(" "));
    assertEquals(words.subList(0, name.size() - 1), name.subList(1, name.size()));
    var rest = words.subList(name.size() - 1, words.size());
    var positional = new ArrayList<String>();
    for (int at = 0; at < rest.size(); at++) {
      var option = spec.optionsMap().get(rest.get(at));
      if (option == null) {
        positional.add(rest.get(at));
      } else {
        var value = option.arity().min() == 0 ? "true" : rest.get(++at);
        assertTrue(values(option).anyMatch(value::equals), option.longestName());
      }
    }
    assertEquals(
        positional,
        spec.positionalParameters().stream().flatMap(ReleasedCommandLinesTest::values).toList());
    var route =
        switch (all.getFirst()) {
          case "url" -> Optional.of(Route.SERVER);
          case "folder" -> Optional.of(Route.FOLDER);
          default -> Optional.<Route>empty();
        };
    for (var mixin : spec.mixins().values()) {
      if (mixin.userObject() instanceof SharedOptions store) {
        assertEquals(route, store.named());
      }
    }
  }

  private static CommandSpec parsed(List<String> words) {
    var call = CofferCommand.find(words);
    assertEquals(List.of(), CommandTree.parse(call));
    return call.command().getCommandSpec();
  }

  /** What the command's field holds. */
  private static Stream<String> values(ArgSpec argument) {
    Object value = argument.getValue();
    var all = value instanceof Collection<?> many ? many.stream() : Stream.ofNullable(value);
    return all.map(String::valueOf);
  }
}
