package coffer.node.index.outbox;

import coffer.node.index.call.IndexCall;
import coffer.node.index.call.IndexCalls;
import coffer.node.index.call.IndexReply;
import coffer.node.index.row.EventCodec;
import coffer.store.event.Event;
import coffer.store.event.Outboxes;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** The changes of one group's outboxes, as calls to its leader. */
record OutboxWrites(IndexCalls calls, String group) {
  CompletionStage<Void> remove(String outbox, List<Long> sequences) {
    if (sequences.size() > Outboxes.BATCH_MAX) {
      throw new IllegalArgumentException("more than " + Outboxes.BATCH_MAX + " entries at once");
    }
    return write(new IndexCall.RemoveEvents(outbox, List.copyOf(sequences)));
  }

  CompletionStage<Void> add(String outbox, Event event) {
    return write(new IndexCall.AddEvent(outbox, EventCodec.encode(event)));
  }

  /** Removes the entries up to a sequence. */
  CompletionStage<Void> purge(String outbox, long last) {
    return repeat(new IndexCall.PurgeOutbox(outbox, last));
  }

  CompletionStage<Void> trim(String outbox) {
    return repeat(new IndexCall.TrimOutbox(outbox));
  }

  CompletionStage<Void> settle(String outbox, long dropped) {
    return write(new IndexCall.SettleDrops(outbox, dropped));
  }

  /** Repeats a call until it changes nothing. */
  private CompletionStage<Void> repeat(IndexCall.Write call) {
    var done = new CompletableFuture<Void>();
    repeat(call, done);
    return done;
  }

  private void repeat(IndexCall.Write call, CompletableFuture<Void> done) {
    calls
        .call(group, call, IndexReply.Flag.class)
        .whenComplete(
            (changed, failure) -> {
              if (failure != null) {
                done.completeExceptionally(failure);
              } else if (changed.value()) {
                repeat(call, done);
              } else {
                done.complete(null);
              }
            });
  }

  private CompletionStage<Void> write(IndexCall.Write call) {
    return calls.call(group, call, IndexReply.Flag.class).thenAccept(changed -> {});
  }
}
