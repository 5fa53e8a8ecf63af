package coffer.lab.fault;

import java.util.Collection;
import java.util.Comparator;
import java.util.Optional;

/**
 * A suggestion for a word that is not known: the known one that begins with it, or else the one
 * with the fewest changed letters.
 */
public final class Suggestion {
  private Suggestion() {}

  /** Returns {@code : did you mean WORD?}; a list of the known words if none is similar. */
  public static String of(String unknown, Collection<String> known) {
    var longer = known.stream().filter(word -> word.startsWith(unknown)).toList();
    return (longer.size() == 1 ? Optional.of(longer.get(0)) : similar(unknown, known))
        .map(word -> ": did you mean " + word + "?")
        .orElse(": expected one of " + String.join(", ", known));
  }

  private static Optional<String> similar(String unknown, Collection<String> known) {
    return known.stream()
        .min(Comparator.comparingInt(word -> distance(unknown, word)))
        .filter(word -> distance(unknown, word) <= Math.max(2, word.length() / 3));
  }

  /** The Levenshtein distance. */
  private static int distance(String one, String other) {
    var row = new int[other.length() + 1];
    for (int column = 0; column < row.length; column++) {
      row[column] = column;
    }
    for (int line = 1; line <= one.length(); line++) {
      int diagonal = row[0];
      row[0] = line;
      for (int column = 1; column < row.length; column++) {
        int changed = diagonal + (one.charAt(line - 1) == other.charAt(column - 1) ? 0 : 1);
        diagonal = row[column];
        row[column] = Math.min(changed, 1 + Math.min(row[column], row[column - 1]));
      }
    }
    return row[other.length()];
  }
}
