package coffer.node.object.lifecycle;

import coffer.kms.ring.Bookmarks;
import coffer.node.peer.placement.BucketHome;
import coffer.stage.Reason;
import coffer.store.bucket.Bucket;
import coffer.worker.CrashCounts;
import coffer.worker.DeferredException;
import coffer.worker.Worker;
import coffer.worker.Workers;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The execution of the buckets' lifecycle configurations. At each interval it begins a {@link
 * BucketPass} in every bucket that has none and does not rest. Unfinished passes take turns, a page
 * each, and long ones save their positions. It is idempotent, so that several nodes may run it. For
 * one thread at a time; blocks.
 */
final class LifecycleRun {
  static final Duration SAVE_INTERVAL = Duration.ofSeconds(30);

  /** Keeps saves rare also when very many buckets take turns. */
  static final int SAVE_PAGES_MIN = 16;

  /** The rest after a pass, so that idle buckets are read at 1,000 entries a second at most. */
  private static final Duration REST_PER_ENTRY = Duration.ofMillis(1);

  /** Of the documents of large buckets whose passes take turns. Further ones wait for those. */
  static final long OPEN_LENGTH_MAX = 2 << 20;

  private static final Duration PAUSE_MAX = Duration.ofSeconds(10);
  private static final Logger LOG = LoggerFactory.getLogger(LifecycleRun.class);

  private final AccountBuckets buckets;
  private final Predicate<Bucket> ours;
  private final LifecycleSettings settings;
  private final Supplier<Optional<Instant>> trusted;
  private final LongSupplier nanoTime;
  private final Bookmarks<Position> saved;
  private final CrashCounts crashes;
  private final LifecycleProgress progress;

  /** By the name of the bucket. */
  private final Map<String, Unfinished> unfinished = new LinkedHashMap<>();

  /** The ends of rests on the monotonic clock, by {@link Position#rules}. */
  private final Map<String, Long> resting = new HashMap<>();

  /** The passes in memory whose buckets are large, by name. */
  private final Map<String, Unfinished> large = new HashMap<>();

  private long surveyedAt;
  private Duration lead = Duration.ZERO;

  /** A pass that has not ended. */
  private final class Unfinished {
    Position position;

    /** Empty until the bucket has been looked up again. */
    Optional<BucketPass> pass = Optional.empty();

    long savedAt = nanoTime.getAsLong();
    int unsavedPages;

    /** Whether its bucket is large, and its pass has had to leave the memory. */
    boolean evicted;

    /** Whether it waits to be resumed, after an outage. */
    boolean waiting;

    Unfinished(Position position) {
      this.position = position;
    }
  }

  /**
   * @param ours the buckets that this node is responsible for now
   * @param trusted the time; empty while nothing may expire
   */
  LifecycleRun(
      AccountBuckets buckets,
      Predicate<Bucket> ours,
      LifecycleSettings settings,
      Supplier<Optional<Instant>> trusted,
      LongSupplier nanoTime,
      Bookmarks<Position> saved,
      CrashCounts crashes,
      LifecycleProgress progress) {
    this.buckets = buckets;
    this.ours = ours;
    this.settings = settings;
    this.trusted = trusted;
    this.nanoTime = nanoTime;
    this.saved = saved;
    this.crashes = crashes;
    this.progress = progress;
    var skipped = settings.interval().minus(Workers.firstPause(settings.interval()));
    this.surveyedAt = nanoTime.getAsLong() - skipped.toNanos();
  }

  /** The pause between two runs. */
  Duration pause() {
    return min(settings.interval(), PAUSE_MAX);
  }

  /** Like {@link #run()}, but looks at all buckets at once if the clock's lead has changed. */
  void run(Duration presentLead) {
    if (!presentLead.equals(lead)) {
      lead = presentLead;
      resting.clear();
      surveyedAt = nanoTime.getAsLong() - settings.interval().toNanos();
    }
    run();
  }

  /** Works until no pass can go on, or the thread is interrupted. */
  void run() {
    long resumedAt = resume();
    do {
      if (hasPassed(PAUSE_MAX, resumedAt)) {
        resumedAt = resume();
      }
      if (mayGoOn() && hasPassed(settings.interval(), surveyedAt)) {
        survey();
      }
      for (var name : List.copyOf(unfinished.keySet())) {
        turn(name);
      }
    } while (mayGoOn() && unfinished.values().stream().anyMatch(each -> !each.waiting));
  }

  private boolean mayGoOn() {
    return !Thread.currentThread().isInterrupted() && trusted.get().isPresent();
  }

  private boolean hasPassed(Duration time, long since) {
    return nanoTime.getAsLong() - since >= time.toNanos();
  }

  /** Takes up the passes that an outage, a restart or a change of leader has cut short. */
  private long resume() {
    unfinished.values().forEach(each -> each.waiting = false);
    for (var name : saved.names()) {
      saved
          .find(name)
          .ifPresentOrElse(
              position -> unfinished.putIfAbsent(name, new Unfinished(position)),
              () -> saved.remove(name));
    }
    return nanoTime.getAsLong();
  }

  /** Most buckets end with their first page, and so never take up memory together. */
  private void survey() {
    long now = nanoTime.getAsLong();
    resting.values().removeIf(until -> until - now <= 0);
    try {
      buckets.forEach(
          outline ->
              outline.lifecycle().isPresent() && buckets.index().leads(BucketHome.group(outline)),
          this::begin);
    } catch (RuntimeException failed) {
      Worker.recordFailure(failed);
      LOG.warn("lifecycle cannot list the buckets: {}", Reason.of(failed));
    }
    surveyedAt = nanoTime.getAsLong();
  }

  private void begin(Bucket bucket) {
    if (bucket.lifecycle().isEmpty() || !ours.test(bucket)) {
      return;
    }
    var start = Position.start(bucket);
    if (!resting.containsKey(start.rules()) && !unfinished.containsKey(bucket.name())) {
      unfinished.put(bucket.name(), new Unfinished(start));
      turn(bucket.name());
    }
  }

  private void turn(String name) {
    var work = unfinished.get(name);
    var now = trusted.get();
    if (work == null || work.waiting || now.isEmpty() || Thread.currentThread().isInterrupted()) {
      return;
    }
    try (var attempt = crashes.begin(work.position.rules(), "the lifecycle of bucket " + name)) {
      if (step(name, work, now.get())) {
        attempt.progressed();
      }
    } catch (RuntimeException failed) {
      Worker.recordFailure(failed);
      work.pass = Optional.empty();
      work.waiting =
          failed instanceof DeferredException deferred
              ? !deferred.isSuspended()
              : Deletions.isOutage(failed);
      if (!work.waiting) {
        // From the start next time: a page that cannot be read must not block those before it.
        LOG.warn("lifecycle of bucket {}: {}", name, Reason.of(failed));
        forget(name);
      }
    }
    progress.unfinished(unfinished.size());
  }

  /** Returns whether the pass has ended or was saved, so that a restart would not repeat this. */
  private boolean step(String name, Unfinished work, Instant now) {
    // A clock that was set back voids what the pass has taken for due.
    work.pass = work.pass.filter(pass -> !now.isBefore(pass.due().now()));
    boolean leads = buckets.index().leads(work.position.group());
    if (leads && work.pass.isEmpty()) {
      if (work.evicted && !hasRoom()) {
        return false;
      }

      work.pass = open(name, work.position, now);
    }
    if (!leads || work.pass.isEmpty()) {
      unfinished.remove(name);
      return false;
    }
    var pass = work.pass.get();
    if (!pass.step()) {
      work.pass = Optional.empty();
      return false;
    }
    work.position = pass.position();
    Worker.recordPosition("bucket " + name);
    if (pass.ended()) {
      rest(work.position);
      forget(name);
    } else if (++work.unsavedPages >= SAVE_PAGES_MIN && hasPassed(SAVE_INTERVAL, work.savedAt)) {
      saved.save(name, work.position);
      work.savedAt = nanoTime.getAsLong();
      work.unsavedPages = 0;
    }
    if (!pass.ended() && pass.bucket().isLarge()) {
      large.remove(name);
      work.evicted = !hasRoom();
      if (work.evicted) {
        work.pass = Optional.empty();
      } else {
        large.put(name, work);
      }
    }
    return pass.ended() || work.unsavedPages == 0;
  }

  private boolean hasRoom() {
    large
        .entrySet()
        .removeIf(
            each ->
                each.getValue().pass.isEmpty()
                    || !each.getValue().equals(unfinished.get(each.getKey())));
    return large.values().stream()
            .mapToLong(each -> each.pass.orElseThrow().bucket().documentLength())
            .sum()
        < OPEN_LENGTH_MAX;
  }

  /** A pass under the present configuration; empty if this node has none to make. */
  private Optional<BucketPass> open(String name, Position position, Instant now) {
    var index = buckets.index();
    var found =
        index
            .findBucket(name)
            .toCompletableFuture()
            .join()
            .filter(bucket -> bucket.lifecycle().isPresent());
    if (found.isEmpty()) {
      saved.remove(name);
    }
    return found
        .filter(ours)
        .map(
            bucket ->
                new BucketPass(
                    new Deletions(index, bucket, progress),
                    new DueRules(settings.day(), now),
                    position.isIn(bucket) ? position : Position.start(bucket)));
  }

  private void rest(Position end) {
    var rest = min(REST_PER_ENTRY.multipliedBy(end.kept()), settings.day());
    if (rest.compareTo(settings.interval()) > 0) {
      resting.put(end.rules(), nanoTime.getAsLong() + rest.toNanos());
    }
  }

  private void forget(String name) {
    unfinished.remove(name);
    saved.remove(name);
  }

  private static Duration min(Duration one, Duration other) {
    return one.compareTo(other) < 0 ? one : other;
  }
}
