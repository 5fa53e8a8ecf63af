package coffer.bench.work;

/** Readable sizes such as {@code 4KiB}, {@code 16MiB}, {@code 1GiB} or {@code 300}. */
public final class ByteSize {
  private static final String[] UNITS = {"KiB", "MiB", "GiB"};

  private ByteSize() {}

  /**
   * @throws IllegalArgumentException if it is not a size above 0
   */
  public static long parse(String text) {
    for (int power = UNITS.length; power > 0; power--) {
      var unit = UNITS[power - 1];
      if (text.endsWith(unit)) {
        return positive(text, text.substring(0, text.length() - unit.length())) << 10 * power;
      }
    }
    return positive(text, text);
  }

  private static long positive(String whole, String digits) {
    if (!digits.matches("[1-9][0-9]{0,8}")) {
      throw new IllegalArgumentException("not a size such as 4KiB: " + whole);
    }
    return Long.parseLong(digits);
  }

  /** Formats a size for {@link #parse}. */
  public static String text(long bytes) {
    for (int power = UNITS.length; power > 0; power--) {
      long unit = 1L << 10 * power;
      if (bytes >= unit && bytes % unit == 0) {
        return bytes / unit + UNITS[power - 1];
      }
    }
    return Long.toString(bytes);
  }
}
