package coffer.policy;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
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
  void thousandUsualPatternsDoNotEachReadALongKey() {
    var arn =
        "arn:aws:s3:::lake/"
            + "warehouse/year=2026/month=12/day=01/".repeat(27)
            + "Team-9/team-9-100/part-1";
    var steps = new Steps();
    var matching = new ArrayList<String>();

    for (int team = 0; team < 1150; team++) {
      var name = "team-" + team / 115 + "-" + team % 115;
      if (ArnPattern.of("arn:aws:s3:::lake/*/" + name + "/*").holdsFor(arn, steps)) {
        matching.add(name);
      }
    }

    assertEquals(List.of("team-9-100"), matching);
    assertTrue(1000 * steps.taken() < Steps.OF_REQUEST_MAX / 2, steps.taken() + " steps");
    assertTrue(Wildcard.matches("*TEAM-9/T*", arn, true, steps));
  }

  @Test
  void indexOfATextChangesNoAnswer() {
    var random = new Random(5);
    for (int turn = 0; turn < 200; turn++) {
      var text = drawn(random, "abB*", 30);
      var steps = new Steps();
      for (int search = 0; search < 50; search++) {
        var pattern = "*" + Wildcard.literal(drawn(random, "abB*", 1 + random.nextInt(6))) + "*";
        boolean anyCase = random.nextBoolean();
        assertEquals(
            Wildcard.matches(pattern, text, anyCase, new Steps()),
            Wildcard.matches(pattern, text, anyCase, steps),
            pattern + " " + text);
      }
    }
  }

  private static String drawn(Random random, String letters, int length) {
    var text = new StringBuilder();
    random.ints(length, 0, letters.length()).forEach(at -> text.append(letters.charAt(at)));
    return text.toString();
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
