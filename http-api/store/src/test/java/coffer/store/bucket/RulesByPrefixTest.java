package coffer.store.bucket;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class RulesByPrefixTest {
  private record Rule(int number, String prefix) {}

  private static String text(Random random) {
    var pieces = new String[] {"a", "b", "/", "\0", "\uffff", "😀"};
    return random
        .ints(random.nextInt(5), 0, pieces.length)
        .mapToObj(at -> pieces[at])
        .collect(Collectors.joining());
  }

  @Test
  void findsWhatAScanOfAllRulesFinds() {
    var random = new Random(1);
    for (int count = 0; count < 100; count++) {
      var rules = IntStream.range(0, count).mapToObj(at -> new Rule(at, text(random))).toList();
      var byPrefix = new RulesByPrefix<>(rules, Rule::prefix);
      for (int i = 0; i < 100; i++) {
        var key = text(random) + text(random);
        assertEquals(
            rules.stream().filter(rule -> key.startsWith(rule.prefix())).toList(),
            byPrefix.of(key));
      }
    }
  }
}
