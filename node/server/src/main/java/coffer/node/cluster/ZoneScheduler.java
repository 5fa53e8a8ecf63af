package coffer.node.cluster;

import com.typesafe.config.Config;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import org.apache.pekko.actor.Cancellable;
import org.apache.pekko.actor.LightArrayRevolverScheduler;
import org.apache.pekko.event.LoggingAdapter;
import scala.concurrent.ExecutionContext;
import scala.concurrent.duration.FiniteDuration;

/**
 * The scheduler of a zone's actor system. Gossip, the leader's actions and the retries of sharding
 * share one short interval, so that nodes join and leave quickly. They have nothing to do while the
 * cluster is settled, and then run only every {@value #RESTING_TURNS} intervals. Heartbeats have
 * another interval, and are never delayed.
 *
 * <p>Public with a public constructor, since Pekko instantiates it by class name.
 */
public final class ZoneScheduler extends LightArrayRevolverScheduler {
  static final int RESTING_TURNS = 10;

  private static final ExecutionContext SAME_THREAD = ExecutionContext.fromExecutor(Runnable::run);

  private final long shortNanos;
  private volatile BooleanSupplier settled = () -> false;

  public ZoneScheduler(Config settings, LoggingAdapter log, ThreadFactory threads) {
    super(settings, log, threads);
    shortNanos = settings.getDuration("pekko.cluster.gossip-interval").toNanos();
  }

  /** Sets the test of whether the cluster is settled; it must not block. */
  void restWhile(BooleanSupplier condition) {
    settled = condition;
  }

  @Override
  public Cancellable scheduleOnce(FiniteDuration delay, Runnable task, ExecutionContext executor) {
    if (delay.toNanos() != shortNanos || !settled.getAsBoolean()) {
      return super.scheduleOnce(delay, task, executor);
    }
    var resting = new Resting(delay, task, executor);
    resting.awaitTurn();
    return resting;
  }

  /** A task that looks after each interval, on the scheduler's thread, whether it must run. */
  private final class Resting implements Cancellable {
    private final FiniteDuration interval;
    private final Runnable task;
    private final ExecutionContext executor;
    private final AtomicBoolean over = new AtomicBoolean();
    private volatile boolean cancelled;
    private int turns;

    Resting(FiniteDuration interval, Runnable task, ExecutionContext executor) {
      this.interval = interval;
      this.task = task;
      this.executor = executor;
    }

    void awaitTurn() {
      ZoneScheduler.super.scheduleOnce(interval, this::takeTurn, SAME_THREAD);
    }

    private void takeTurn() {
      if (++turns < RESTING_TURNS && !over.get() && settled.getAsBoolean()) {
        awaitTurn();
      } else if (over.compareAndSet(false, true)) {
        executor.execute(task);
      }
    }

    @Override
    public boolean cancel() {
      boolean inTime = over.compareAndSet(false, true);
      if (inTime) {
        cancelled = true;
      }
      return inTime;
    }

    @Override
    public boolean isCancelled() {
      return cancelled;
    }
  }
}
