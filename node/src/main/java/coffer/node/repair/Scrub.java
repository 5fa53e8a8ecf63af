package coffer.node.repair;

import coffer.node.blob.disk.LocalBlobs;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The periodic scrub of local blobs, which verifies the checksums on disk. */
public final class Scrub implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(Scrub.class);
  private static final Duration FIRST = Duration.ofMinutes(1);

  private final LocalBlobs local;
  private final RateLimit limit;
  private final Blobs blobs;
  private final BiConsumer<String, CopyVerdict> verdicts;
  private final InstantSource clock;
  private final ScheduledExecutorService thread =
      Executors.newSingleThreadScheduledExecutor(
          Thread.ofPlatform().name("coffer-scrub").daemon().factory());
  private volatile Optional<Instant> last = Optional.empty();

  /** The blobs to read. */
  @FunctionalInterface
  public interface Blobs {
    /** Visits each once. Blocks. */
    void forEach(Visitor visitor) throws InterruptedException;
  }

  /** The reader of a blob. */
  @FunctionalInterface
  public interface Visitor {
    void visit(String blobId) throws InterruptedException;
  }

  /** A scrub whose findings go to {@code copies}. */
  public Scrub(
      LocalBlobs local, Blobs blobs, long bytesPerSecond, LocalCopies copies, InstantSource clock) {
    this(
        local,
        blobs,
        new RateLimit(bytesPerSecond, System::nanoTime, RateLimit.Sleeper.THREAD),
        copies::record,
        clock);
  }

  /**
   * @param damaged receives complete blobs with a missing or changed chunk
   */
  Scrub(LocalBlobs local, RateLimit limit, Consumer<String> damaged, InstantSource clock) {
    this(
        local,
        allOf(local),
        limit,
        (blobId, verdict) -> {
          if (verdict instanceof CopyVerdict.Damaged) {
            damaged.accept(blobId);
          }
        },
        clock);
  }

  private Scrub(
      LocalBlobs local,
      Blobs blobs,
      RateLimit limit,
      BiConsumer<String, CopyVerdict> verdicts,
      InstantSource clock) {
    this.local = local;
    this.blobs = blobs;
    this.limit = limit;
    this.verdicts = verdicts;
    this.clock = clock;
  }

  /** All complete blobs of a disk. */
  static Blobs allOf(LocalBlobs local) {
    return visitor -> {
      for (var blob : local.blobs().toCompletableFuture().join().entrySet()) {
        if (blob.getValue() > 0) {
          visitor.visit(blob.getKey());
        }
      }
    };
  }

  /** Starts soon, with a pause between two passes. */
  public void start(Duration pause) {
    var first = Math.min(FIRST.toMillis(), pause.toMillis());
    thread.scheduleWithFixedDelay(
        this::guardedPass, first, pause.toMillis(), TimeUnit.MILLISECONDS);
  }

  /** The start of the last completed pass. */
  public Optional<Instant> last() {
    return last;
  }

  private void guardedPass() {
    try {
      var begun = clock.instant();
      pass();
      last = Optional.of(begun);
    } catch (InterruptedException closing) {
      Thread.currentThread().interrupt();
    } catch (RuntimeException failed) {
      LOG.warn("the scrub failed and will be retried: {}", failed.toString());
    }
  }

  /** Reads each blob once. Blocks. */
  void pass() throws InterruptedException {
    blobs.forEach(
        blobId -> {
          if (!local.isOpen(blobId)) {
            verdicts.accept(blobId, CopyVerdict.of(local, blobId, limit));
          }
        });
  }

  @Override
  public void close() {
    thread.shutdownNow();
  }
}
