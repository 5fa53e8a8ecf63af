package coffer.http.event.webhook;

import coffer.http.event.webhook.Window.Line;
import coffer.stage.Reason;
import coffer.store.event.Entry;
import coffer.store.event.Outboxes;
import coffer.store.event.Webhook;
import coffer.worker.CrashCounts;
import coffer.worker.CrashCounts.Attempt;
import coffer.worker.DeferredException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The delivery of one outbox while this node leads. First attempts and repeated ones have a {@link
 * Breaker} each: an endpoint that is down is only probed, and events that it keeps refusing do not
 * slow new ones. Times are monotonic nanoseconds. For one thread, which it blocks while it reads.
 */
final class Delivery implements AutoCloseable {
  private record Answer(Line line, Breaker breaker, Attempt attempt, @Nullable Throwable failure) {}

  private final Outboxes outboxes;
  private final String outbox;
  private final BiFunction<Webhook, Entry, CompletionStage<Void>> post;
  private final DeliveryCounts counts;
  private final Function<String, Attempt> begin;
  private final Runnable wake;
  private final Window window = new Window();
  private final Breaker firsts = new Breaker();
  private final Breaker repeats = new Breaker();
  private final Acknowledgements delivered;
  private final Queue<Answer> answers = new ConcurrentLinkedQueue<>();

  /** By account, so that the events of one that keep ending the node do not suspend the others. */
  private final Map<String, Attempt> attempts = new HashMap<>();

  /** The accounts whose events are passed over: they stay in the outbox, and fill no window. */
  private final Set<String> deferred = new HashSet<>();

  private boolean unread = true;
  private long pausedAt;
  private long pauseNanos;

  /**
   * @param begin begins the attempt at the events of an account, as {@link CrashCounts#begin} does
   * @param wake asks for another {@link #advance}, from any thread
   */
  Delivery(
      Outboxes outboxes,
      String outbox,
      BiFunction<Webhook, Entry, CompletionStage<Void>> post,
      DeliveryCounts counts,
      Function<String, Attempt> begin,
      Runnable wake) {
    this.outboxes = outboxes;
    this.outbox = outbox;
    this.post = post;
    this.counts = counts;
    this.begin = begin;
    this.wake = wake;
    this.delivered = new Acknowledgements(outboxes, outbox);
  }

  /** Notes that the outbox may have new entries. */
  void entriesAdded() {
    unread = true;
  }

  /** Whether it knows of entries that it has not read yet. */
  boolean isBehind() {
    return unread;
  }

  /** Whether nothing waits for its time. */
  boolean isIdle() {
    return window.isEmpty() && delivered.isEmpty();
  }

  /** Takes the answers that have come, and sends what may be sent now. */
  void advance(Webhook webhook, long now) {
    takeAnswers(now);
    delivered.remove(now, false);
    sendAll(webhook, now);
    if (read(now)) {
      sendAll(webhook, now);
      wake.run();
    }
  }

  /** Sends no more; true once all answers have come and are acknowledged. */
  boolean finish(long now) {
    takeAnswers(now);
    delivered.remove(now, true);
    return requests() == 0 && delivered.isEmpty();
  }

  /** Whether events that it has passed over may be sent by now, which takes a new delivery. */
  boolean isOutdated() {
    return List.copyOf(deferred).stream().anyMatch(account -> attempt(account).isPresent());
  }

  @Override
  public void close() {
    attempts.values().forEach(Attempt::close);
  }

  private void takeAnswers(long now) {
    for (var answer = answers.poll(); answer != null; answer = answers.poll()) {
      answer.breaker.ended();
      if (answer.failure == null) {
        firsts.reset();
        repeats.reset();
        counts.delivered();
        acknowledge(answer.line, answer.attempt::progressed, now);
      } else {
        var failure = PostException.of(answer.failure);
        if (answer.breaker == repeats || !failure.isAboutEvent()) {
          answer.breaker.trip(now);
        }
        if (failure.pause().toNanos() > pauseLeft(now)) {
          pausedAt = now;
          pauseNanos = failure.pause().toNanos();
        }
        answer.attempt.outlived();
        counts.failed(failure.reason());
        window.failed(answer.line, now);
      }
    }
  }

  /** The rest of the pause that the endpoint has asked for. Other answers do not end it. */
  private long pauseLeft(long now) {
    return pauseNanos == 0 ? 0 : Math.max(0, pauseNanos - (now - pausedAt));
  }

  private void acknowledge(Line line, Runnable whenRemoved, long now) {
    delivered.add(line.sequence(), whenRemoved, now);
    window.done(line);
  }

  private boolean read(long now) {
    int wanted = window.wanted();
    if (!unread || wanted == 0) {
      return false;
    }
    var entries = outboxes.read(outbox, window.cursor(), wanted).toCompletableFuture().join();
    for (var entry : entries) {
      if (deferred.contains(entry.event().bucket().account())) {
        window.cursor().pass(entry.sequence());
      } else {
        window.add(entry, now);
      }
    }
    unread = entries.size() == wanted;
    return !entries.isEmpty();
  }

  private void sendAll(Webhook webhook, long now) {
    // Repeated requests may all hang, so they get only half of the connections.
    int repeatsMax = Math.max(1, webhook.concurrency() / 2);
    while (requests() < webhook.concurrency() && !delivered.isFull() && pauseLeft(now) == 0) {
      boolean mayRepeat = repeats.requests() < repeatsMax && repeats.admits(now);
      var rested = mayRepeat ? window.takeRested(now) : Optional.<Line>empty();
      var line = rested.or(() -> firsts.admits(now) ? window.takeNew() : Optional.empty());
      if (line.isEmpty()) {
        return;
      }
      send(webhook, line.get(), rested.isPresent() ? repeats : firsts, now);
    }
  }

  private void send(Webhook webhook, Line line, Breaker breaker, long now) {
    Optional<Entry> entry;
    try {
      entry = line.entry(now).or(() -> stored(line.sequence()));
    } catch (RuntimeException unreadable) {
      window.failed(line, now);
      throw unreadable;
    }
    if (entry.isEmpty()) {
      window.done(line);
    } else if (!webhook.admits(entry.get().event().bucket().account())) {
      counts.withheld(entry.get().event().bucket().account());
      acknowledge(line, () -> {}, now);
    } else {
      post(webhook, line, entry.get(), breaker);
    }
  }

  private void post(Webhook webhook, Line line, Entry entry, Breaker breaker) {
    var account = entry.event().bucket().account();
    var attempt = deferred.contains(account) ? Optional.<Attempt>empty() : attempt(account);
    if (attempt.isEmpty()) {
      window.done(line);
      return;
    }
    breaker.begun();
    post.apply(webhook, entry)
        .whenComplete(
            (done, failure) -> {
              answers.add(new Answer(line, breaker, attempt.get(), failure));
              wake.run();
            });
  }

  private Optional<Attempt> attempt(String account) {
    try {
      return Optional.of(attempts.computeIfAbsent(account, begin));
    } catch (DeferredException refusal) {
      deferred.add(account);
      counts.deferred(Reason.of(refusal));
      return Optional.empty();
    }
  }

  /** Empty if the entry has expired or was purged. */
  private Optional<Entry> stored(long sequence) {
    return outboxes.read(outbox, sequence - 1, 1).toCompletableFuture().join().stream()
        .filter(entry -> entry.sequence() == sequence)
        .findFirst();
  }

  private int requests() {
    return firsts.requests() + repeats.requests();
  }
}
