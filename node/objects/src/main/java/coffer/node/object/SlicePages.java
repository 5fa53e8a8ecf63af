package coffer.node.object;

import java.util.List;
import java.util.concurrent.CompletionStage;

/** The slices of one read, a page at a time. */
@FunctionalInterface
interface SlicePages {
  /**
   * Returns consecutive slices. There is at least one, unless the read is empty.
   *
   * @param position the number of bytes of the read before them
   * @param heapBytes about the most memory that they should take
   */
  CompletionStage<List<Slice>> from(long position, int heapBytes);
}
