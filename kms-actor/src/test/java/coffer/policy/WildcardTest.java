package coffer.policy;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Locale;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class WildcardTest {
  /** The definition, in which {@code +} and {@code !} stand for a plain star and question mark. */
  private static boolean model(String pattern, String text) {
    if (pattern.isEmpty()) {
      return text.isEmpty();
    }
    char first = pattern.charAt(0);
    if (first == '*') {
      return model(pattern.substring(1), text)
          || (!text.isEmpty() && model(pattern, text.substring(1)));
    }
    char wanted = first == '+' ? '*' : first == '!' ? '?' : first;
    return !text.isEmpty()
        && (first == '?' || wanted == text.charAt(0))
        && model(pattern.substring(1), text.substring(1));
  }

  private static String text(Random random, String alphabet, int lengthMax) {
    var text = new StringBuilder();
    random
        .ints(random.nextInt(lengthMax + 1), 0, alphabet.length())
        .forEach(at -> text.append(alphabet.charAt(at)));
    return text.toString();
  }

  @ParameterizedTest
  @ValueSource(strings = {"aab*", "aab**?", "aA**?+!"})
  void agreesWithTheDefinition(String alphabet) {
    var random = new Random(112);
    var letters = alphabet.contains("+") ? "aA*?" : "aab";
    int matched = 0;
    for (int round = 0; round < 20_000; round++) {
      var edge = "*".repeat(round % 2);
      var written = edge + text(random, alphabet, 8) + edge;
      var pattern = written.replace("+", Wildcard.literal("*")).replace("!", Wildcard.literal("?"));
      var text = text(random, letters, 14);
      boolean expected = model(written, text);
      assertEquals(expected, Wildcard.matches(pattern, text), () -> written + " on " + text);
      assertEquals(
          model(written.toLowerCase(Locale.ROOT), text.toLowerCase(Locale.ROOT)),
          Wildcard.matchesIgnoringCase(pattern, text),
          () -> written + " on " + text + " in any case");
      matched += expected ? 1 : 0;
    }
    assertTrue(matched > 2000 && matched < 18_000, matched + " texts matched");
  }

  @ParameterizedTest
  @ValueSource(strings = {"*%sb", "*%sb*", "%s*b", "*%s?b", "?%s*b*", "*%s*%<s*b*"})
  void longPatternsTakeLinearSteps(String form) {
    var pattern = form.formatted("a".repeat(7000));
    var text = "a".repeat(16_000);
    var steps = new Steps();
    assertFalse(Wildcard.matches(pattern, text, false, steps));
    assertTrue(steps.taken() < 3L * (pattern.length() + text.length()), steps.taken() + " steps");
  }

  @Test
  void aLongPieceWithQuestionMarksIsGivenUp() {
    var pattern = "*" + "a?".repeat(4000) + "b*";
    var steps = new Steps();
    assertThrows(
        Steps.Exceeded.class, () -> Wildcard.matches(pattern, "a".repeat(16_000), false, steps));
    assertTrue(steps.taken() < Steps.MAX + pattern.length(), steps.taken() + " steps");
  }
}
