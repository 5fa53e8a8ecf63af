package coffer.store.event.queue;

import coffer.store.event.Entry;
import coffer.store.event.EventMessage;
import coffer.store.event.Outboxes;
import coffer.store.event.Queue;
import coffer.store.event.Sequences;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;

/**
 * The messages as the node that leads the outboxes serves them, with visibility in its memory.
 * Whatever is forgotten there, or known to another node, is only delivered once more.
 */
public final class LeasedMessages implements Messages {
  /** What SQS allows one queue. */
  private static final int LEASES_OF_ACCOUNT_MAX = 120_000;

  private static final int LEASES_MAX = 300_000;

  /** After which a queue without hidden messages forgets how often each was received. */
  static final Duration IDLE = Duration.ofMinutes(15);

  private static final class InUse {
    private final Leases leases = new Leases();
    private long lastReceive;
  }

  private final Outboxes outboxes;
  private final InstantSource clock;
  private final LongSupplier nanoTime;
  private final LeaseBudget budget;
  private final Map<String, InUse> queues = new ConcurrentHashMap<>();

  /**
   * @param nanoTime a monotonic clock
   */
  public LeasedMessages(Outboxes outboxes, InstantSource clock, LongSupplier nanoTime) {
    this(outboxes, clock, nanoTime, new LeaseBudget(LEASES_OF_ACCOUNT_MAX, LEASES_MAX));
  }

  LeasedMessages(
      Outboxes outboxes, InstantSource clock, LongSupplier nanoTime, LeaseBudget budget) {
    this.outboxes = outboxes;
    this.clock = clock;
    this.nanoTime = nanoTime;
    this.budget = budget;
  }

  @Override
  public Received receive(String queue, int limit, int hiddenSeconds) {
    return with(
        queue,
        used -> {
          used.lastReceive = now();
          long delivery = ThreadLocalRandom.current().nextLong();
          var terms = new Leases.Terms(delivery, clock.millis(), now(), hiddenSeconds);
          return new Batch(queue, used.leases, terms, limit).fill();
        });
  }

  /** The messages of one call. */
  private final class Batch {
    private final String queue;
    private final Leases leases;
    private final Leases.Terms terms;
    private final int limit;
    private final List<Message> messages = new ArrayList<>();

    Batch(String queue, Leases leases, Leases.Terms terms, int limit) {
      this.queue = queue;
      this.leases = leases;
      this.terms = terms;
      this.limit = limit;
    }

    Received fill() {
      leases.expire(terms.now());
      int counted = leases.size();
      addReturned(true);
      // The budget still counts those that have just turned out to be gone.
      int room = budget.room(Queue.accountIn(queue)) + counted - leases.size();
      int wanted = Math.min(room, limit - messages.size());
      if (wanted > 0) {
        outboxes
            .read(queue, leases.cursor(), wanted)
            .toCompletableFuture()
            .join()
            .forEach(this::add);
      }
      addReturned(false);
      return new Received(messages, room == 0);
    }

    private void addReturned(boolean aheadOfNew) {
      var next = leases.nextReturned(aheadOfNew);
      while (next.isPresent() && messages.size() < limit) {
        entryAt(queue, leases, next.get()).ifPresent(this::add);
        next = leases.nextReturned(aheadOfNew);
      }
    }

    private void add(Entry entry) {
      var lease = leases.grant(entry.sequence(), terms);
      messages.add(
          new Message(
              lease.receipt(),
              EventMessage.aws(entry),
              entry.event().time().toEpochMilli(),
              lease.receives(),
              lease.firstReceivedMillis()));
    }
  }

  /** Reads an entry. If it was purged or has expired, all up to the next one are forgotten. */
  private Optional<Entry> entryAt(String queue, Leases leases, long sequence) {
    var found = outboxes.read(queue, sequence - 1, 1).toCompletableFuture().join();
    leases.forget(
        sequence, found.isEmpty() ? Sequences.endOf(sequence) : found.getFirst().sequence());
    return found.stream().filter(entry -> entry.sequence() == sequence).findFirst();
  }

  @Override
  public List<Extended> extend(String queue, List<Extension> extensions) {
    return with(
        queue, used -> extensions.stream().map(each -> used.leases.extend(each, now())).toList());
  }

  @Override
  public void delete(String queue, List<Long> sequences) {
    outboxes.remove(queue, sequences).toCompletableFuture().join();
    change(queue, used -> sequences.forEach(used.leases::forget));
  }

  @Override
  public void purge(String queue) {
    outboxes.purge(queue).toCompletableFuture().join();
    change(queue, used -> forgetBeforeFirst(queue, used.leases));
  }

  @Override
  public Counts count(String queue) {
    int hidden =
        with(
            queue,
            used -> {
              forgetBeforeFirst(queue, used.leases);
              return used.leases.expire(now());
            });
    long entries = outboxes.backlog(queue).toCompletableFuture().join().entries();
    return new Counts(Math.max(0, entries - hidden), Math.min(hidden, entries));
  }

  private void forgetBeforeFirst(String queue, Leases leases) {
    if (leases.size() > 0) {
      leases
          .cursor()
          .ranges()
          .forEach(range -> entryAt(queue, leases, Sequences.before(range) + 1));
    }
  }

  /** Frees the memory of idle queues, and that of all on a node that no longer leads. */
  public void sweep() {
    for (var queue : queues.keySet()) {
      change(
          queue,
          used -> {
            boolean idle = now() - used.lastReceive >= IDLE.toMillis();
            if (!outboxes.leads() || idle && used.leases.expire(now()) == 0) {
              used.leases.forget(0, Long.MAX_VALUE);
              queues.remove(queue);
            }
          });
    }
  }

  private void change(String queue, Consumer<InUse> step) {
    with(
        queue,
        used -> {
          step.accept(used);
          return used;
        });
  }

  /** Runs a step alone on its queue, and keeps the budget. */
  private <R> R with(String queue, Function<InUse, R> step) {
    while (true) {
      var used = queues.computeIfAbsent(queue, id -> new InUse());
      synchronized (used) {
        // A sweep may have come between.
        if (used.equals(queues.get(queue))) {
          int before = used.leases.size();
          try {
            return step.apply(used);
          } finally {
            budget.add(Queue.accountIn(queue), used.leases.size() - before);
          }
        }
      }
    }
  }

  private long now() {
    return Math.floorDiv(nanoTime.getAsLong(), 1_000_000);
  }
}
