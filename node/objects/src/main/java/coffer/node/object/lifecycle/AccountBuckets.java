package coffer.node.object.lifecycle;

import coffer.node.index.ObjectIndex;
import coffer.store.bucket.Bucket;
import coffer.store.bucket.BucketKind;
import coffer.store.bucket.BucketWalk;
import coffer.store.bucket.Buckets;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** The buckets of accounts, read from the index in one walk for all of them. */
public record AccountBuckets(ObjectIndex index, Supplier<Set<String>> accounts) {
  /** Passes on each bucket whose {@link Bucket#outline outline} is wanted. Blocks. */
  public void forEach(Predicate<Bucket> wanted, Consumer<Bucket> use) {
    var known = accounts.get();
    for (var kind : BucketKind.values()) {
      new BucketWalk(
              (after, limit) -> index.listBuckets(kind, Buckets.ANY_ACCOUNT, after, limit),
              index::findBucket)
          .forEach(outline -> known.contains(outline.account()) && wanted.test(outline), use);
    }
  }
}
