package coffer.node.runtime.scrub;

import coffer.node.runtime.pace.Throttle;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** What a scrub reads: items in a fixed order, such as blobs or files. Methods may block. */
public interface Scrubbed {
  /** The number and length of all items. */
  record Size(long items, long bytes) {}

  /** Something with checksums. */
  interface Item {
    /** Its place in the order: at most 8,000 characters of ASCII, without blanks. */
    String name();

    long bytes();

    Instant written();

    /** Reads it, and reports damage to whoever mends it. Throws if it should be tried again. */
    void verify(Throttle throttle) throws InterruptedException;
  }

  /** Empty while the items cannot be listed. */
  Optional<Size> size();

  /**
   * A few more items; none at the end.
   *
   * @param after may be gone by now
   */
  List<Item> next(Optional<String> after);
}
