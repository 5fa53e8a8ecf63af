package coffer.node.index;

import coffer.kms.ring.KeyRing.Row;
import coffer.kms.ring.KeyRing.Write;
import coffer.node.index.call.IndexCall;
import coffer.node.index.call.IndexCall.RingWrite;
import coffer.node.index.call.IndexCalls;
import coffer.node.index.call.IndexReply;
import coffer.node.index.database.IndexRows;
import coffer.node.index.row.RowKeys;
import coffer.store.job.JobRows;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicLong;

/** The rows of batch jobs in the region's group. */
final class ReplicatedJobRows implements JobRows {
  private final IndexCalls calls;

  private final AtomicLong revision = new AtomicLong();

  ReplicatedJobRows(IndexRows stored, IndexCalls calls) {
    this.calls = calls;

    stored.onApply(
        changes -> {
          if (changes.touches(RowKeys.JOB)) {
            revision.incrementAndGet();
          }
        });
    stored.onReload(revision::incrementAndGet);
  }

  @Override
  public CompletionStage<List<Row>> list(String prefix, String after, int limit) {
    return call(new IndexCall.ListJobRows(prefix, after, limit), IndexReply.JobRows.class)
        .thenApply(IndexReply.JobRows::rows);
  }

  @Override
  public CompletionStage<Boolean> write(List<Write> writes) {
    return call(new IndexCall.WriteJobRows(RingWrite.of(writes)), IndexReply.Flag.class)
        .thenApply(IndexReply.Flag::value);
  }

  private <R extends IndexReply> CompletionStage<R> call(IndexCall call, Class<R> reply) {
    return calls.call(BucketGroups.REGION, call, reply);
  }

  @Override
  public long revision() {
    return revision.get();
  }
}
