package coffer.node.storage.repair;

import coffer.node.peer.partition.Catalogue;
import coffer.node.runtime.pace.Pacing;
import coffer.node.runtime.pace.Throttle;
import coffer.node.runtime.scrub.ScrubProgress;
import coffer.node.runtime.scrub.Scrubbed;
import coffer.node.runtime.scrub.Scrubber;
import coffer.node.storage.disk.LocalBlobs;
import coffer.worker.Workers;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import java.util.function.Supplier;

/** The periodic scrub of local blobs, which verifies the checksums on disk. */
public final class Scrub implements AutoCloseable {
  private static final Duration FIRST = Duration.ofMinutes(1);

  private final Scrubbed blobs;
  private final Pacing pacing;
  private final Optional<Path> data;
  private final InstantSource clock;
  private volatile Optional<Scrubber> running = Optional.empty();

  /**
   * A scrub whose findings go to {@code copies}.
   *
   * @param catalogue of {@code local}; asked only when the scrub has begun
   * @param data the data folder, for the position; empty to begin anew at each start
   */
  public Scrub(
      LocalBlobs local,
      Supplier<Catalogue> catalogue,
      LocalCopies copies,
      Pacing pacing,
      Optional<Path> data,
      InstantSource clock) {
    blobs =
        new ScrubbedBlobs(
            local,
            catalogue,
            (piece, verdict) -> {
              copies.record(piece, verdict);
              if (copies.damageList().isIncomplete()) {
                copies.damageList().scrubbed(clock.instant(), last());
              }
            });
    this.pacing = pacing;
    this.data = data;
    this.clock = clock;
  }

  /**
   * Starts soon, where it stopped.
   *
   * @param pause the least rest between two passes
   */
  public void start(Duration pause, Workers workers) {
    var setup = new Scrubber.Setup("blobs", data, FIRST, pause);
    running = Optional.of(Scrubber.start(setup, blobs, pacing, clock, workers));
  }

  /** The start of the last completed pass. */
  public Optional<Instant> last() {
    return progress().last();
  }

  public ScrubProgress progress() {
    return running.map(Scrubber::progress).orElse(ScrubProgress.NONE);
  }

  /**
   * Reads each blob once, at full speed and beside the schedule. Blocks.
   *
   * @return the number of blobs
   */
  public long pass() throws InterruptedException {
    long count = 0;
    var page = blobs.next(Optional.empty());
    while (!page.isEmpty()) {
      for (var blob : page) {
        blob.verify(Throttle.NONE);
        count += ((ScrubbedBlobs.Row) blob).pieces().size();
      }
      page = blobs.next(Optional.of(page.getLast().name()));
    }
    return count;
  }

  @Override
  public void close() {
    running.ifPresent(Scrubber::close);
  }
}
