package coffer.lab.control;

import java.util.List;

/**
 * The result of reading all objects that must be there.
 *
 * @param checked how many were read
 * @param compared how many of these have a known content; the others are known by their ETag
 * @param skipped how many the lab no longer remembers
 * @param missing objects that are not there, or not as they were written, with what was found
 */
public record CheckedObjects(int checked, int compared, long skipped, List<String> missing) {
  /** The result of no check. */
  public static final CheckedObjects NONE = new CheckedObjects(0, 0, 0, List.of());

  public CheckedObjects {
    missing = List.copyOf(missing);
  }
}
