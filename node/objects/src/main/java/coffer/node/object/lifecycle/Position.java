package coffer.node.object.lifecycle;

import static java.nio.charset.StandardCharsets.UTF_8;

import coffer.node.peer.placement.BucketHome;
import coffer.store.bucket.Bucket;
import java.util.UUID;

/**
 * The place of a {@link BucketPass}, as it is saved under the bucket's name.
 *
 * @param group of the index, whose leader goes on with the pass
 * @param rules identifies the bucket and its rules, see {@link #start}
 * @param scan the number of scans that have ended
 * @param after the last key that the present scan is done with; empty at its start
 * @param kept the number of entries that the pass has examined and left
 */
record Position(String group, String rules, int scan, String after, long kept) {

  /** The beginning of a pass; its {@link #rules} change with all that the scans depend on. */
  static Position start(Bucket bucket) {
    var text = bucket.id() + bucket.versioning().isPresent() + bucket.lifecycle().orElse("");
    var rules = UUID.nameUUIDFromBytes(text.getBytes(UTF_8)).toString();
    return new Position(BucketHome.group(bucket), rules, 0, "", 0);
  }

  /** The place after a page, of whose entries a number was left. */
  Position past(RuleScan.Page page, int left) {
    return page.more()
        ? new Position(group, rules, scan, page.lastKey(), kept + left)
        : new Position(group, rules, scan + 1, "", kept + left);
  }

  /** Whether it is a place in that bucket, under the rules that it has now. */
  boolean isIn(Bucket bucket) {
    return start(bucket).rules.equals(rules);
  }
}
