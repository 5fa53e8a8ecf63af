package coffer.http.s3.accesspoint;

import coffer.store.bucket.BucketNames;
import coffer.store.text.Ascii;
import java.util.Optional;

/**
 * The names of access points: those that clients choose, and the forms in which requests contain
 * them. AWS SDKs send an ARN as the host name {@code NAME-ACCOUNT.ENDPOINT}.
 */
public final class AccessPointNames {
  static final String ALIAS = "-s3alias";
  private static final String DIRECTORY = "--xa-s3";
  private static final int CHARS_MIN = 3;
  private static final int CHARS_MAX = 50;
  private static final int ACCOUNT_CHARS = 12;

  private AccessPointNames() {}

  /** An access point by its owner and name. */
  public record Owned(String account, String name) {}

  /** Whether a name is valid: {@code base}, or {@code base--zone--xa-s3} for directory buckets. */
  public static boolean valid(String name) {
    if (!name.endsWith(DIRECTORY)) {
      return isLabel(name) && !name.endsWith(ALIAS) && !name.startsWith("xn--");
    }
    var zone = zone(name);
    return zone.isPresent()
        && isLabel(name.substring(0, name.length() - DIRECTORY.length() - zone.get().length() - 2));
  }

  /** The zone in the name of an access point for a directory bucket. */
  public static Optional<String> zone(String name) {
    return name.endsWith(DIRECTORY)
        ? BucketNames.zone(name.substring(0, name.length() - DIRECTORY.length()) + "--x-s3")
        : Optional.empty();
  }

  private static boolean isLabel(String text) {
    return text.length() >= CHARS_MIN
        && text.length() <= CHARS_MAX
        && Ascii.isLowerOrDigit(text.charAt(0))
        && Ascii.isLowerOrDigit(text.charAt(text.length() - 1))
        && Ascii.only(text, c -> c == '-' || Ascii.isLowerOrDigit(c));
  }

  /** Whether a name in place of a bucket's is that of an access point by its suffix. */
  static boolean isAlias(String name) {
    return name.endsWith(ALIAS) || name.endsWith(DIRECTORY);
  }

  /** Reads {@code NAME-ACCOUNT}, as in host names. */
  static Optional<Owned> ofHost(String label) {
    int hyphen = label.length() - ACCOUNT_CHARS - 1;
    if (hyphen < CHARS_MIN || label.charAt(hyphen) != '-') {
      return Optional.empty();
    }
    var account = label.substring(hyphen + 1);
    return Ascii.only(account, Ascii::isDigit)
        ? Optional.of(new Owned(account, label.substring(0, hyphen)))
        : Optional.empty();
  }

  /** Reads the ARN of an access point; empty for anything else. */
  public static Optional<Owned> ofArn(String arn) {
    var parts = arn.split(":", 6);
    var type = "accesspoint/";
    return parts.length == 6
            && parts[0].equals("arn")
            && parts[2].startsWith("s3")
            && parts[5].startsWith(type)
            && parts[5].indexOf('/', type.length()) < 0
        ? Optional.of(new Owned(parts[4], parts[5].substring(type.length())))
        : Optional.empty();
  }
}
