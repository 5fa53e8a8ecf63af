package coffer.node.object.lifecycle;

import coffer.node.index.ObjectIndex;
import coffer.store.bucket.Bucket;
import coffer.store.bucket.BucketKind;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** The buckets of accounts, read from the index page by page. */
public record AccountBuckets(ObjectIndex index, Supplier<Set<String>> accounts) {
  private static final int PAGE = 1000;

  /** Passes on each bucket of some kinds. Blocks. */
  public void forEach(List<BucketKind> kinds, Consumer<Bucket> use) {
    for (var account : accounts.get()) {
      for (var kind : kinds) {
        var after = "";
        List<Bucket> page;
        do {
          page = index.listBuckets(kind, account, after, PAGE).toCompletableFuture().join();
          page.forEach(use);
          after = page.isEmpty() ? after : page.getLast().name();
        } while (page.size() == PAGE);
      }
    }
  }
}
