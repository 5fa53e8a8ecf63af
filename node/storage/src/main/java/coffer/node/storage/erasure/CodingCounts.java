package coffer.node.storage.erasure;

import java.util.Map;
import java.util.concurrent.atomic.LongAdder;

/** How often a node's uploads and downloads could not use the shards as planned. */
public final class CodingCounts {
  public final LongAdder asShards = new LongAdder();
  public final LongAdder asCopies = new LongAdder();
  public final LongAdder decodings = new LongAdder();

  /** The blobs that were to be coded, by the form in which they were written. */
  public Map<String, Long> writes() {
    return Map.of("shards", asShards.sum(), "copies", asCopies.sum());
  }

  /** The reads that had to decode a stripe. */
  public long decodings() {
    return decodings.sum();
  }
}
