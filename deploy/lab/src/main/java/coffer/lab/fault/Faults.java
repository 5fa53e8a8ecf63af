package coffer.lab.fault;

import coffer.lab.cluster.NodeNetwork.Undo;
import coffer.lab.cluster.Reason;
import java.io.IOException;
import java.time.Clock;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** The faults of a lab, which end after their time or their requests, or when they are healed. */
public final class Faults implements AutoCloseable {
  private static final int UNDER_WAY_MAX = 1000;

  private final Beginning beginning;
  private final Consumer<InjectedFault> listener;
  private final Clock clock;
  private final Map<Integer, Current> current = new LinkedHashMap<>();
  private final ScheduledExecutorService timer =
      Executors.newSingleThreadScheduledExecutor(
          Thread.ofPlatform().daemon().name("lab-faults").factory());
  private int count;

  /** Begins faults; see {@link FaultInjector#begin}. */
  public interface Beginning {
    Optional<Undo> begin(Fault fault) throws IOException;
  }

  private final class Current {
    private final InjectedFault fault;
    private final Undo end;
    private boolean over;

    Current(InjectedFault fault, Undo end) {
      this.fault = fault;
      this.end = end;
    }

    /** Ends it, or waits until whoever else ends it has done so. */
    synchronized void end() throws IOException {
      if (over) {
        return;
      }
      over = true;
      try {
        end.undo();
      } finally {
        remove(fault.number());
        listener.accept(fault.endedAt(clock.instant()));
      }
    }
  }

  /**
   * @param listener is called when a fault has begun, and again when it has ended
   */
  public Faults(Beginning beginning, Consumer<InjectedFault> listener, Clock clock) {
    this.beginning = beginning;
    this.listener = listener;
    this.clock = clock;
  }

  /**
   * Begins a fault and plans its end.
   *
   * @throws IOException if it could not begin
   */
  public InjectedFault inject(Injection injection) throws IOException {
    int number = next();
    var began = clock.instant();
    var end = beginning.begin(injection.fault());
    var fault = new InjectedFault(number, injection, began, Optional.empty());
    if (end.isEmpty()) {
      listener.accept(fault);
      var over = fault.endedAt(clock.instant());
      listener.accept(over);
      return over;
    }
    synchronized (this) {
      current.put(number, new Current(fault, end.get()));
    }
    listener.accept(fault);
    if (end.get() instanceof SelfEnding(var rule)) {
      rule.whenUsedUp(() -> endInTime(number));
    }
    injection
        .duration()
        .ifPresent(
            length ->
                timer.schedule(
                    () -> Thread.ofVirtual().name("fault-end").start(() -> endInTime(number)),
                    length.toMillis(),
                    TimeUnit.MILLISECONDS));
    return fault;
  }

  private synchronized int next() throws IOException {
    if (current.size() >= UNDER_WAY_MAX) {
      throw new IOException("more than " + UNDER_WAY_MAX + " faults at a time");
    }
    return ++count;
  }

  private void endInTime(int number) {
    try {
      end(number);
    } catch (IOException failed) {
      System.out.println("lab: a fault did not end: " + Reason.of(failed));
    }
  }

  /**
   * Ends one fault, unless it is over.
   *
   * @throws IllegalArgumentException if no fault ever had this number
   */
  public void end(int number) throws IOException {
    Current ending;
    synchronized (this) {
      if (number < 1 || number > count) {
        throw new IllegalArgumentException("there is no fault with the number " + number);
      }
      ending = current.get(number);
    }
    if (ending != null) {
      ending.end();
    }
  }

  private synchronized void remove(int number) {
    current.remove(number);
  }

  /** Returns the faults under way, in the order in which they began. */
  public synchronized List<InjectedFault> underWay() {
    return current.values().stream().map(each -> each.fault).toList();
  }

  /**
   * Ends all faults.
   *
   * @throws IOException if one did not end; the others have
   */
  public void endAll() throws IOException {
    var failures = new ArrayList<String>();
    for (var fault : underWay()) {
      try {
        end(fault.number());
      } catch (IOException failed) {
        failures.add(fault.injection() + ": " + Reason.of(failed));
      }
    }
    if (!failures.isEmpty()) {
      throw new IOException("some faults could not be ended: " + String.join("; ", failures));
    }
  }

  /** Plans no more ends. */
  @Override
  public void close() {
    timer.shutdownNow();
  }
}
