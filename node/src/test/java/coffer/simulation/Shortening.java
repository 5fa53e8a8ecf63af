package coffer.simulation;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/** Finds fewer steps that still fail, by leaving out ever smaller runs of them. */
final class Shortening {
  private Shortening() {}

  /** Returns the steps themselves, or the last list for which {@code fails} was true. */
  static <T> List<T> of(List<T> steps, int attemptsMax, Predicate<List<T>> fails) {
    var shortest = steps;
    int attempts = 0;
    for (int length = Integer.highestOneBit(steps.size()); length > 0; length /= 2) {
      int from = 0;
      while (from < shortest.size() && attempts++ < attemptsMax) {
        var fewer = new ArrayList<>(shortest);
        fewer.subList(from, Math.min(fewer.size(), from + length)).clear();
        if (fails.test(fewer)) {
          shortest = fewer;
        } else {
          from += length;
        }
      }
    }
    return shortest;
  }
}
