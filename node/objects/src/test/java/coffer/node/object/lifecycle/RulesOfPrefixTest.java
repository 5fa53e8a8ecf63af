package coffer.node.object.lifecycle;

import static org.junit.jupiter.api.Assertions.assertEquals;

import coffer.store.bucket.LifecycleConfiguration.Rule;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.stream.Collectors;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class RulesOfPrefixTest {

  @ParameterizedTest
  @CsvSource({
    "'a/,b/', 'a/:a/ b/:b/'",
    "'b/x,b/,b/x/y,a,ab', 'a:a+ab b/:b/+b/x+b/x/y'",
    "'a/,,b', ':+a/+b'",
    "'a,a', 'a:a+a'",
  })
  void eachKeyIsListedOnce(String prefixes, String expected) {
    var rules = Arrays.stream(prefixes.split(",")).map(RulesOfPrefixTest::rule).toList();
    assertEquals(
        expected,
        RulesOfPrefix.group(rules).stream()
            .map(RulesOfPrefixTest::describe)
            .collect(Collectors.joining(" ")));
  }

  private static String describe(RulesOfPrefix group) {
    return group.prefix()
        + ":"
        + group.rules().stream().map(Rule::prefix).collect(Collectors.joining("+"));
  }

  private static Rule rule(String prefix) {
    return new Rule(
        "",
        true,
        prefix,
        Map.of(),
        OptionalLong.empty(),
        OptionalLong.empty(),
        OptionalInt.of(1),
        Optional.empty(),
        false,
        Optional.empty(),
        OptionalInt.empty());
  }
}
