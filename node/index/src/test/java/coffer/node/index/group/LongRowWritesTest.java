package coffer.node.index.group;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.node.index.database.IndexRows;
import coffer.node.index.log.LogPosition;
import coffer.node.index.outbox.Subscribed;
import coffer.node.index.record.Samples;
import coffer.node.index.row.BucketCodec;
import coffer.node.index.row.RowChanges;
import coffer.node.index.row.RowKeys;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class LongRowWritesTest {
  @TempDir Path folder;

  @Test
  void rulesAreReadBeforeTheActorGetsAWriteAndOneBucketAtATime() {
    var first = Samples.bucket("long-first", 1);
    var second = Samples.bucket("long-second", 2);
    try (var rows = new IndexRows(folder)) {
      var changes = new RowChanges();
      for (var bucket : List.of(first, second)) {
        changes.put(RowKeys.bucket(bucket.name()), BucketCodec.encode(bucket));
      }
      rows.apply(new LogPosition(1, 1), changes.encode());
      var writes = new LongRowWrites(rows, Runnable::run);
      var submitted = new ArrayList<String>();
      var end = new CompletableFuture<Void>();

      for (var bucket : List.of(first, second, first)) {
        writes.add(
            bucket,
            () -> {
              assertTrue(Subscribed.ifKnown(bucket).isPresent());
              submitted.add(bucket.name());
              return end;
            });
      }
      assertEquals(List.of("long-first", "long-first"), submitted);

      end.completeExceptionally(new IllegalStateException("refused"));
      assertEquals(List.of("long-first", "long-first", "long-second"), submitted);
    }
  }
}
