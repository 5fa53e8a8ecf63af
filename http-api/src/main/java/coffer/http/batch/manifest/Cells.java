package coffer.http.batch.manifest;

import static coffer.http.batch.manifest.RowException.shown;

import coffer.store.job.Task;
import coffer.store.text.Ascii;
import coffer.store.text.Csv;
import coffer.store.text.PercentCoding;
import java.nio.charset.StandardCharsets;
import java.util.regex.Pattern;

/**
 * Keys and version ids in the cells of manifests and reports. They are percent-encoded, and as on
 * AWS a plus sign in a key is a space. What is written survives a spreadsheet; what is read must
 * have one meaning.
 */
public final class Cells {
  private static final int BYTES_MAX = 1024;
  private static final Pattern ROUNDED = Pattern.compile("-?\\d(?:[.,]\\d+)?E\\+\\d\\d+");

  private Cells() {}

  /** The cells Bucket, Key and VersionId, with commas between them. None needs quotes. */
  public static String of(Task task) {
    return task.bucket()
        + ","
        + Csv.name(task.key())
        + ","
        + task.versionId().map(Csv::name).orElse("");
  }

  /** Characters that were not encoded stand for themselves, where nothing else can be meant. */
  static String key(String cell) {
    if (cell.isEmpty()) {
      throw new RowException("The key is empty.");
    }
    if (isInvisible(cell.charAt(0)) || isInvisible(cell.charAt(cell.length() - 1))) {
      throw ambiguous(cell, "begins or ends with a space. Remove it, or write it as %20.");
    }
    if (cell.chars().anyMatch(Character::isISOControl)) {
      throw ambiguous(cell, "has a line break or a control character. URL-encode it.");
    }
    if (cell.indexOf('+') >= 0) {
      requirePlusIsSpace(cell);
    }
    if (cell.indexOf(' ') >= 0 && cell.indexOf('%') >= 0) {
      throw ambiguous(cell, "is not URL-encoded. Write a space as %20 and a percent sign as %25.");
    }
    return decode(cell, true, "key");
  }

  /** An encoder that writes spaces as plus signs leaves none of these. */
  private static void requirePlusIsSpace(String cell) {
    if (ROUNDED.matcher(cell).matches()) {
      throw ambiguous(
          cell, "looks like a number that a spreadsheet has rounded. Format the column as text.");
    }
    if (cell.contains("%20") || !Ascii.only(cell, c -> c > ' ' && c < 0x80)) {
      throw ambiguous(cell, "has a + that may mean a space. Write %2B for + and %20 for a space.");
    }
  }

  static String versionId(String cell) {
    return decode(cell, false, "version ID");
  }

  private static String decode(String cell, boolean plusIsSpace, String name) {
    var text =
        PercentCoding.decode(cell, plusIsSpace)
            .orElseThrow(
                () ->
                    new RowException(
                        "The %s %s is not URL-encoded UTF-8. Write a percent sign as %%25."
                            .formatted(name, shown(cell))));
    if (text.getBytes(StandardCharsets.UTF_8).length > BYTES_MAX) {
      throw new RowException("The %s %s is longer than 1,024 bytes.".formatted(name, shown(cell)));
    }
    return text;
  }

  /** Without the spaces around it, for values that have none. */
  static String trimmed(String cell) {
    int from = 0;
    int to = cell.length();
    while (from < to && isInvisible(cell.charAt(from))) {
      from++;
    }
    while (from < to && isInvisible(cell.charAt(to - 1))) {
      to--;
    }
    return cell.substring(from, to);
  }

  private static boolean isInvisible(char c) {
    return Character.isWhitespace(c)
        || Character.isSpaceChar(c)
        || Character.getType(c) == Character.FORMAT;
  }

  private static RowException ambiguous(String key, String problem) {
    return new RowException("The key " + shown(key) + " " + problem);
  }
}
