package coffer.node.index.outbox;

import coffer.kms.ring.KeyRing;
import coffer.node.index.call.IndexCalls;
import coffer.node.index.database.IndexRows;
import coffer.node.index.decision.OutboxReads;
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

/** The outboxes in this node's replica of one group. */
public final class ReplicatedOutboxes implements Outboxes, AutoCloseable {
  private static final int READERS = 2;
  private static final int READS_WAITING_MAX = 4096;

  private final IndexRows rows;
  private final OutboxWrites writes;
  private final BooleanSupplier leads;
  private final Bounds bounds;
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
   * @param targets the node's copy of the key ring; empty if that is among these rows
   */
  public ReplicatedOutboxes(
      String group,
      IndexRows rows,
      IndexCalls calls,
      BooleanSupplier leads,
      Optional<KeyRing> targets) {
    this.rows = rows;
    this.leads = leads;
    writes = new OutboxWrites(calls, group);
    bounds =
        new Bounds(targets.<TargetRows>map(TargetRows.Copy::new).orElseGet(TargetRows.Own::new));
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
    return writes.remove(outbox, sequences);
  }

  @Override
  public CompletionStage<Void> add(String outbox, Event event) {
    return writes.add(outbox, event);
  }

  @Override
  public CompletionStage<Void> purge(String outbox) {
    return read(OutboxReads::lastSequence).thenCompose(last -> writes.purge(outbox, last));
  }

  @Override
  public CompletionStage<Void> settle(String outbox, long dropped) {
    return writes.settle(outbox, dropped);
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
      writes.trim(outbox).toCompletableFuture().join();
    }
  }

  /** Whether there is any outbox, also one of listeners. Blocks. */
  public boolean exist() {
    return !rows.read(OutboxReads::rows).isEmpty();
  }

  /** The backlogs with their bounds, without those of listeners. Blocks. */
  public List<BoundedBacklog> bounded() {
    return rows.read(view -> withBounds(view, backlogs(view)));
  }

  /** Backlogs of another group, with the bounds of their targets. Blocks. */
  List<BoundedBacklog> withBounds(List<Backlog> backlogs) {
    return rows.read(view -> withBounds(view, backlogs));
  }

  private List<BoundedBacklog> withBounds(IndexView view, List<Backlog> backlogs) {
    return backlogs.stream()
        .map(of -> new BoundedBacklog(of, bounds.of(view, of.outbox())))
        .toList();
  }

  private List<String> due(IndexView view, Optional<Instant> trusted) {
    return OutboxReads.rows(view).stream()
        .filter(
            row -> OutboxDecisions.needsTrim(row, bounds.of(view, row.backlog().outbox()), trusted))
        .map(row -> row.backlog().outbox())
        .toList();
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
