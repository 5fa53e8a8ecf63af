package coffer.node.peer.placement;

import java.util.regex.Pattern;

/**
 * A Reed-Solomon code: a blob is cut into {@code data} shards, and {@code parity} more are
 * computed. Any {@code data} of them give the blob back.
 */
public record Code(int data, int parity) {
  public static final int DATA_MAX = 12;
  public static final int PARITY_MAX = 4;
  public static final int WIDTH_MAX = DATA_MAX + PARITY_MAX;
  private static final Pattern TEXT = Pattern.compile("([0-9]{1,2})\\+([0-9]{1,2})");

  public Code {
    if (data < 2 || data > DATA_MAX || parity < 1 || parity > PARITY_MAX) {
      throw new IllegalArgumentException(
          "a code has 2 to %d data shards and 1 to %d parity shards"
              .formatted(DATA_MAX, PARITY_MAX));
    }
  }

  /** Parses text such as {@code 4+2}; throws IllegalArgumentException for anything else. */
  public static Code parse(String text) {
    var match = TEXT.matcher(text);
    if (!match.matches()) {
      throw new IllegalArgumentException("expected data and parity shards, for example 4+2");
    }
    return new Code(Integer.parseInt(match.group(1)), Integer.parseInt(match.group(2)));
  }

  /** Number of all shards. */
  public int width() {
    return data + parity;
  }

  @Override
  public String toString() {
    return data + "+" + parity;
  }
}
