package coffer.node.runtime.scrub;

import coffer.node.runtime.pace.Pacing;
import coffer.node.runtime.pace.Throttle;
import coffer.node.runtime.pace.Work;
import coffer.stage.Reason;
import coffer.worker.Worker;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The passes of one scrub, step by step. One thread steps; any may ask for the {@link #progress}.
 */
final class ScrubPasses {
  private static final Logger LOG = LoggerFactory.getLogger(ScrubPasses.class);

  /** A kill repeats so much work at most, and one item. */
  private static final long SAVE_MS = 10_000;

  /** The wait after a failure, and the longest without a look at the period, which may change. */
  static final long WAIT_MS_MAX = 10_000;

  /** An item that cannot be read must not keep all later ones from being read. */
  private static final int ATTEMPTS_MAX = 30;

  private final Scrubber.Setup setup;
  private final Scrubbed items;
  private final Pacing pacing;
  private final InstantSource clock;
  private final LongSupplier nanoTime;
  private final Optional<PositionFile> file;
  private ScrubPosition position;
  private ScrubPosition saved;
  private Scrubbed.Size size = new Scrubbed.Size(0, 0);
  private long agedAtMs;
  private boolean dueAtStart;
  private int attempts;

  ScrubPasses(
      Scrubber.Setup setup,
      Scrubbed items,
      Pacing pacing,
      InstantSource clock,
      LongSupplier nanoTime) {
    this.setup = setup;
    this.items = items;
    this.pacing = pacing;
    this.clock = clock;
    this.nanoTime = nanoTime;
    file = setup.folder().map(data -> new PositionFile(data.resolve("scrub-" + setup.name())));
    position = file.flatMap(PositionFile::read).orElse(ScrubPosition.NEW);
    saved = position;
    agedAtMs = steadyMs();
    dueAtStart = plan().dueAtStart(clock.millis());
  }

  /** Reads the next few items if that is due; returns how long to wait before the next step. */
  Duration step() throws InterruptedException {
    try {
      return Duration.ofMillis(Math.min(WAIT_MS_MAX, work()));
    } catch (RuntimeException failed) {
      Worker.recordFailure(failed);
      if (attempts <= 1) {
        LOG.warn("the scrub of {} failed and will be retried: {}", setup.name(), Reason.of(failed));
      }
      return Duration.ofMillis(Math.min(WAIT_MS_MAX, setup.pause().toMillis()));
    }
  }

  private long work() throws InterruptedException {
    var known = items.size();
    if (known.isEmpty()) {
      pacing.scrubNeeds(setup.name(), 0);
      return setup.pause().toMillis();
    }
    var plan = planFor(known.get());
    if (!dueAtStart && plan.restLeftMs() > 0) {
      return plan.restLeftMs();
    }
    dueAtStart = false;
    pacing.scrubNeeds(setup.name(), plan.needed());
    var pass = passUnderWay();
    var page = items.next(pass.after());
    if (page.isEmpty()) {
      end();
    } else {
      var throttle = pacing.throttle(Work.SCRUB);
      throttle.take(0);
      for (var item : page) {
        read(item, pass, throttle);
      }
    }
    return 0;
  }

  private void read(Scrubbed.Item item, ScrubPosition.Pass pass, Throttle throttle)
      throws InterruptedException {
    // What is written during a pass is left to the next, or steady writes would never let it end.
    long written = item.written().toEpochMilli();
    if (written <= pass.begunAt() || written > clock.millis()) {
      if (++attempts <= ATTEMPTS_MAX) {
        item.verify(throttle);
      } else {
        LOG.warn("the scrub of {} skips {}, which it cannot read", setup.name(), item.name());
      }
    }
    attempts = 0;
    if (passed(item)) {
      save();
    }
  }

  /** Returns whether it is time to save. */
  private synchronized boolean passed(Scrubbed.Item item) {
    position = aged().past(item.name(), ScrubPlan.weight(1, item.bytes()));
    return position.ageMs() - saved.ageMs() >= SAVE_MS;
  }

  private synchronized ScrubPosition.Pass passUnderWay() {
    if (position.pass().isEmpty()) {
      position = aged().begun(clock.millis());
    }
    return position.pass().orElseThrow();
  }

  private void end() {
    synchronized (this) {
      position = aged().ended(clock.millis(), size.bytes());
    }
    pacing.scrubNeeds(setup.name(), 0);
    save();
  }

  /** Saves the position, unless next to nothing has happened. Blocks. */
  void save() {
    ScrubPosition now;
    synchronized (this) {
      now = aged();
      long older = now.ageMs() - saved.ageMs();
      if (older < SAVE_MS && now.equals(saved.older(older))) {
        return;
      }
      saved = now;
    }
    file.ifPresent(kept -> kept.write(now));
  }

  synchronized ScrubProgress progress() {
    var plan = plan();
    long last = position.last().begunAt();
    return new ScrubProgress(
        position.pass().map(pass -> new ScrubProgress.Pass(plan.percent(), plan.secondsLeft())),
        plan.behind(),
        last == 0 ? Optional.empty() : Optional.of(Instant.ofEpochMilli(last)));
  }

  /** Sets the size of all items. */
  synchronized ScrubPlan planFor(Scrubbed.Size now) {
    size = now;
    return plan();
  }

  private ScrubPlan plan() {
    return new ScrubPlan(
        aged(), ScrubPlan.weight(size.items(), size.bytes()), pacing.limits(), setup.pause());
  }

  private ScrubPosition aged() {
    long now = steadyMs();
    position = position.older(now - agedAtMs);
    agedAtMs = now;
    return position;
  }

  private long steadyMs() {
    return TimeUnit.NANOSECONDS.toMillis(nanoTime.getAsLong());
  }
}
