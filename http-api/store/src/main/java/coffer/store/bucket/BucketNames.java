package coffer.store.bucket;

import coffer.store.Failure;
import coffer.store.StoreException;
import coffer.store.text.Ascii;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The validation of bucket names. See the AWS pages "General purpose bucket naming rules" and
 * "Directory bucket naming rules". Clients do not validate names if the endpoint is an IP address.
 */
public final class BucketNames {
  private static final String DIRECTORY_SUFFIX = "--x-s3";
  private static final String ACCESS_POINT_SUFFIX = "--xa-s3";

  private static final Pattern GENERAL = Pattern.compile("[a-z0-9][a-z0-9.-]*[a-z0-9]");
  private static final Pattern IP_ADDRESS = Pattern.compile("[0-9]+\\.[0-9]+\\.[0-9]+\\.[0-9]+");
  private static final List<String> RESERVED_PREFIXES = List.of("sthree-", "amzn-s3-demo-");
  private static final List<String> RESERVED_SUFFIXES =
      List.of("-s3alias", "--ol-s3", ".mrap", "--table-s3", ACCESS_POINT_SUFFIX);

  private BucketNames() {}

  /** The bucket type indicated by the suffix of a name, which need not be valid. */
  public static BucketKind kindOf(String name) {
    return name.endsWith(DIRECTORY_SUFFIX) ? BucketKind.DIRECTORY : BucketKind.GENERAL_PURPOSE;
  }

  /** Whether this is the name of an access point for a directory bucket. */
  public static boolean isAccessPoint(String name) {
    return name.endsWith(ACCESS_POINT_SUFFIX);
  }

  /** Whether the name is valid for its bucket type. */
  public static boolean valid(String name) {
    if (name.length() < 3 || name.length() > 63) {
      return false;
    }
    if (name.startsWith("xn--") || reservation(name).isPresent()) {
      return false;
    }
    return switch (kindOf(name)) {
      case DIRECTORY -> zone(name).isPresent();
      case GENERAL_PURPOSE ->
          GENERAL.matcher(name).matches()
              && !name.contains("..")
              && !IP_ADDRESS.matcher(name).matches();
    };
  }

  /** The reason why nobody may have the name, if it is reserved for AWS. */
  public static Optional<String> reservation(String name) {
    if (RESERVED_PREFIXES.stream().anyMatch(name::startsWith)) {
      return Optional.of("The requested bucket name starts with a reserved prefix");
    }
    return RESERVED_SUFFIXES.stream().anyMatch(name::endsWith)
        ? Optional.of("The requested bucket name ends with a reserved suffix")
        : Optional.empty();
  }

  /** Fails with InvalidBucketName if the name is invalid. */
  public static void require(String name) {
    if (!valid(name)) {
      throw new StoreException(
          Failure.INVALID_BUCKET_NAME,
          Failure.INVALID_BUCKET_NAME.message(),
          Map.of("BucketName", name));
    }
  }

  /** The zone ID in the name of a directory bucket: {@code base--zone--x-s3}. */
  public static Optional<String> zone(String name) {
    if (!name.endsWith(DIRECTORY_SUFFIX)) {
      return Optional.empty();
    }
    int end = name.length() - DIRECTORY_SUFFIX.length();
    int separator = name.lastIndexOf("--", end - 2);
    if (separator < 0) {
      return Optional.empty();
    }
    var zone = name.substring(separator + 2, end);
    return isLabel(name.substring(0, separator)) && isLabel(zone)
        ? Optional.of(zone)
        : Optional.empty();
  }

  /** Lower case letters, digits, and hyphens between them. */
  private static boolean isLabel(String text) {
    return !text.isEmpty()
        && Ascii.isLowerOrDigit(text.charAt(0))
        && Ascii.isLowerOrDigit(text.charAt(text.length() - 1))
        && Ascii.only(text, c -> c == '-' || Ascii.isLowerOrDigit(c));
  }
}
