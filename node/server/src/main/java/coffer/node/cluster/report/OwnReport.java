package coffer.node.cluster.report;

import coffer.node.peer.PeerRefusal;
import coffer.node.peer.route.WireJson;
import coffer.stage.StageFailure;
import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * This node's report, built on a thread that does nothing else. Building takes locks of many parts,
 * for which neither a request nor the port between nodes may wait. All who ask meanwhile share the
 * next report. Safe for use by several threads.
 */
public final class OwnReport {
  /** The age up to which a report is reused: a little less than two ticks of the monitor. */
  static final Duration REUSED_MAX = Duration.ofMillis(450);

  /** The same for a report that {@linkplain Edition#repeats repeats} the one before it. */
  static final Duration REPEATED_MAX = Duration.ofMillis(950);

  private final Supplier<NodeReport> source;
  private final Executor thread;
  private final LongSupplier nanoTime;
  private volatile Built last;
  private final AtomicLong changes = new AtomicLong();

  @GuardedBy("this")
  private @Nullable CompletableFuture<NodeReport> next;

  /**
   * A report, with the answers that have been made of it.
   *
   * @param text its JSON without the figures
   * @param repeated whether it repeats the one before it
   */
  private record Built(
      Edition edition,
      String text,
      boolean repeated,
      long begunNanos,
      Map<Edition.Form, byte[]> answers) {
    Built followedBy(NodeReport report, long nanos) {
      var nextText = WireJson.text(ReportFigures.replace(report, _ -> 0));
      var next = new Edition(edition.number() + (nextText.equals(text) ? 0 : 1), report);
      return new Built(next, nextText, next.repeats(edition), nanos, new ConcurrentHashMap<>());
    }

    NodeReport report() {
      return edition.report();
    }

    byte[] answerTo(String query) {
      return answers.computeIfAbsent(edition.formFor(query), edition::answer);
    }
  }

  /**
   * Builds the first report on the caller's thread.
   *
   * @param nanoTime a monotonic clock
   */
  public OwnReport(Supplier<NodeReport> source, Executor thread, LongSupplier nanoTime) {
    this.source = source;
    this.thread = thread;
    this.nanoTime = nanoTime;
    // The first number is random, so that no edition from before a restart passes for a new one.
    var first =
        new Edition(ThreadLocalRandom.current().nextLong(1, Long.MAX_VALUE / 2), source.get());
    // Its text is left out, because the first use of JSON would hold up the start.
    last = new Built(first, "", false, nanoTime.getAsLong(), new ConcurrentHashMap<>());
  }

  public NodeReport last() {
    return last.report();
  }

  /** The number of reports that did not repeat the one before them. */
  public long changes() {
    return changes.get();
  }

  /** Whether the last report is as old as that of a slow node. */
  public boolean isStale() {
    return isOlder(last, Recency.SLOW_AFTER);
  }

  private boolean isOlder(Built built, Duration age) {
    return nanoTime.getAsLong() - built.begunNanos() >= age.toNanos();
  }

  /**
   * Has a new report built, unless the last one can be reused.
   *
   * @param current whether a report still has the news that other nodes must learn at once
   */
  public void renewUnless(Predicate<NodeReport> current) {
    if (!isReusable(last, current)) {
      var _ = fresh();
    }
  }

  private boolean isReusable(Built built, Predicate<NodeReport> current) {
    return !isOlder(built, built.repeated() ? REPEATED_MAX : REUSED_MAX)
        && current.test(built.report());
  }

  /**
   * Answers the question that every node asks each second, with the last report if that can be
   * reused. So the number of reports that a node builds does not grow with the cluster.
   *
   * @param current as for {@link #renewUnless}
   */
  public CompletionStage<byte[]> answerRoutinely(String query, Predicate<NodeReport> current) {
    var built = last;
    return isReusable(built, current)
        ? CompletableFuture.completedStage(built.answerTo(query))
        : answerAfresh(query);
  }

  /** A report that is begun after this call. */
  public CompletionStage<NodeReport> fresh() {
    var coming = new CompletableFuture<NodeReport>();
    synchronized (this) {
      if (next != null) {
        return next;
      }
      next = coming;
    }
    try {
      thread.execute(() -> build(coming));
    } catch (RejectedExecutionException closed) {
      coming.completeExceptionally(closed);
    }
    return coming;
  }

  private void build(CompletableFuture<NodeReport> coming) {
    synchronized (this) {
      next = null;
    }
    try {
      long begun = nanoTime.getAsLong();
      var report = source.get();
      last = last.followedBy(report, begun);
      if (!last.repeated()) {
        changes.incrementAndGet();
      }
      coming.complete(report);
    } catch (RuntimeException failed) {
      coming.completeExceptionally(failed);
    }
  }

  /** Answers with a {@link #fresh} report as plain JSON. */
  public CompletionStage<byte[]> answerAfresh() {
    return answerAfresh("");
  }

  private CompletionStage<byte[]> answerAfresh(String query) {
    return fresh()
        .thenApply(_ -> last.answerTo(query))
        .exceptionallyCompose(
            failed ->
                CompletableFuture.failedStage(
                    StageFailure.cause(failed) instanceof RejectedExecutionException
                        ? PeerRefusal.UNAVAILABLE.because("it is stopping")
                        : failed));
  }
}
