package coffer.node.index.log;

/**
 * A position in a replicated log.
 *
 * @param term of the leader that appended the entry, from 1
 * @param index of the entry, from 1; 0 before the first
 */
public record LogPosition(long term, long index) {
  /** The position before the first entry. */
  public static final LogPosition NONE = new LogPosition(0, 0);
}
