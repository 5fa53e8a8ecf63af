package coffer.node.storage.quarantine;

import coffer.node.runtime.clock.Intervals;
import coffer.node.storage.Invariant;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;

/**
 * The search for blobs that no row names, which it hands to the {@link Quarantine}. A crash between
 * a write and its commit leaves them behind, and so does a drive that was away while objects were
 * deleted. Standalone nodes and clusters differ only in how they know that a write is over: see
 * {@link LeftBehind}.
 */
public final class Sweep {
  /** Between two looks while blobs are in quarantine, and always in a cluster. */
  static final Duration INTERVAL = Duration.ofHours(1);

  /** The least pause after a look that failed, or that a backup cut short. */
  static final Duration RETRY = Intervals.seconds(15);

  /** After a look, the next waits so many times as long as that one took. */
  private static final int REST = 9;

  private final Quarantine quarantine;
  private final LeftBehind rule;
  private final Duration delay;
  private final BooleanSupplier held;
  private final InstantSource steady;
  private final AtomicBoolean requested = new AtomicBoolean();
  private final AtomicBoolean drivesChanged = new AtomicBoolean();
  private Instant next;
  private Instant earliest = Instant.MIN;

  private Sweep(Quarantine quarantine, LeftBehind rule, Duration delay, BooleanSupplier held) {
    this.quarantine = quarantine;
    this.rule = rule;
    this.delay = delay;
    this.held = held;
    steady = quarantine.steady();
    // The operator may have put the right index back, and waits for the alert to end.
    next = steady.instant().plus(quarantine.state().paused() ? Duration.ZERO : delay);
    quarantine.local().onServiceChange(() -> drivesChanged.set(true));
  }

  /**
   * The sweep of a node that writes all its blobs itself.
   *
   * @param delay of the look after the start and after a change of the drives
   * @param dates the clock of the blobs' ids
   * @param held whether a backup or restore needs blobs that no row names
   */
  public static Sweep standalone(
      Quarantine quarantine, Duration delay, InstantSource dates, BooleanSupplier held) {
    return new Sweep(quarantine, new BeforeStart(quarantine.local(), dates), delay, held);
  }

  /**
   * The sweep of a node to which others write too.
   *
   * @param grace how long an unreferenced blob may still be committed
   * @param held whether a backup or restore needs blobs that no row names
   */
  public static Sweep inCluster(Quarantine quarantine, Duration grace, BooleanSupplier held) {
    return new Sweep(quarantine, new PastGrace(grace, quarantine.steady()), Duration.ZERO, held);
  }

  /** Asks for a look at once; from any thread. */
  public void request() {
    requested.set(true);
  }

  /** Compares the blobs with the index, if it is time to. Blocks, possibly for hours. */
  public void run() {
    if (quarantine.local().violations().contains(Invariant.QUARANTINE_IS_SERVED)) {
      return;
    }
    var begun = steady.instant();
    if (drivesChanged.getAndSet(false)) {
      rule.drivesChanged();
      // A drive that keeps coming and going must not put off a look that is planned.
      lookBy(begun.plus(delay));
    }
    boolean due = !begun.isBefore(earliest) && (!begun.isBefore(next) || quarantine.isDue());
    if (!(due || requested.get()) || held.getAsBoolean() || !quarantine.canCompare()) {
      return;
    }
    requested.set(false);
    next = begun;
    var least = RETRY;
    try {
      quarantine.sweep(rule, held);
      if (!held.getAsBoolean()) {
        least = Duration.ZERO;
        next = quarantine.state().blobs() > 0 ? steady.instant().plus(INTERVAL) : Instant.MAX;
        rule.again(quarantine.skipped()).map(steady.instant()::plus).ifPresent(this::lookBy);
      }
    } finally {
      var now = steady.instant();
      var rest = Duration.between(begun, now).multipliedBy(REST);
      earliest = now.plus(Collections.max(List.of(rest, least)));
    }
  }

  private void lookBy(Instant latest) {
    next = Collections.min(List.of(next, latest));
  }
}
