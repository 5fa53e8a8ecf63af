package coffer.store.job;

import coffer.kms.ring.KeyRing;
import coffer.kms.ring.KeyRing.Row;
import coffer.kms.ring.KeyRing.Write;
import coffer.kms.ring.MemoryKeyRing;
import coffer.store.Failure;
import coffer.store.StoreException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;

/** The rows of jobs in memory. Listings are short, as those of large rows are. */
public final class MemoryJobRows implements JobRows {
  private static final int LISTED_MAX = 100;

  private final KeyRing rows = new MemoryKeyRing();
  private final AtomicInteger written = new AtomicInteger();
  private volatile int failing = Integer.MAX_VALUE;

  /** Lets every so many writes fail: in turns before and after they are applied. */
  public void failEvery(int writes) {
    failing = writes;
  }

  @Override
  public CompletionStage<List<Row>> list(String prefix, String after, int limit) {
    return CompletableFuture.completedStage(
        rows.scan(prefix).stream()
            .filter(row -> row.id().compareTo(after) > 0)
            .limit(Math.min(limit, LISTED_MAX))
            .toList());
  }

  @Override
  public CompletionStage<Boolean> write(List<Write> writes) {
    int number = written.incrementAndGet();
    if (number % failing != 0) {
      return rows.write(writes);
    }
    if (number / failing % 2 == 0) {
      rows.write(writes);
    }
    return CompletableFuture.failedStage(new StoreException(Failure.UNAVAILABLE));
  }

  @Override
  public long revision() {
    return rows.revision();
  }

  /** The ids of all rows. */
  public List<String> ids() {
    return rows.scan("").stream().map(Row::id).toList();
  }
}
