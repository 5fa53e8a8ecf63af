package coffer.simulation.scheduler;

import coffer.simulation.jvm.Internals;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.Set;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/** The internals of JDK 25's virtual threads that the scheduler needs. */
final class VirtualThreads {
  private static final Class<?> TYPE = Internals.type("java.lang.VirtualThread");
  private static final Method TAKE_LIST =
      Internals.method(TYPE, "takeVirtualThreadListToUnblock", 0);
  private static final Method UNBLOCK = Internals.method(TYPE, "unblock", 0);
  private static final Field NEXT = Internals.field(TYPE, "next");
  private static final Field ON_LIST = Internals.field(TYPE, "onWaitingList");
  private static final Field STATE = Internals.field(TYPE, "state");
  private static final Set<Integer> WAIT_STATES = Set.of(state("WAIT"), state("TIMED_WAIT"));
  private static final Object SENTINEL = new Object();

  static {
    create(Runnable::run, "sentinel", VirtualThreads::waitForEver).start();
  }

  private VirtualThreads() {}

  static Thread create(Executor scheduler, @Nullable String name, Runnable task) {
    return (Thread) Internals.create(TYPE, scheduler, name, 0, task);
  }

  /**
   * Submits the threads whose monitor has become free. The JDK does that on a thread of its own, at
   * a moment that no seed decides. Taking the JVM's list blocks while it is empty, so a sentinel
   * thread is put on it first.
   */
  static void resumeAtMonitors() {
    synchronized (SENTINEL) {
      SENTINEL.notifyAll();
    }
    Thread thread = Internals.call(TAKE_LIST, null);
    while (thread != null) {
      Thread next = Internals.get(NEXT, thread);
      Internals.set(NEXT, thread, null);
      Internals.set(ON_LIST, thread, false);
      Internals.call(UNBLOCK, thread);
      thread = next;
    }
  }

  static boolean isInWaitSet(Thread thread) {
    return WAIT_STATES.contains(Internals.<Integer>get(STATE, thread));
  }

  private static Integer state(String name) {
    return Internals.get(Internals.field(TYPE, name), TYPE);
  }

  private static void waitForEver() {
    synchronized (SENTINEL) {
      try {
        while (true) {
          SENTINEL.wait();
        }
      } catch (InterruptedException unexpected) {
        throw new IllegalStateException(unexpected);
      }
    }
  }
}
