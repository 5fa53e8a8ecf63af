package coffer.node.index;

import coffer.kms.ring.KeyRing;
import coffer.node.index.call.IndexCall;
import coffer.node.index.call.IndexCalls;
import coffer.node.index.call.IndexReply;
import coffer.node.index.database.IndexRows;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/** The wait until a node's rows have caught up with those of the leaders. */
final class RowCatchUp {
  private static final int CHECKS = 200;
  private static final Executor PAUSE =
      CompletableFuture.delayedExecutor(50, TimeUnit.MILLISECONDS);

  private RowCatchUp() {}

  /** As {@link IndexNode#caughtUp}. */
  static CompletionStage<Void> of(Map<String, IndexRows> rows, IndexCalls calls) {
    CompletionStage<Void> all = CompletableFuture.completedFuture(null);
    for (var group : rows.entrySet()) {
      var following =
          calls
              .call(
                  group.getKey(), new IndexCall.Barrier(Optional.empty()), IndexReply.Applied.class)
              .thenCompose(
                  leader ->
                      reached(() -> group.getValue().applied().index(), leader.index(), CHECKS));
      all = all.thenCombine(following, (one, other) -> one);
    }
    return all;
  }

  /** The same for the copy of the key ring in memory, which follows the region's rows. */
  static CompletionStage<Void> of(KeyRing copy, IndexCalls calls) {
    return calls
        .call(
            BucketGroups.REGION, new IndexCall.Barrier(Optional.empty()), IndexReply.Applied.class)
        .thenCompose(leader -> reached(copy::position, leader.index(), CHECKS));
  }

  /**
   * Has a group's leader commit an entry behind all writes that it has decided, and completes when
   * the rows here have it. The entry deletes a row that never exists.
   */
  static CompletionStage<Void> afterNewEntry(
      String group, Map<String, IndexRows> rows, IndexCalls calls) {
    return newEntry(group, calls)
        .thenCompose(_ -> of(Map.of(group, Objects.requireNonNull(rows.get(group))), calls));
  }

  /** As {@link #afterNewEntry}, without the wait for any rows here. */
  static CompletionStage<Void> newEntry(String group, IndexCalls calls) {
    var noChange = new IndexCall.RingWrite("barrier", 0, Optional.empty());
    return calls
        .call(group, new IndexCall.WriteKeyRing(List.of(noChange)), IndexReply.Flag.class)
        .thenAccept(_ -> {});
  }

  private static CompletionStage<Void> reached(LongSupplier applied, long index, int checks) {
    if (applied.getAsLong() >= index) {
      return CompletableFuture.completedFuture(null);
    }
    if (checks == 0) {
      return CompletableFuture.failedFuture(
          new IllegalStateException("this replica does not catch up with its leader"));
    }
    return CompletableFuture.<Void>supplyAsync(() -> null, PAUSE)
        .thenCompose(later -> reached(applied, index, checks - 1));
  }
}
