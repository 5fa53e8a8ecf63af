package coffer.node.config;

import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigValueFactory;
import java.util.Locale;
import java.util.OptionalLong;
import java.util.regex.Pattern;

/** The one parser of sizes, for settings and options: HOCON's, with units in either case. */
final class Units {
  /** As backups print them. With a larger unit, the comma is more likely a decimal one. */
  private static final Pattern THOUSANDS =
      Pattern.compile("[1-9][0-9]{0,2}(,[0-9]{3})+ ?(B|KiB|MiB)", Pattern.CASE_INSENSITIVE);

  private Units() {}

  /** Returns the bytes of a size such as {@code 1.5 TiB}, rounded down; empty if it is none. */
  static OptionalLong bytes(String written) {
    var plain = THOUSANDS.matcher(written).matches() ? written.replace(",", "") : written;
    try {
      return OptionalLong.of(
          ConfigValueFactory.fromAnyRef(spelled(plain)).atKey("size").getBytes("size"));
    } catch (ConfigException noSize) {
      return OptionalLong.empty();
    }
  }

  /** Returns {@code 10GB} for {@code 10gb} and {@code 10 MiB} for {@code 10 mib}. */
  private static String spelled(String written) {
    int at = 0;
    while (at < written.length() && !Character.isLetter(written.charAt(at))) {
      at++;
    }
    var unit = written.substring(at).strip().toLowerCase(Locale.ROOT);
    var known =
        switch (unit) {
          case "kb" -> "kB";
          case "mb", "gb", "tb", "pb", "eb", "b" -> unit.toUpperCase(Locale.ROOT);
          case "kib", "mib", "gib", "tib", "pib", "eib" ->
              unit.substring(0, 1).toUpperCase(Locale.ROOT) + "iB";
          default -> written.substring(at);
        };
    return written.substring(0, at) + known;
  }
}
