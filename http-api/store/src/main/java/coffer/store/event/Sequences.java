package coffer.store.event;

/**
 * The ranges of sequences. Each group of the index numbers its events within a range of its own, so
 * a sequence is unique in the store and tells where its entry is.
 */
public final class Sequences {
  /** The number of ranges. The region's group has the first. */
  public static final int RANGES = 16;

  private static final int BITS_OF_RANGE = 59;

  private Sequences() {}

  /** The number before the first sequence of a range. */
  public static long before(int range) {
    return (long) range << BITS_OF_RANGE;
  }

  public static int rangeOf(long sequence) {
    return (int) (sequence >> BITS_OF_RANGE);
  }

  /** The last number in the range of a sequence. */
  public static long endOf(long sequence) {
    return sequence | (before(1) - 1);
  }
}
