package coffer.store.bucket;

import java.util.List;

/**
 * The content of the buckets that this node has rows of: all general purpose buckets, and the
 * directory buckets of its zone. Counted as it changes, so that asking costs no scan. A follower's
 * counts are as old as its rows. Safe for use by several threads; nothing blocks.
 */
public interface BucketUsages {

  /**
   * Whether everything is counted. False for a while after an upgrade from a release that did not
   * count; until then some buckets are missing in the answers.
   */
  boolean complete();

  /** Whether the buckets of a kind are included. They are not if other nodes have some of them. */
  default boolean includes(BucketKind kind) {
    return true;
  }

  /** All buckets, in no particular order. */
  List<BucketUsage> all();
}
