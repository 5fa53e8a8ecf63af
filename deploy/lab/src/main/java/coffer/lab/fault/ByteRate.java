package coffer.lab.fault;

/**
 * A rate of transfer.
 *
 * @param bytesPerSecond at least 1
 */
public record ByteRate(long bytesPerSecond) {
  private static final long KIB = 1024;
  private static final long MIB = KIB * KIB;
  private static final String EXAMPLE = " is not a rate such as 512KiB/s or 10MiB/s";

  public ByteRate {
    if (bytesPerSecond < 1) {
      throw new IllegalArgumentException("a rate must be at least 1B/s");
    }
  }

  /**
   * Reads, for example, {@code 10MiB/s}.
   *
   * @throws IllegalArgumentException if it is none
   */
  public static ByteRate parse(String text) {
    long unit = text.endsWith("MiB/s") ? MIB : text.endsWith("KiB/s") ? KIB : 1;
    int length = unit == 1 ? "B/s".length() : "KiB/s".length();
    if (!text.endsWith("B/s")) {
      throw new IllegalArgumentException(text + EXAMPLE);
    }
    try {
      var number = Long.parseLong(text.substring(0, text.length() - length));
      return new ByteRate(Math.multiplyExact(number, unit));
    } catch (ArithmeticException | NumberFormatException wrong) {
      throw new IllegalArgumentException(text + EXAMPLE, wrong);
    }
  }

  @Override
  public String toString() {
    if (bytesPerSecond % MIB == 0) {
      return bytesPerSecond / MIB + "MiB/s";
    }
    return bytesPerSecond % KIB == 0 ? bytesPerSecond / KIB + "KiB/s" : bytesPerSecond + "B/s";
  }
}
