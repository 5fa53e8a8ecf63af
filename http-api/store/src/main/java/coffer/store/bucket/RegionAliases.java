package coffer.store.bucket;

import java.util.Set;
import java.util.regex.Pattern;

/**
 * Other names by which S3 clients may call the store's region, such as {@code auto}.
 *
 * @param names may include {@code *}, which stands for every name
 */
public record RegionAliases(Set<String> names) {
  public static final RegionAliases NONE = new RegionAliases(Set.of());
  public static final String SETTING = "region-aliases";

  private static final String ANY = "*";
  private static final Pattern NAME = Pattern.compile("[A-Za-z0-9._-]{1,64}");

  public RegionAliases {
    names = Set.copyOf(names);
  }

  /** Whether the setting can have this entry. */
  public static boolean isValid(String entry) {
    return entry.equals(ANY) || NAME.matcher(entry).matches();
  }

  public boolean includes(String region) {
    return (names.contains(region) || names.contains(ANY)) && NAME.matcher(region).matches();
  }

  /** The sentence with which an error about a client's region ends. */
  public static String advice(String ownRegion) {
    return "Set the region of the client to %s, or add its region to the server setting %s."
        .formatted(ownRegion, SETTING);
  }
}
