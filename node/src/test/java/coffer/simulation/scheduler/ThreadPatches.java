package coffer.simulation.scheduler;

import coffer.simulation.jvm.Before;
import coffer.simulation.jvm.Internals;
import coffer.simulation.jvm.Replace;
import coffer.simulation.jvm.hook.Hooks;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.time.Instant;
import java.util.Collection;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Delayed;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.ForkJoinTask;
import java.util.concurrent.Future;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Hands the JDK's threads and timers to the {@link Scheduler}. Locks, queues, futures and thread
 * pools are built on these, and so run unchanged. A platform thread is never started: a virtual
 * thread runs its code, and gets its interrupts.
 */
public final class ThreadPatches {
  private static final Field STAND_IN = Internals.field(Thread.class, Internals.ATTACHMENT);

  private static final Method EXECUTE = Internals.method(ForkJoinTask.class, "doExec", 0);

  private ThreadPatches() {}

  @Replace("java.lang.ThreadBuilders#newVirtualThread")
  static Thread newVirtualThread(
      Object scheduler, String name, int characteristics, Runnable task) {
    return SimulatedProcess.current().newThread(name, task).virtual();
  }

  @Replace("java.lang.VirtualThread#schedule")
  static Future<?> scheduleTimeout(Thread thread, Runnable wake, long delay, TimeUnit unit) {
    return Scheduler.current().after(unit.toNanos(delay), SimulatedProcess.current(), wake);
  }

  @Replace("java.lang.Thread#start")
  static void start(Thread platform) {
    if (RandomPatches.isInClassInitializer()) {
      // The thread would belong to whichever node and run happened to load the class.
      return;
    }
    var thread =
        SimulatedProcess.current().newThread(platform.getName(), () -> runCodeOf(platform));
    thread.standInFor(platform);
    thread.virtual().setUncaughtExceptionHandler(platform.getUncaughtExceptionHandler());
    Internals.set(STAND_IN, platform, thread.virtual());
    thread.virtual().start();
  }

  private static void runCodeOf(Runnable platform) {
    platform.run();
  }

  private static @Nullable Object standIn(@Nullable Thread platform) {
    return platform == null ? null : Internals.get(STAND_IN, platform);
  }

  @Replace("java.lang.Thread#alive")
  static Object isAlive(Thread platform) {
    return standIn(platform) instanceof Thread thread ? thread.isAlive() : Hooks.PROCEED;
  }

  @Replace("java.lang.Thread#threadState")
  static Object state(Thread platform) {
    return standIn(platform) instanceof Thread thread ? thread.getState() : Hooks.PROCEED;
  }

  @Replace("java.lang.Thread#isInterrupted")
  static Object isInterrupted(Thread platform) {
    return standIn(platform) instanceof Thread thread ? thread.isInterrupted() : Hooks.PROCEED;
  }

  @Replace("java.lang.Thread#join(J)")
  static @Nullable Object join(Thread platform, long millis) throws InterruptedException {
    if (standIn(platform) instanceof Thread thread) {
      thread.join(millis);
      return null;
    }
    return Hooks.PROCEED;
  }

  @Before("java.lang.Thread#interrupt")
  static void interrupt(Thread platform) {
    if (standIn(platform) instanceof Thread thread) {
      thread.interrupt();
    }
  }

  @Before("java.util.concurrent.locks.LockSupport#unpark")
  static void unpark(@Nullable Thread platform) {
    if (standIn(platform) instanceof Thread thread) {
      LockSupport.unpark(thread);
    }
  }

  /** An interrupted {@code Object.wait} comes here first; see {@link SimulatedThread#abandon}. */
  @Before("java.lang.VirtualThread#getAndClearInterrupt")
  @SuppressWarnings("ThreadPriorityCheck") // The scheduler drops the thread when it yields.
  static void stopIfDead() {
    if (!SimulatedProcess.current().isAlive()) {
      Thread.yield();
    }
  }

  @Replace({"java.lang.Runtime#halt", "java.lang.Runtime#exit"})
  static void exit() {
    SimulatedProcess.current().kill();
    stopIfDead();
  }

  @Replace("java.lang.Runtime#addShutdownHook")
  static void ignoreShutdownHook() {}

  @Replace("java.util.concurrent.ForkJoinPool#poolSubmit")
  static ForkJoinTask<?> submit(ForkJoinPool pool, boolean signal, ForkJoinTask<?> task) {
    if (task instanceof CompletableFuture.AsynchronousCompletionTask
        && RandomPatches.isInClassInitializer()) {
      Internals.call(EXECUTE, task);
    } else {
      SimulatedProcess.current().spawn(() -> Internals.call(EXECUTE, task));
    }
    return task;
  }

  /** These tasks are the timeouts and delays of {@code CompletableFuture}. */
  @Replace("java.util.concurrent.ForkJoinPool#scheduleDelayedTask")
  static ForkJoinTask<?> schedule(ForkJoinPool pool, ForkJoinTask<?> task) {
    long delayNanos = ((Delayed) task).getDelay(TimeUnit.NANOSECONDS);
    SimulatedProcess.current().spawnAfter(delayNanos, () -> Internals.call(EXECUTE, task));
    return task;
  }

  @Replace("java.util.stream.AbstractPipeline#parallel")
  static Object staySequential(Object stream) {
    return stream;
  }

  @Replace("java.util.Collection#parallelStream")
  static Stream<?> sequentialStream(Collection<?> collection) {
    return collection.stream();
  }

  /** The original is shut down by the garbage collector, at a moment that no seed decides. */
  @Replace("java.util.concurrent.Executors#newSingleThreadExecutor(L")
  static ExecutorService singleThread(ThreadFactory threads) {
    return Executors.newFixedThreadPool(1, threads);
  }

  @Replace("java.time.Clock#currentInstant")
  static Instant now() {
    return SimulatedProcess.current().wallClock();
  }
}
