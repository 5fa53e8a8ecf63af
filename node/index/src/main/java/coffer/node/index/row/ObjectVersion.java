package coffer.node.index.row;

import java.time.Instant;
import java.util.HexFormat;

/**
 * The version of an object or delete marker among those of its key.
 *
 * @param order greater than that of all earlier versions: the milliseconds since 1970 times 2¹⁶, or
 *     the latest order plus one where clocks disagree
 * @param tail random, so that the id of a deleted version is never used again
 * @param isNull whether it was written while versioning was not enabled
 */
public record ObjectVersion(long order, long tail, boolean isNull) {
  private static final int ORDERS_PER_MILLI = 1 << 16;
  private static final int DIGITS = 16;

  /** The id of the version {@code null}. */
  public static final String NULL = "null";

  /** The least order of versions written at that time. */
  static long orderAt(Instant time) {
    return time.toEpochMilli() * ORDERS_PER_MILLI;
  }

  /**
   * The version of a new write.
   *
   * @param before the order of the latest version; 0 for none
   */
  public static ObjectVersion next(Instant now, long before, long tail, boolean isNull) {
    return new ObjectVersion(Math.max(orderAt(now), before + 1), tail, isNull);
  }

  /** Parses an id other than {@code null}; fails with IllegalArgumentException. */
  public static ObjectVersion of(String id) {
    return new ObjectVersion(
        HexFormat.fromHexDigitsToLong(id, 0, DIGITS),
        HexFormat.fromHexDigitsToLong(id, DIGITS, id.length()),
        false);
  }

  /** The version id of the API: 32 hex digits, or {@code null}. */
  public String id() {
    return isNull ? NULL : position();
  }

  /** The hex digits of order and tail, also for the version {@code null}. */
  public String position() {
    return HexFormat.of().toHexDigits(order) + HexFormat.of().toHexDigits(tail);
  }
}
