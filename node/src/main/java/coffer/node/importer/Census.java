package coffer.node.importer;

import coffer.node.client.listing.Listing;
import coffer.node.client.listing.Version;
import coffer.node.config.StartException;
import coffer.node.importer.report.Progress;
import coffer.node.importer.side.Listings;
import coffer.node.importer.side.SideFailure;
import coffer.worker.Workers;
import java.io.PrintStream;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;

/** The lines of progress, and the count of the source that gives them a total. */
final class Census implements AutoCloseable {
  private static final Duration PERIOD = Duration.ofSeconds(5);

  private final Workers workers = new Workers();

  /** Counts only if the run is not over soon: that lists the source a second time. */
  Census(List<Supplier<Listing>> buckets, Progress progress, PrintStream out) {
    workers
        .once("count of the source", () -> count(buckets, progress))
        .quietly()
        .wakeIn(PERIOD.multipliedBy(2));
    workers.every(
        PERIOD, "progress", () -> out.println("progress: " + progress.line(System.nanoTime())));
  }

  private static void count(List<Supplier<Listing>> buckets, Progress progress) {
    long versions = 0;
    long bytes = 0;
    try {
      for (var bucket : buckets) {
        var listing = bucket.get();
        for (var key = listing.next(); key.isPresent(); key = listing.next()) {
          versions += key.get().versions().size();
          bytes += key.get().versions().stream().mapToLong(Version::size).sum();
        }
      }
      progress.total(versions, bytes);
    } catch (SideFailure | StartException | Listings.Unreadable ended) {
      // The run is over, or meets the same failure and reports it.
    }
  }

  @Override
  public void close() {
    workers.interrupt();
  }
}
