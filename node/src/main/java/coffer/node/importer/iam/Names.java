package coffer.node.importer.iam;

import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

/**
 * The names of one kind of thing in Coffer, which allows fewer characters than MinIO and ignores
 * case. A name that cannot be kept gets a suffix that is the same in each run.
 */
final class Names {
  private static final String REFUSED = "[^A-Za-z0-9+=,.@_-]";
  private static final int SUFFIX_CHARS = 8;

  private final int charsMax;
  private final Set<String> imported;
  private final Set<String> foreign = new HashSet<>();
  private final Set<String> taken = new HashSet<>();
  private final Set<String> given = new HashSet<>();

  /**
   * @param imported the names that an earlier run has created
   * @param others all other names in the account
   */
  Names(int charsMax, Set<String> imported, Set<String> others) {
    this.charsMax = charsMax;
    this.imported = imported;
    others.forEach(name -> foreign.add(lower(name)));
    imported.forEach(name -> taken.add(lower(name)));
    taken.addAll(foreign);
  }

  /** Whether something that the import did not create has the name, and it has no other yet. */
  boolean isForeign(String original) {
    return foreign.contains(lower(original)) && !imported.contains(derived(original));
  }

  /** Gives out a name, once for each original; empty if both of its names are taken. */
  Optional<String> give(String original) {
    var derived = derived(original);
    boolean valid = original.length() <= charsMax && original.equals(cleaned(original));
    if (valid && !imported.contains(derived) && take(original)) {
      return Optional.of(original);
    }
    return Optional.of(derived).filter(this::take);
  }

  private boolean take(String name) {
    return (imported.contains(name) || taken.add(lower(name))) && given.add(name);
  }

  private String derived(String original) {
    var start = cleaned(original);
    var hash = UUID.nameUUIDFromBytes(original.getBytes(StandardCharsets.UTF_8)).toString();
    return start.substring(0, Math.min(start.length(), charsMax - SUFFIX_CHARS - 1))
        + "-"
        + hash.substring(0, SUFFIX_CHARS);
  }

  private static String cleaned(String name) {
    return name.replaceAll(REFUSED, "_");
  }

  private static String lower(String name) {
    return name.toLowerCase(Locale.ROOT);
  }
}
