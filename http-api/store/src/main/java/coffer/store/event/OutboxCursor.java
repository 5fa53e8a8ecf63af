package coffer.store.event;

import java.util.Arrays;
import java.util.stream.IntStream;

/**
 * How far a consumer has read an outbox. Sequences rise only within each of their {@link Sequences
 * ranges}, so it has a position in each. For one thread.
 */
public final class OutboxCursor {
  private final long[] passed = new long[Sequences.RANGES];

  /** Notes that an entry has been read, and all before it in its range. */
  public void pass(long sequence) {
    int range = Sequences.rangeOf(sequence);
    passed[range] = Math.max(passed[range], sequence);
  }

  /** The sequence after which the unread entries of a range begin. */
  public long in(int range) {
    return Math.max(passed[range], Sequences.before(range));
  }

  /** The highest sequence that has been read; 0 at first. */
  public long highest() {
    return Arrays.stream(passed).max().orElseThrow();
  }

  /** The ranges of which an entry has been read. */
  public IntStream ranges() {
    return IntStream.range(0, passed.length).filter(range -> passed[range] > 0);
  }
}
