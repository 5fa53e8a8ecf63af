package coffer.node.upgrade;

import coffer.node.index.OpenChecksums;
import coffer.node.index.record.SealingProgress;
import coffer.node.object.ChecksumSealing;
import coffer.node.runtime.pace.Throttle;
import coffer.stage.Reason;
import coffer.stage.StageFailure;
import coffer.store.Failure;
import coffer.store.StoreException;
import coffer.store.bucket.Bucket;
import java.time.Duration;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.stream.Gatherers;

/**
 * One pass of a group's leader over its buckets, from the stored position on. A bucket is finished
 * when a snapshot of it has no unsealed checksum. Blocks; used once.
 */
final class SealingPass {
  private static final int CONCURRENCY = 16;
  private static final int WALKS_MAX = 3;
  private static final Duration SAVE_INTERVAL = Duration.ofSeconds(30);
  private static final byte[] FIRST_ROW = {};

  private final OpenChecksums rows;
  private final ChecksumSealing sealing;
  private final Throttle throttle;
  private final BooleanSupplier mayContinue;
  private SealingProgress progress;
  private long savedNanos = System.nanoTime();

  /** Once a bucket is left unfinished, the stored position must stay before it. */
  private boolean complete = true;

  private String lastFailure = "clients keep changing them";

  /** This node is no longer the leader, or a restore has begun. */
  private static final class Preempted extends RuntimeException {}

  SealingPass(
      OpenChecksums rows,
      SealingProgress progress,
      ChecksumSealing sealing,
      Throttle throttle,
      BooleanSupplier mayContinue) {
    this.rows = rows;
    this.progress = progress;
    this.sealing = sealing;
    this.throttle = throttle;
    this.mayContinue = mayContinue;
  }

  /**
   * Returns the stored progress if no row has an unsealed checksum any more. Fails if one could not
   * be sealed.
   */
  Optional<SealingProgress> run() throws InterruptedException {
    try {
      var finished = progress.bucket();
      var from = progress.from();
      for (var next = rows.bucketAfter(finished);
          next.isPresent();
          next = rows.bucketAfter(finished)) {
        complete &= seal(next.get(), finished, from);
        finished = next.get().name();
        from = FIRST_ROW;
      }
      if (!complete) {
        throw new StoreException(
            Failure.UNAVAILABLE, "some checksums are not sealed: " + lastFailure);
      }
      if (rows.areInAnswers()) {
        // The stored replies to recent calls have unsealed checksums. They expire within minutes,
        // and the erasure must come after that.
        requireErasure();
        if (!finished.equals(progress.bucket())) {
          save(progress.at(finished, FIRST_ROW));
        }
        return Optional.empty();
      }
      return Optional.of(progress);
    } catch (Preempted preempted) {
      return Optional.empty();
    }
  }

  /** One damaged row must not leave the other buckets as they are. */
  private boolean seal(Bucket bucket, String before, byte[] from) throws InterruptedException {
    try {
      for (int walks = 0; walks < WALKS_MAX; walks++) {
        walk(bucket, before, walks == 0 ? from : FIRST_ROW);
        if (rows.isSealed(bucket)) {
          return true;
        }
      }
    } catch (Preempted preempted) {
      throw preempted;
    } catch (RuntimeException failure) {
      lastFailure = Reason.of(failure);
    }
    return false;
  }

  private void walk(Bucket bucket, String before, byte[] from) throws InterruptedException {
    var next = Optional.of(from);
    while (next.isPresent()) {
      if (!mayContinue.getAsBoolean()) {
        throw new Preempted();
      }
      if (complete && System.nanoTime() - savedNanos > SAVE_INTERVAL.toNanos()) {
        save(progress.at(before, next.get()));
      }
      var page = rows.page(bucket, next.get());
      throttle.take(page.bytes() + page.found().size() * Throttle.STEP_BYTES_MIN);
      if (!page.found().isEmpty()) {
        requireErasure();
      }
      page.found().stream()
          .gather(Gatherers.mapConcurrent(CONCURRENCY, this::failureOf))
          .forEach(failure -> failure.ifPresent(cause -> lastFailure = Reason.of(cause)));
      next = page.next();
    }
  }

  /** A conflict is not a failure: a client has changed the object, and the next walk rereads it. */
  private Optional<Throwable> failureOf(OpenChecksums.Finding finding) {
    try {
      sealing.seal(finding).toCompletableFuture().join();
      return Optional.empty();
    } catch (RuntimeException failure) {
      return Optional.of(StageFailure.cause(failure))
          .filter(
              cause ->
                  !(cause instanceof StoreException refused
                      && refused.failure() == Failure.CONFLICT));
    }
  }

  /** This is stored before the first change, so that a crash cannot skip the erasure. */
  private void requireErasure() {
    if (!progress.changed()) {
      save(progress.withChanges());
    }
  }

  private void save(SealingProgress next) {
    if (!sealing.index().noteSealing(rows.group(), next).toCompletableFuture().join()) {
      throw new Preempted();
    }
    progress = next;
    savedNanos = System.nanoTime();
  }
}
