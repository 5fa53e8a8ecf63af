package coffer.node.cluster.status;

import coffer.kms.stage.StageFailure;
import coffer.node.peer.PeerHandler;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * This node's report, built on a thread that does nothing else. Building takes locks of many parts,
 * for which neither a request nor the port between nodes may wait. All who ask meanwhile share the
 * next report. Safe for use by several threads.
 */
public final class OwnReport implements PeerHandler {
  /** The age up to which a report is reused: a little less than two ticks of the monitor. */
  static final Duration REUSED_MAX = Duration.ofMillis(450);

  private final Supplier<NodeStatus> source;
  private final Executor thread;
  private final LongSupplier nanoTime;
  private volatile Built last;

  // Guarded by this.
  private @Nullable CompletableFuture<NodeStatus> next;

  /** A report, with the answers that have been made of it. */
  private record Built(NodeStatus report, long begunNanos, Map<Boolean, Answer> answers) {
    Built(NodeStatus report, long begunNanos) {
      this(report, begunNanos, new ConcurrentHashMap<>());
    }

    Answer answerTo(String query) {
      return answers.computeIfAbsent(
          KnownListeners.areIn(query, report),
          brief -> {
            var json = StatusPage.json(brief ? KnownListeners.omit(report) : report);
            return new Answer.Whole(json.getBytes(StandardCharsets.UTF_8));
          });
    }
  }

  /**
   * Builds the first report on the caller's thread.
   *
   * @param nanoTime a monotonic clock
   */
  public OwnReport(Supplier<NodeStatus> source, Executor thread, LongSupplier nanoTime) {
    this.source = source;
    this.thread = thread;
    this.nanoTime = nanoTime;
    last = new Built(source.get(), nanoTime.getAsLong());
  }

  public NodeStatus last() {
    return last.report();
  }

  /** Whether the last report is as old as that of a slow node. */
  public boolean isStale() {
    return isOlder(last, Presence.SLOW_AFTER);
  }

  private boolean isOlder(Built built, Duration age) {
    return nanoTime.getAsLong() - built.begunNanos() >= age.toNanos();
  }

  /**
   * Has a new report built, unless the last one can be reused.
   *
   * @param current whether a report still has the news that other nodes must learn at once
   */
  public void renewUnless(Predicate<NodeStatus> current) {
    if (!isReusable(last, current)) {
      var _ = fresh();
    }
  }

  private boolean isReusable(Built built, Predicate<NodeStatus> current) {
    return !isOlder(built, REUSED_MAX) && current.test(built.report());
  }

  /**
   * Answers the question that every node asks each second, with the last report if that can be
   * reused. So the number of reports that a node builds does not grow with the cluster.
   *
   * @param current as for {@link #renewUnless}
   */
  public CompletionStage<Answer> answerRoutinely(String query, Predicate<NodeStatus> current) {
    var built = last;
    return isReusable(built, current)
        ? CompletableFuture.completedStage(built.answerTo(query))
        : answerAfresh(query);
  }

  /** A report that is begun after this call. */
  public CompletionStage<NodeStatus> fresh() {
    var coming = new CompletableFuture<NodeStatus>();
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

  private void build(CompletableFuture<NodeStatus> coming) {
    synchronized (this) {
      next = null;
    }
    try {
      long begun = nanoTime.getAsLong();
      var report = source.get();
      last = new Built(report, begun);
      coming.complete(report);
    } catch (RuntimeException failed) {
      coming.completeExceptionally(failed);
    }
  }

  @Override
  public CompletionStage<Answer> handle(Call call) {
    return answerAfresh("");
  }

  private CompletionStage<Answer> answerAfresh(String query) {
    return fresh()
        .thenApply(_ -> last.answerTo(query))
        .exceptionallyCompose(
            failed ->
                StageFailure.cause(failed) instanceof RejectedExecutionException
                    ? CompletableFuture.completedStage(new Answer.Refused(503, "it is stopping"))
                    : CompletableFuture.failedStage(failed));
  }
}
