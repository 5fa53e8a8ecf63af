package coffer.node.index.outbox;

import coffer.node.index.call.IndexCall;
import coffer.node.index.call.IndexReply;
import coffer.node.index.database.IndexRows;
import coffer.node.index.row.EventCodec;
import coffer.node.index.row.IndexView;
import coffer.node.index.row.OutboxRow;
import coffer.store.Failure;
import coffer.store.StoreException;
import coffer.store.event.Backlog;
import coffer.store.event.BoundedBacklog;
import coffer.store.event.Entry;
import coffer.store.event.Event;
import coffer.store.event.Outboxes;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;

/** The outboxes in the region's group, which has all buckets that cause events. */
public final class ReplicatedOutboxes implements Outboxes, AutoCloseable {
  private static final int READERS = 2;
  private static final int READS_WAITING_MAX = 4096;

  private final IndexRows rows;
  private final Function<IndexCall.Write, CompletionStage<IndexReply.Flag>> leader;
  private final BooleanSupplier leads;
  private final Bounds bounds = new Bounds();
  private final OutboxWatchers watchers = new OutboxWatchers();
  private final ExecutorService readers =
      new ThreadPoolExecutor(
          READERS,
          READERS,
          0,
          TimeUnit.SECONDS,
          new ArrayBlockingQueue<>(READS_WAITING_MAX),
          Thread.ofPlatform().name("coffer-outbox-", 0).daemon().factory());

  /**
   * @param leader makes a call, whose answer says whether it has changed anything
   */
  public ReplicatedOutboxes(
      IndexRows rows,
      Function<IndexCall.Write, CompletionStage<IndexReply.Flag>> leader,
      BooleanSupplier leads) {
    this.rows = rows;
    this.leader = leader;
    this.leads = leads;
    rows.onApply(watchers::applied);
  }

  @Override
  public boolean leads() {
    return leads.getAsBoolean();
  }

  @Override
  public CompletionStage<List<Entry>> read(String outbox, long after, int limit) {
    return read(view -> OutboxReads.entries(view, outbox, after, Math.min(limit, BATCH_MAX)));
  }

  @Override
  public CompletionStage<Void> remove(String outbox, List<Long> sequences) {
    if (sequences.size() > BATCH_MAX) {
      throw new IllegalArgumentException("more than " + BATCH_MAX + " entries at once");
    }
    return write(new IndexCall.RemoveEvents(outbox, List.copyOf(sequences)));
  }

  @Override
  public CompletionStage<Void> add(String outbox, Event event) {
    return write(new IndexCall.AddEvent(outbox, EventCodec.encode(event)));
  }

  @Override
  public CompletionStage<Void> purge(String outbox) {
    return read(view -> view.get(OutboxRow.sequence()).map(OutboxRow::decodeSequence).orElse(0L))
        .thenCompose(last -> repeat(new IndexCall.PurgeOutbox(outbox, last)));
  }

  @Override
  public CompletionStage<Void> settle(String outbox, long dropped) {
    return write(new IndexCall.SettleDrops(outbox, dropped));
  }

  @Override
  public CompletionStage<Backlog> backlog(String outbox) {
    return read(view -> OutboxReads.row(view, outbox))
        .thenApply(row -> row.map(OutboxRow::backlog).orElseGet(() -> Backlog.none(outbox)));
  }

  @Override
  public CompletionStage<List<Backlog>> backlogs() {
    return read(ReplicatedOutboxes::backlogs);
  }

  private static List<Backlog> backlogs(IndexView view) {
    return OutboxReads.rows(view).stream()
        .map(OutboxRow::backlog)
        .filter(backlog -> !OutboxDecisions.isOfListeners(backlog.outbox()))
        .toList();
  }

  @Override
  public Registration onAdded(Consumer<String> listener) {
    return watchers.onAdded(listener);
  }

  @Override
  public Registration follow(String outbox, Consumer<Entry> listener) {
    return watchers.follow(outbox, listener);
  }

  /**
   * On the leader, drops the events that are too old or have no target. Blocks.
   *
   * @param trusted the time; empty while the clock is in doubt
   */
  public void trim(Optional<Instant> trusted) {
    if (!leads()) {
      return;
    }
    for (var outbox : rows.read(view -> due(view, trusted))) {
      repeat(new IndexCall.TrimOutbox(outbox)).toCompletableFuture().join();
    }
  }

  /** Whether there is any outbox, also one of listeners. Blocks. */
  public boolean exist() {
    return !rows.read(OutboxReads::rows).isEmpty();
  }

  /** The backlogs with their bounds, without those of listeners. Blocks. */
  public List<BoundedBacklog> bounded() {
    return rows.read(
        view ->
            backlogs(view).stream()
                .map(of -> new BoundedBacklog(of, bounds.of(view, of.outbox())))
                .toList());
  }

  private List<String> due(IndexView view, Optional<Instant> trusted) {
    return OutboxReads.rows(view).stream()
        .filter(
            row -> OutboxDecisions.needsTrim(row, bounds.of(view, row.backlog().outbox()), trusted))
        .map(row -> row.backlog().outbox())
        .toList();
  }

  /** Repeats a call until it changes nothing. */
  private CompletionStage<Void> repeat(IndexCall.Write call) {
    var done = new CompletableFuture<Void>();
    repeat(call, done);
    return done;
  }

  private void repeat(IndexCall.Write call, CompletableFuture<Void> done) {
    leader
        .apply(call)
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
    return leader.apply(call).thenAccept(changed -> {});
  }

  private <R> CompletionStage<R> read(Function<IndexView, R> reader) {
    try {
      return CompletableFuture.supplyAsync(() -> rows.read(reader), readers);
    } catch (RejectedExecutionException full) {
      return CompletableFuture.failedStage(new StoreException(Failure.BUSY));
    }
  }

  /** Waits for the reads in progress. */
  @Override
  public void close() {
    readers.close();
  }
}
