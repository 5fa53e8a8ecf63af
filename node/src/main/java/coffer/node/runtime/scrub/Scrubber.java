package coffer.node.runtime.scrub;

import coffer.kms.stage.Reason;
import coffer.node.runtime.pace.Pacing;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A scrub on a thread of its own. */
public final class Scrubber implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(Scrubber.class);

  /** A read of a failing disk may hang. */
  private static final Duration STOP_MAX = Duration.ofSeconds(5);

  private final Setup setup;
  private final Scrubbed items;
  private final ScrubPasses passes;
  private final Thread thread;

  /**
   * @param name of what is scrubbed; the position is kept in the file {@code scrub-NAME}
   * @param folder of that file; empty to begin anew at each start
   * @param first the wait after the start, unless the pause is shorter
   * @param pause the least rest between two passes
   */
  public record Setup(String name, Optional<Path> folder, Duration first, Duration pause) {}

  private Scrubber(Setup setup, Scrubbed items, Pacing pacing, InstantSource clock) {
    this.setup = setup;
    this.items = items;
    passes = new ScrubPasses(setup, items, pacing, clock, System::nanoTime);
    thread = Thread.ofPlatform().daemon().name("coffer-scrub-" + setup.name()).unstarted(this::run);
  }

  /** Reads the saved position, and goes on from there in the background. */
  public static Scrubber start(Setup setup, Scrubbed items, Pacing pacing, InstantSource clock) {
    var scrubber = new Scrubber(setup, items, pacing, clock);
    scrubber.thread.start();
    return scrubber;
  }

  /** Never blocks. */
  public ScrubProgress progress() {
    return passes.progress();
  }

  private void run() {
    try {
      measure();
      Thread.sleep(Math.min(setup.first().toMillis(), setup.pause().toMillis()));
      while (true) {
        Thread.sleep(passes.step());
      }
    } catch (InterruptedException closing) {
      // Not interrupted again, since that would close the file.
      passes.save();
    }
  }

  /** The progress of a pass that goes on is known from the start. */
  private void measure() {
    try {
      if (progress().pass().isPresent()) {
        items.size().ifPresent(passes::planFor);
      }
    } catch (RuntimeException failed) {
      LOG.debug("cannot measure {} yet: {}", setup.name(), Reason.of(failed));
    }
  }

  /** Stops, and saves the position. Blocks. */
  @Override
  public void close() {
    thread.interrupt();
    try {
      thread.join(STOP_MAX);
    } catch (InterruptedException stopping) {
      Thread.currentThread().interrupt();
    }
  }
}
