package coffer.node.runtime.pace;

/**
 * The range of a rate, in bytes per second.
 *
 * @param floor what the work gets whatever clients suffer
 * @param cap what it gets on an idle store
 */
public record Rates(long floor, long cap) {
  /** The rate of the range that is nearest to this one. */
  public long nearest(long rate) {
    return Math.clamp(rate, floor, cap);
  }
}
