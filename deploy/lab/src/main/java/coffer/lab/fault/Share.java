package coffer.lab.fault;

/**
 * A share of packets or requests.
 *
 * @param percent from 0 to 100
 */
public record Share(double percent) {
  private static final double WHOLE = 100;

  public Share {
    if (!(percent >= 0 && percent <= WHOLE)) {
      throw new IllegalArgumentException("a share must be between 0% and 100%");
    }
  }

  /**
   * Reads, for example, {@code 2.5%}.
   *
   * @throws IllegalArgumentException if it is none
   */
  public static Share parse(String text) {
    if (!text.endsWith("%")) {
      throw new IllegalArgumentException(text + " is not a percentage such as 5%");
    }
    try {
      return new Share(Double.parseDouble(text.substring(0, text.length() - 1)));
    } catch (NumberFormatException wrong) {
      throw new IllegalArgumentException(text + " is not a percentage such as 5%", wrong);
    }
  }

  /** Returns the share as a probability between 0 and 1. */
  public double probability() {
    return percent / WHOLE;
  }

  @Override
  public String toString() {
    return percent == Math.rint(percent) ? (long) percent + "%" : percent + "%";
  }
}
