package coffer.store.bucket;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * Rules that are each about the keys with a prefix. Those of a key are found by a binary search, so
 * an object does not pay for the rules of other prefixes. Immutable.
 */
public final class RulesByPrefix<T> {
  private final List<T> rules;

  /** Distinct and sorted. */
  private final String[] prefixes;

  /** For each prefix the positions of its rules, ascending. */
  private final int[][] positions;

  /** For each prefix the longest other one that it begins with, or -1. */
  private final int[] parents;

  public RulesByPrefix(List<T> rules, Function<T, String> prefix) {
    this.rules = List.copyOf(rules);
    var sorted = new TreeMap<String, List<Integer>>();
    for (int at = 0; at < rules.size(); at++) {
      sorted.computeIfAbsent(prefix.apply(rules.get(at)), _ -> new ArrayList<>()).add(at);
    }
    prefixes = sorted.keySet().toArray(String[]::new);
    positions =
        sorted.values().stream()
            .map(all -> all.stream().mapToInt(Integer::intValue).toArray())
            .toArray(int[][]::new);
    parents = new int[prefixes.length];
    for (int at = 0; at < prefixes.length; at++) {
      parents[at] = longestPrefix(prefixes[at], at - 1);
    }
  }

  public List<T> all() {
    return rules;
  }

  /** The rules whose prefix the key has, in the order of {@link #all}. */
  public List<T> of(String key) {
    int found = Arrays.binarySearch(prefixes, key);
    int longest = found >= 0 ? found : longestPrefix(key, -found - 2);
    int count = 0;
    for (int at = longest; at >= 0; at = parents[at]) {
      count += positions[at].length;
    }
    var matching = new int[count];
    for (int at = longest; at >= 0; at = parents[at]) {
      count -= positions[at].length;
      System.arraycopy(positions[at], 0, matching, count, positions[at].length);
    }
    Arrays.sort(matching);
    return Arrays.stream(matching).mapToObj(rules::get).toList();
  }

  /** Every prefix of a text is also one of the entry that sorts just before the text. */
  private int longestPrefix(String text, int before) {
    if (before < 0) {
      return -1;
    }
    var neighbour = prefixes[before];
    int shared = 0;
    int shorter = Math.min(text.length(), neighbour.length());
    while (shared < shorter && text.charAt(shared) == neighbour.charAt(shared)) {
      shared++;
    }
    int at = before;
    while (at >= 0 && prefixes[at].length() > shared) {
      at = parents[at];
    }
    return at;
  }
}
