package coffer.node.index.outbox;

import coffer.node.index.call.IndexCall;
import coffer.node.index.call.IndexCalls;
import coffer.node.index.call.IndexReply;
import coffer.node.index.row.EventCodec;
import coffer.node.index.row.OutboxRow;
import coffer.stage.StageFailure;
import coffer.store.Failure;
import coffer.store.StoreException;
import coffer.store.event.Backlog;
import coffer.store.event.Entry;
import coffer.store.event.Outboxes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;

/** The outboxes of a group, read by calls. They are current, whether or not this node has them. */
final class CalledOutboxes {
  /** Consumers hold up the events of other groups for this long, once, when the group is silent. */
  private static final Duration PATIENCE = Duration.ofSeconds(2);

  private final IndexCalls calls;
  private final String group;
  private final AtomicBoolean looking = new AtomicBoolean();
  private volatile boolean silent;
  private volatile List<Backlog> known = List.of();

  CalledOutboxes(IndexCalls calls, String group) {
    this.calls = calls;
    this.group = group;
  }

  OutboxWrites writes() {
    return new OutboxWrites(calls, group);
  }

  /** Reads entries. Large ones may make the page shorter than the limit. */
  CompletionStage<List<Entry>> read(String outbox, long after, int limit) {
    return read(outbox, after, limit, IndexCalls.DEADLINE);
  }

  /** As {@link #read}, but without entries while the group does not answer. */
  CompletionStage<List<Entry>> readUnlessSilent(String outbox, long after, int limit) {
    if (silent) {
      look();
      return CompletableFuture.completedStage(List.of());
    }
    return read(outbox, after, limit, PATIENCE)
        .exceptionallyCompose(
            failure -> {
              if (!(StageFailure.cause(failure) instanceof StoreException refusal)
                  || refusal.failure() == Failure.INTERNAL) {
                return CompletableFuture.failedStage(failure);
              }
              silent = true;
              return CompletableFuture.completedStage(List.of());
            });
  }

  private CompletionStage<List<Entry>> read(
      String outbox, long after, int limit, Duration deadline) {
    return calls
        .call(group, new IndexCall.ReadOutbox(outbox, after, limit), deadline)
        .thenApply(
            reply ->
                ((IndexReply.Events) reply)
                    .events().stream()
                        .map(of -> new Entry(of.sequence(), EventCodec.decode(of.event())))
                        .toList());
  }

  /** The last sequence that the group has given to any event; 0 before the first. */
  CompletionStage<Long> lastSequence() {
    return calls
        .call(group, new IndexCall.ReadOutbox("", 0, 0), IndexReply.Events.class)
        .thenApply(IndexReply.Events::last);
  }

  CompletionStage<Backlog> backlog(String outbox) {
    return page(outbox, 1)
        .thenApply(
            first ->
                first.stream()
                    .filter(found -> found.outbox().equals(outbox))
                    .findFirst()
                    .orElseGet(() -> Backlog.none(outbox)));
  }

  /** The backlogs, without those of listeners. */
  CompletionStage<List<Backlog>> backlogs() {
    return backlogsFrom("", new ArrayList<>());
  }

  private CompletionStage<List<Backlog>> backlogsFrom(String name, List<Backlog> found) {
    return page(name, Outboxes.BATCH_MAX)
        .thenCompose(
            page -> {
              page.stream()
                  .filter(backlog -> !OutboxDecisions.isOfListeners(backlog.outbox()))
                  .forEach(found::add);
              return page.size() < Outboxes.BATCH_MAX
                  ? CompletableFuture.completedStage(List.copyOf(found))
                  : backlogsFrom(page.getLast().outbox() + '\0', found);
            });
  }

  private CompletionStage<List<Backlog>> page(String from, int limit) {
    return calls
        .call(group, new IndexCall.ListOutboxes(from, limit), IndexReply.OutboxRows.class)
        .thenApply(
            reply ->
                reply.rows().stream()
                    .map(of -> OutboxRow.decode(of.outbox(), of.row()).backlog())
                    .toList());
  }

  /** Asks for the backlogs, unless that is under way. Never blocks. */
  void look() {
    if (looking.compareAndSet(false, true)) {
      backlogs()
          .whenComplete(
              (found, failure) -> {
                if (failure == null) {
                  known = found;
                  silent = false;
                }
                looking.set(false);
              });
    }
  }

  /** The backlogs that the last successful {@link #look} has found. */
  List<Backlog> known() {
    return known;
  }
}
