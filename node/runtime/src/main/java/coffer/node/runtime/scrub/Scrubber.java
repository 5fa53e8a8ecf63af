package coffer.node.runtime.scrub;

import coffer.node.runtime.pace.Pacing;
import coffer.stage.Reason;
import coffer.worker.Worker;
import coffer.worker.Workers;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The worker of a scrub. */
public final class Scrubber implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(Scrubber.class);

  /** The longest wait for the worker when it stops, because a read of a failing disk may hang. */
  private static final Duration STOP_MAX = Duration.ofSeconds(5);

  private final Setup setup;
  private final Scrubbed items;
  private final ScrubPasses passes;
  private final Worker worker;
  private boolean measured;

  /**
   * @param name of what is scrubbed; the position is kept in the file {@code scrub-NAME}
   * @param folder of that file; empty to begin anew at each start
   * @param first the wait after the start, unless the pause is shorter
   * @param pause the least rest between two passes
   */
  public record Setup(String name, Optional<Path> folder, Duration first, Duration pause) {}

  private Scrubber(
      Setup setup, Scrubbed items, Pacing pacing, InstantSource clock, Workers workers) {
    this.setup = setup;
    this.items = items;
    passes = new ScrubPasses(setup, items, pacing, clock, System::nanoTime);
    worker = workers.add("scrub of " + setup.name(), this::step).atStop(passes::save);
  }

  /** Reads the saved position, and goes on from there in the background. */
  public static Scrubber start(
      Setup setup, Scrubbed items, Pacing pacing, InstantSource clock, Workers workers) {
    var scrubber = new Scrubber(setup, items, pacing, clock, workers);
    scrubber.worker.wake();
    return scrubber;
  }

  /** Never blocks. */
  public ScrubProgress progress() {
    return passes.progress();
  }

  private Duration step() throws InterruptedException {
    var pause = measured ? passes.step() : measure();
    progress().pass().ifPresent(pass -> Worker.recordPosition(pass.percent() + "% of a pass"));
    return pause;
  }

  /**
   * Measures the total size, so that a resumed pass reports its progress at once. Returns the pause
   * before the first step.
   */
  private Duration measure() {
    measured = true;
    try {
      if (progress().pass().isPresent()) {
        items.size().ifPresent(passes::planFor);
      }
    } catch (RuntimeException failed) {
      LOG.debug("cannot measure {} yet: {}", setup.name(), Reason.of(failed));
    }
    return Collections.min(List.of(setup.first(), setup.pause()));
  }

  /** Stops, and saves the position. Blocks. */
  @Override
  public void close() {
    worker.close();
    worker.awaitEnd(STOP_MAX);
  }
}
