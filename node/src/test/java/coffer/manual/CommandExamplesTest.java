package coffer.manual;

import static coffer.house.Page.withoutExamples;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.house.Checkout;
import coffer.node.cli.CofferCommand;
import coffer.node.config.StartException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** No page names a command, action or option that {@code coffer} does not have. */
final class CommandExamplesTest {
  private static final Help HELP = Help.ofCoffer();

  private static final Pattern SYNOPSIS = Pattern.compile("^(Usage:| {6}) coffer ");

  /**
   * The word {@code coffer} where a shell would run it, and the arguments up to the next command.
   */
  private static final Pattern INVOCATION =
      Pattern.compile(
          "(?m)(?:^|[;&|($]| --) *(?:sudo (?:-u \\S+ )?)?(?:[A-Z_]+=\\S+ )*(?:\\S*bin/)?"
              + "coffer +([a-z-][^#;&|)>\n]*)");

  /** The lab has its own parser and test. The others are output and a key derivation label. */
  private static final List<String> OTHER_TEXTS = List.of("lab", "ready", "issuing");

  @Test
  void allExamplesAreValid() throws IOException {
    var problems = new ArrayList<String>();
    int examples = 0;
    for (var page : Checkout.OWN.pages()) {
      var text = page.text();
      problems(text).forEach(problem -> problems.add(page.file() + ": " + problem));
      examples += (int) inBlocks(text).count();
    }
    assertEquals(List.of(), problems);
    assertTrue(examples > 30, "only " + examples + " examples were found");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "```sh\ncoffer start\n```",
        "```sh\nA=b deploy/bin/coffer serve --data d \\\n  --listen 1\n```",
        "```sh\nsudo -u coffer coffer backup check --to /backup\n```",
        "```sh\ncd /srv && coffer restore --from\n```",
        "```sh\nkubectl exec coffer-0 -- coffer audit show\n```",
        "Run `coffer doctor --port 9000`.",
        "Run `coffer check --dee`.",
        "Run `coffer repair`."
      })
  void aWrongExampleIsFound(String page) {
    assertEquals(1, problems(page).size());
  }

  private static List<String> problems(String page) {
    var inProse =
        Page.code(withoutExamples(page)).stream().flatMap(CommandExamplesTest::invocations);
    return Stream.concat(
            inBlocks(page).map(words -> unknownName(words).or(() -> refusal(words))),
            // Prose may name an option without its value.
            inProse.map(CommandExamplesTest::unknownName))
        .flatMap(Optional::stream)
        .toList();
  }

  private static Stream<List<String>> inBlocks(String page) {
    return CodeBlock.allOf(page).stream()
        .filter(block -> !block.language().equals("text"))
        .flatMap(block -> invocations(block.code().replace("\\\n", " ")));
  }

  private static Stream<List<String>> invocations(String code) {
    return INVOCATION
        .matcher(code)
        .results()
        .map(found -> List.of(found.group(1).replace(" ...", "").strip().split(" +")))
        .filter(words -> !OTHER_TEXTS.contains(words.getFirst()));
  }

  private static Optional<String> unknownName(List<String> words) {
    var line = "coffer " + String.join(" ", words);
    if (words.getFirst().matches("--help|--version")) {
      return Optional.empty();
    }
    var name = words.getFirst();
    if (!HELP.commands().containsKey(name)) {
      return Optional.of(line + ": unknown command");
    }
    var verb = String.join(" ", words.stream().limit(2).toList());
    boolean hasVerb = words.size() > 1 && HELP.commands().containsKey(verb);
    // Prose may name an option without the verb that takes it.
    var help =
        HELP.commands().entrySet().stream()
            .filter(one -> (one.getKey() + " ").startsWith((hasVerb ? verb : name) + " "))
            .map(Map.Entry::getValue)
            .collect(Collectors.joining());
    var synopsis = String.join(" ", help.lines().filter(SYNOPSIS.asPredicate()).toList());
    var actions = words.stream().skip(1).limit(1).filter(word -> word.matches("[a-z]+"));
    var options = words.stream().filter(word -> word.startsWith("--"));
    return Stream.concat(
            actions.filter(action -> !mentions(synopsis, action)),
            options.filter(option -> !mentions(help, option.replaceFirst("=.*", ""))))
        .findFirst()
        .map(word -> line + ": its help has no " + word);
  }

  private static boolean mentions(String help, String word) {
    return List.of(help.split("[^\\w-]+")).contains(word);
  }

  private static Optional<String> refusal(List<String> words) {
    try {
      CofferCommand.parse(words);
      return Optional.empty();
    } catch (StartException refused) {
      return Optional.of("coffer " + String.join(" ", words) + ": " + refused.getMessage());
    }
  }
}
