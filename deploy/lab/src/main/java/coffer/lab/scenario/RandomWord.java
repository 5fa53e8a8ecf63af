package coffer.lab.scenario;

import coffer.lab.fault.TimeText;
import java.time.Duration;
import java.util.List;
import java.util.Random;

/**
 * A word of a scenario that may leave something to chance: {@code z1n1|z2n1} is one of both, and
 * {@code 5s..20s} a time between the two.
 */
record RandomWord(List<String> choices) {
  private static final String TO = "..";

  static RandomWord of(String text) {
    return new RandomWord(List.of(text.split("\\|")));
  }

  /** Returns one of the choices. */
  String choose(Random random) {
    var choice =
        choices.size() == 1 ? choices.getFirst() : choices.get(random.nextInt(choices.size()));
    return isRange(choice) ? between(choice, random.nextDouble()) : choice;
  }

  /** Returns the choice of this number, or the last if there are fewer. */
  String choice(int number) {
    var choice = choices.get(Math.min(number, choices.size() - 1));
    return isRange(choice) ? between(choice, 0) : choice;
  }

  private static boolean isRange(String choice) {
    return choice.indexOf(TO) > 0 && Character.isDigit(choice.charAt(0));
  }

  private static String between(String range, double share) {
    int to = range.indexOf(TO);
    var first = TimeText.parse(range.substring(0, to));
    var last = TimeText.parse(range.substring(to + TO.length()));
    if (last.compareTo(first) < 0) {
      throw new IllegalArgumentException(range + " is a range that ends before it begins");
    }
    long millis = first.toMillis() + Math.round(share * last.minus(first).toMillis());
    return TimeText.of(Duration.ofMillis(millis));
  }
}
