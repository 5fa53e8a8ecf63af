package coffer.node.object.filesystem;

import coffer.store.Failure;
import coffer.store.StoreException;
import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The place of an object in a directory tree.
 *
 * @param directories the names on the way
 * @param directory whether the key ends in a slash and stands for a directory
 */
record FileKey(List<String> directories, String name, boolean directory) {
  /** The directory for uploads in progress, which is no part of the tree for clients. */
  static final String OWN = ".coffer";

  /** The order of keys in listings, that of their bytes in UTF-8. */
  static final Comparator<String> ORDER = FileKey::compare;

  private static final int NAME_BYTES_MAX = 255;

  /** Compares as UTF-16 does, except that surrogates are greater than all other characters. */
  private static int compare(String one, String other) {
    int end = Math.min(one.length(), other.length());
    for (int at = 0; at < end; at++) {
      char a = one.charAt(at);
      char b = other.charAt(at);
      if (a != b) {
        int bySurrogate = Boolean.compare(Character.isSurrogate(a), Character.isSurrogate(b));
        return bySurrogate != 0 ? bySurrogate : Character.compare(a, b);
      }
    }
    return Integer.compare(one.length(), other.length());
  }

  /** Reads a key; empty if no file can have it, such as {@code a//b} and {@code ../a}. */
  static Optional<FileKey> of(String key) {
    boolean directory = key.endsWith("/");
    var names = List.of((directory ? key.substring(0, key.length() - 1) : key).split("/", -1));
    boolean possible = !names.getFirst().equals(OWN) && names.stream().allMatch(FileKey::isName);
    int last = names.size() - 1;
    return possible
        ? Optional.of(new FileKey(names.subList(0, last), names.get(last), directory))
        : Optional.empty();
  }

  private static boolean isName(String name) {
    return !name.isEmpty()
        && !name.equals(".")
        && !name.equals("..")
        && name.indexOf('\0') < 0
        && name.getBytes(StandardCharsets.UTF_8).length <= NAME_BYTES_MAX;
  }

  /** Reads the key of a new object; fails with InvalidArgument. */
  static FileKey require(String key) {
    return of(key)
        .orElseThrow(
            () ->
                new StoreException(
                    Failure.INVALID_ARGUMENT,
                    "The key cannot be the path of a file: its parts must have 1 to 255 bytes, and"
                        + " not be '.', '..' or "
                        + OWN
                        + ".",
                    Map.of("ArgumentName", "key")));
  }
}
