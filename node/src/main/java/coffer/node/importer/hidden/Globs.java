package coffer.node.importer.hidden;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Turns the sorted keys of a bucket into patterns that match all of them, and no folder. A folder
 * without subfolders takes one pattern, and any other key one of its own. No wildcard stands for a
 * backslash, below which {@link DriveFiles} searches in another way.
 */
final class Globs {
  /** MinIO collects all matches of a pattern before it answers. */
  static final int KEYS_MAX = 10_000;

  private static final Pattern SPECIAL = Pattern.compile("[*?\\[\\\\]");

  private final Consumer<String> patterns;
  private final List<String> siblings = new ArrayList<>();
  private Optional<String> before = Optional.empty();

  Globs(Consumer<String> patterns) {
    this.patterns = patterns;
  }

  void add(String key) {
    // Such a key is stored beside the folder of its name, and hides nothing.
    if (key.endsWith("/")) {
      return;
    }
    if (siblings.size() == KEYS_MAX
        || !siblings.isEmpty() && !folder(key).equals(folder(siblings.getFirst()))) {
      flush(Optional.of(key));
    }
    siblings.add(key);
  }

  void end() {
    if (!siblings.isEmpty()) {
      flush(Optional.empty());
    }
  }

  private void flush(Optional<String> after) {
    var folder = folder(siblings.getFirst());
    if (Stream.concat(before.stream(), after.stream()).anyMatch(key -> key.startsWith(folder))
        || siblings.stream().anyMatch(key -> key.indexOf('\\', folder.length()) >= 0)) {
      siblings.forEach(key -> patterns.accept(literal(key)));
    } else {
      patterns.accept(literal(folder) + "*");
    }
    before = Optional.of(siblings.getLast());
    siblings.clear();
  }

  static boolean hasBackslash(String glob) {
    return glob.contains(literal("\\"));
  }

  private static String folder(String key) {
    return key.substring(0, key.lastIndexOf('/') + 1);
  }

  static String literal(String text) {
    return SPECIAL.matcher(text).replaceAll("[\\\\$0]");
  }
}
