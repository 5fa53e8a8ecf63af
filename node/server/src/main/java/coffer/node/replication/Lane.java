package coffer.node.replication;

import coffer.stage.Reason;
import coffer.store.bucket.Bucket;
import coffer.store.event.Entry;
import coffer.store.event.OutboxCursor;
import coffer.store.event.Outboxes;
import coffer.store.replication.Destination;
import coffer.store.replication.Omission;
import coffer.store.replication.Outcome;
import coffer.store.replication.Progress;
import coffer.store.replication.Progress.Scan;
import coffer.worker.CrashCounts.Attempt;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The work on one outbox, for one state of its site and its bucket: the entries, and beside them
 * the scans. It ends when it has been idle for a while, or fails; {@link Replicator} starts
 * another.
 */
final class Lane implements Sender.Listener {
  private static final Logger LOG = LoggerFactory.getLogger(Lane.class);

  /** Each removal is an entry of the log. */
  private static final Duration REMOVAL_INTERVAL = Duration.ofMillis(200);

  private static final Duration IDLE = Duration.ofSeconds(30);

  /** Saving counts makes every node flush. */
  private static final Duration COUNT_INTERVAL = Duration.ofSeconds(2);

  private final Replicator.Parts parts;
  private final String outbox;
  private final Route route;
  private final Optional<Link> link;
  private final Sender sender;
  private final BooleanSupplier isCurrent;
  private final Resumption resumption;
  private final ExecutorService threads =
      Executors.newThreadPerTaskExecutor(Thread.ofVirtual().name("replication").factory());
  private final Semaphore wakes = new Semaphore(0);
  private final Queue<Long> delivered = new ConcurrentLinkedQueue<>();
  private final AtomicInteger open = new AtomicInteger();
  private final UnsavedCounts counts = new UnsavedCounts();
  private final KeptLocks locks = new KeptLocks();
  private final AtomicBoolean stranded = new AtomicBoolean();
  private volatile long saved = System.nanoTime() - COUNT_INTERVAL.toNanos();
  private volatile int windowSize = 1;
  private boolean marked;

  /**
   * @param link which it closes; empty for a destination in this store
   * @param isCurrent whether the site and the rules are still those that it was given; blocks
   * @param attempt which it closes
   */
  Lane(
      Replicator.Parts parts,
      String outbox,
      Route route,
      Optional<Link> link,
      BooleanSupplier isCurrent,
      Attempt attempt) {
    resumption = new Resumption(attempt);
    this.isCurrent = isCurrent;
    this.parts = parts;
    this.outbox = outbox;
    this.route = route;
    this.link = link;
    sender = new Sender(route, this);
  }

  void start() {
    threads.execute(
        () -> {
          try (resumption) {
            work();
          } catch (RuntimeException failure) {
            fail(failure);
          } finally {
            stop();
          }
        });
  }

  Bucket bucket() {
    return route.source().bucket();
  }

  /** Stops it if its settings have ended, or the site has stopped reading a body. Blocks. */
  void review() {
    if (link.filter(Link::isStalled).isPresent()) {
      interrupted("it has taken no data for " + Link.STALL.toSeconds() + " seconds");
      stop();
    } else if (!isCurrent.getAsBoolean()) {
      stop();
    }
  }

  /** Sets how many entries it works on at once. */
  void resize(int entries) {
    windowSize = entries;
    wake();
  }

  void wake() {
    wakes.release();
  }

  void stop() {
    threads.shutdownNow();
    link.ifPresent(Link::close);
  }

  boolean hasEnded() {
    return threads.isTerminated();
  }

  boolean awaitEnd(Duration time) {
    return Waits.on(() -> threads.awaitTermination(time.toMillis(), TimeUnit.MILLISECONDS));
  }

  private void work() {
    var window = new Window(threads);
    var scan = CompletableFuture.<Void>completedFuture(null);
    var after = new OutboxCursor();
    long busy = System.nanoTime();
    long removed = busy;
    while (System.nanoTime() - busy < IDLE.toNanos()) {
      wakes.drainPermits();
      int room = windowSize - open.get();
      int waiting = locks.waiting();
      var entries = room > 0 ? read(after, room) : List.<Entry>of();
      // Asked after the read, so that no change goes by settings that had ended before it was made.
      if (!entries.isEmpty() && !isCurrent.getAsBoolean()) {
        return;
      }
      for (var entry : entries) {
        after.pass(entry.sequence());
        open.incrementAndGet();
        watch(window.add(entry.event().key(), () -> deliver(entry)));
      }
      // All that the outbox held when these began to wait is in the window, and runs before them.
      if (entries.size() < Math.min(room, Outboxes.BATCH_MAX)) {
        for (var sent : locks.take(waiting)) {
          open.incrementAndGet();
          watch(window.add(sent.version().key(), () -> settle(sent)));
        }
      }
      if (open.get() > 0 || !delivered.isEmpty() || !scan.isDone()) {
        busy = System.nanoTime();
      }
      if (System.nanoTime() - removed > REMOVAL_INTERVAL.toNanos()) {
        removeDelivered();
        removed = System.nanoTime();
        if (scan.isDone()) {
          scan = CompletableFuture.runAsync(this::scanIfDue, threads).thenRun(resumption::scanned);
          watch(scan);
        }
      }
      Waits.on(() -> wakes.tryAcquire(REMOVAL_INTERVAL.toMillis(), TimeUnit.MILLISECONDS));
    }
  }

  private List<Entry> read(OutboxCursor after, int limit) {
    var entries = Waits.of(parts.outboxes().read(outbox, after, limit));
    resumption.read(entries);
    return entries;
  }

  private void watch(CompletableFuture<Void> work) {
    var unused =
        work.whenComplete(
            (done, failure) -> {
              if (failure != null) {
                fail(failure);
              }
            });
  }

  private void fail(Throwable failure) {
    if (!threads.isShutdown()) {
      interrupted(Reason.of(failure));
      stop();
    }
  }

  private void deliver(Entry entry) {
    var task = Task.of(entry.event());
    // An earlier bucket of the same name has taken its versions with it.
    if (entry.event().bucket().id().equals(bucket().id())) {
      sender.run(List.of(task));
    }
    var sent = new KeptLocks.Waiting(entry.sequence(), KeptLocks.Version.of(task));
    if (locks.defer(sent)) {
      leaveWindow();
    } else {
      settle(sent);
    }
  }

  private void settle(KeptLocks.Waiting sent) {
    locks.settle(sent).forEach(this::leftOut);
    delivered.add(sent.sequence());
    leaveWindow();
  }

  private void leaveWindow() {
    if (open.decrementAndGet() <= windowSize / 2) {
      wake();
    }
  }

  /** Counts and discards are stored first, so that an empty outbox never hides one. */
  private void removeDelivered() {
    if (!counts.isEmpty() && System.nanoTime() - saved < COUNT_INTERVAL.toNanos()) {
      return;
    }
    while (!delivered.isEmpty()) {
      var sequences = new ArrayList<Long>();
      while (sequences.size() < Outboxes.BATCH_MAX && !delivered.isEmpty()) {
        sequences.add(delivered.remove());
      }
      if (!counts.isEmpty()) {
        save(UnaryOperator.identity());
      }
      if (stranded.getAndSet(false)) {
        markStranded();
      }
      Waits.of(parts.outboxes().remove(outbox, sequences));
      resumption.removed(sequences);
      if (sequences.size() < Outboxes.BATCH_MAX) {
        return;
      }
    }
  }

  /** Once is enough: a search finds all that the lane will discard. */
  private synchronized void markStranded() {
    while (!marked) {
      marked = Waits.of(parts.stranded().mark(bucket()));
    }
  }

  private synchronized Progress save(UnaryOperator<Progress> change) {
    saved = System.nanoTime();
    var counted = counts.take();
    Waits.of(
        parts.progress().update(bucket(), outbox, stored -> change.apply(counted.apply(stored))));
    return parts.progress().of(bucket(), outbox);
  }

  private Progress saveScan(UnaryOperator<Progress> change) {
    var progress = save(change);
    resumption.scanned();
    return progress;
  }

  private void scanIfDue() {
    var progress = parts.progress().of(bucket(), outbox);
    var backlog = Waits.of(parts.outboxes().backlog(outbox));
    var resync = progress.resync();
    // Asked after the read, so that no resync goes by rules that had ended before its request.
    if (progress.isResyncing() && !isCurrent.getAsBoolean()) {
      stop();
    } else if (route.own().isPresent() && resync != null && !resync.finished()) {
      route.receivers().forget();
      scanner(Optional.of(omission -> counts.leftOut(resync.id(), omission)))
          .run(resync, at -> at.equals(saveScan(stored -> stored.withResync(at)).resync()));
    } else if (backlog.dropped() > backlog.settled()) {
      var from = Optional.ofNullable(progress.catchUp()).orElse(Scan.begin(backlog.dropped()));
      if (route.own().isPresent()) {
        scanner(Optional.empty())
            .run(from, at -> !saveScan(stored -> stored.withCatchUp(at)).isResyncing());
      } else {
        markStranded();
      }
      if (route.own().isEmpty() || parts.progress().of(bucket(), outbox).catchUp() == null) {
        Waits.of(parts.outboxes().settle(outbox, from.id()));
      }
    } else if (route.own().isPresent()) {
      parts.stranded().dueSearch(bucket(), progress).ifPresent(id -> search(id, progress));
    }
  }

  private void search(long id, Progress progress) {
    var from = Optional.ofNullable(progress.search()).filter(begun -> begun.id() == id);
    scanner(Optional.empty())
        .run(
            from.orElse(Scan.begin(id)),
            at -> !saveScan(stored -> stored.withSearch(at)).isResyncing());
  }

  private Scanner scanner(Optional<Consumer<Omission>> resync) {
    return new Scanner(route, sender, new Window(threads), resync);
  }

  private long countedSince() {
    return parts.progress().of(bucket(), outbox).countedSince();
  }

  @Override
  public void leftOut(Omission omission) {
    counts.leftOut(countedSince(), omission);
  }

  @Override
  public void lockKept(Task change, Destination to, Set<Omission> kept) {
    locks.found(KeptLocks.Version.of(change), to, kept);
  }

  @Override
  public void ended(Outcome outcome) {
    Waits.of(parts.outcomes().apply(bucket(), outcome));
    resumption.outlived();
  }

  @Override
  public void discarded() {
    stranded.set(true);
  }

  @Override
  public void refused(String key, String reason) {
    if (counts.refused(countedSince(), key + ": " + reason)) {
      LOG.warn("{} has refused a version; see coffer replication status", outbox);
    }
  }

  @Override
  public void interrupted(String reason) {
    resumption.outlived();
    parts.outages().accept(outbox, reason);
  }
}
