package coffer.node.backup.replication;

import coffer.kms.stage.Reason;
import coffer.store.bucket.Bucket;
import coffer.store.event.Entry;
import coffer.store.event.Outboxes;
import coffer.store.replication.Outcome;
import coffer.store.replication.Progress;
import coffer.store.replication.Progress.Scan;
import coffer.store.replication.ReplicationConfiguration;
import coffer.store.replication.ReplicationRule;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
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
  private static final int REASON_CHARS_MAX = 1500;

  private final Replicator.Parts parts;
  private final String outbox;
  private final LocalBucket source;
  private final Optional<Comparison> comparison;
  private final Sender sender;
  private final BooleanSupplier isCurrent;
  private final ExecutorService threads =
      Executors.newThreadPerTaskExecutor(Thread.ofVirtual().name("replication").factory());
  private final Semaphore wakes = new Semaphore(0);
  private final Queue<Long> delivered = new ConcurrentLinkedQueue<>();
  private final AtomicInteger open = new AtomicInteger();
  private final AtomicLong refusals = new AtomicLong();
  private final AtomicBoolean stranded = new AtomicBoolean();
  private volatile String lastRefusal = "";
  private volatile int windowSize = 1;
  private boolean marked;

  /**
   * @param isCurrent whether the site and the rules are still those that it was given; blocks
   */
  Lane(
      Replicator.Parts parts,
      Link link,
      String outbox,
      Bucket bucket,
      ReplicationConfiguration configuration,
      Optional<ReplicationRule> rule,
      BooleanSupplier isCurrent) {
    this.isCurrent = isCurrent;
    this.parts = parts;
    this.outbox = outbox;
    source = new LocalBucket(bucket, parts.objects(), parts.streams());
    comparison = rule.map(own -> new Comparison(configuration, own));
    sender = new Sender(link, source, configuration, rule, this);
  }

  void start() {
    threads.execute(
        () -> {
          try {
            work();
          } catch (RuntimeException failure) {
            fail(failure);
          } finally {
            stop();
          }
        });
  }

  Bucket bucket() {
    return source.bucket();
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
    long after = 0;
    long busy = System.nanoTime();
    long removed = busy;
    while (System.nanoTime() - busy < IDLE.toNanos()) {
      wakes.drainPermits();
      int room = windowSize - open.get();
      var entries = room > 0 ? read(after, room) : List.<Entry>of();
      // Asked after the read, so that no change goes by settings that had ended before it was made.
      if (!entries.isEmpty() && !isCurrent.getAsBoolean()) {
        return;
      }
      for (var entry : entries) {
        after = entry.sequence();
        open.incrementAndGet();
        watch(window.add(entry.event().key(), () -> deliver(entry)));
      }
      if (open.get() > 0 || !delivered.isEmpty() || !scan.isDone()) {
        busy = System.nanoTime();
      }
      if (System.nanoTime() - removed > REMOVAL_INTERVAL.toNanos()) {
        removeDelivered();
        removed = System.nanoTime();
        if (scan.isDone()) {
          scan = CompletableFuture.runAsync(this::scanIfDue, threads);
          watch(scan);
        }
      }
      Waits.on(() -> wakes.tryAcquire(REMOVAL_INTERVAL.toMillis(), TimeUnit.MILLISECONDS));
    }
  }

  private List<Entry> read(long after, int limit) {
    return Waits.of(parts.outboxes().read(outbox, after, limit));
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
    // An earlier bucket of the same name has taken its versions with it.
    if (entry.event().bucket().id().equals(bucket().id())) {
      sender.run(Task.of(entry.event()));
    }
    delivered.add(entry.sequence());
    if (open.decrementAndGet() <= windowSize / 2) {
      wake();
    }
  }

  /** Refusals and discards are stored first, so that an empty outbox never hides one. */
  private void removeDelivered() {
    while (!delivered.isEmpty()) {
      var sequences = new ArrayList<Long>();
      while (sequences.size() < Outboxes.BATCH_MAX && !delivered.isEmpty()) {
        sequences.add(delivered.remove());
      }
      if (refusals.get() > 0) {
        save(UnaryOperator.identity());
      }
      if (stranded.getAndSet(false)) {
        markStranded();
      }
      Waits.of(parts.outboxes().remove(outbox, sequences));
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
    long more = refusals.getAndSet(0);
    UnaryOperator<Progress> counted =
        stored -> change.apply(more > 0 ? stored.withRefusals(more, lastRefusal) : stored);
    Waits.of(parts.progress().update(bucket(), outbox, counted));
    return parts.progress().of(bucket(), outbox);
  }

  private void scanIfDue() {
    var progress = parts.progress().of(bucket(), outbox);
    var backlog = Waits.of(parts.outboxes().backlog(outbox));
    var resync = progress.resync();
    if (comparison.isPresent() && resync != null && !resync.finished()) {
      scanner(true).run(resync, at -> at.equals(save(stored -> stored.withResync(at)).resync()));
    } else if (backlog.dropped() > backlog.settled()) {
      var from = Optional.ofNullable(progress.catchUp()).orElse(Scan.begin(backlog.dropped()));
      if (comparison.isPresent()) {
        scanner(false).run(from, at -> !save(stored -> stored.withCatchUp(at)).isResyncing());
      } else {
        markStranded();
      }
      if (comparison.isEmpty() || parts.progress().of(bucket(), outbox).catchUp() == null) {
        Waits.of(parts.outboxes().settle(outbox, from.id()));
      }
    } else if (comparison.isPresent()) {
      parts.stranded().dueSearch(bucket(), progress).ifPresent(id -> search(id, progress));
    }
  }

  private void search(long id, Progress progress) {
    var from = Optional.ofNullable(progress.search()).filter(begun -> begun.id() == id);
    scanner(false)
        .run(
            from.orElse(Scan.begin(id)),
            at -> !save(stored -> stored.withSearch(at)).isResyncing());
  }

  private Scanner scanner(boolean comparesBoth) {
    return new Scanner(source, sender, comparison.orElseThrow(), new Window(threads), comparesBoth);
  }

  @Override
  public void ended(Outcome outcome) {
    Waits.of(parts.outcomes().apply(bucket(), outcome));
  }

  @Override
  public void discarded() {
    stranded.set(true);
  }

  @Override
  public void refused(String key, String reason) {
    var text = key + ": " + reason;
    lastRefusal = text.substring(0, Math.min(text.length(), REASON_CHARS_MAX));
    if (refusals.getAndIncrement() == 0) {
      LOG.warn("{} has refused a version; see coffer replication status", outbox);
    }
  }

  @Override
  public void interrupted(String reason) {
    parts.outages().accept(outbox, reason);
  }
}
