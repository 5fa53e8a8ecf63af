package coffer.node.lab;

import coffer.kms.ring.KeyRing.Row;
import coffer.kms.ring.KeyRing.Write;
import coffer.node.index.IndexNode;
import coffer.stage.StageFailure;
import coffer.store.Failure;
import coffer.store.StoreException;
import coffer.store.bucket.Bucket;
import coffer.store.event.Outboxes;
import coffer.store.job.JobRows;
import coffer.store.lock.LockChange;
import coffer.store.lock.ObjectLock;
import coffer.store.object.Objects;
import coffer.store.object.Uploads;
import coffer.store.object.WriteCondition;
import coffer.store.session.RevocationRows;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.stream.Gatherers;

/**
 * All that clients have stored, for the reset of a lab. It is deleted by the ordinary calls of the
 * index, which refuses a version whose retention has not ended. Blocks.
 */
record StoreEmptying(IndexNode index, RevocationRows revocations, JobRows jobs, Outboxes outboxes) {
  /** The calls that are under way at a time; they share their flushes. */
  private static final int PAGE = 250;

  /** So many pages bound the work if a client goes on writing. */
  private static final int ROUNDS_MAX = 10_000;

  /** The rows of the key ring that are the store's own, by the beginnings of their IDs. */
  private static final List<String> KEPT =
      List.of(
          "store-key",
          "root-credentials",
          "key-use-start",
          "erasure/",
          "erased/",
          "rekey/root",
          "session-end/");

  /** Deletes all, and returns the names of the buckets. */
  List<String> delete() {
    join(index.regionCaughtUp());
    // Targets go before the objects, so that no receiver hears of the deletions.
    repeat(this::deleteKeyRing);
    repeat(this::deleteJobs);
    var names = new ArrayList<String>();
    repeat(
        () -> {
          var buckets = join(index.index().allBuckets("", PAGE));
          buckets.forEach(bucket -> names.add(bucket.name()));
          buckets.forEach(this::empty);
          return !all(buckets, index.index()::deleteBucket) || buckets.size() == PAGE;
        });
    for (var backlog : join(outboxes.backlogs())) {
      if (backlog.entries() > 0) {
        join(outboxes.purge(backlog.outbox()));
      }
      if (backlog.dropped() > backlog.settled()) {
        join(outboxes.settle(backlog.outbox(), backlog.dropped()));
      }
    }
    return names;
  }

  /** Returns whether a write has met a concurrent one. */
  private boolean deleteKeyRing() {
    var writes = new ArrayList<>(revocations.endOfAll());
    index.keyRing().scan("").stream()
        .filter(row -> KEPT.stream().noneMatch(row.id()::startsWith))
        .forEach(row -> writes.add(deletion(row)));
    return !writes.stream()
        .gather(Gatherers.windowFixed(PAGE))
        .allMatch(page -> join(index.keyRing().write(page)));
  }

  private boolean deleteJobs() {
    var rows = join(jobs.list("", "", PAGE));
    if (rows.isEmpty()) {
      return false;
    }
    join(jobs.write(rows.stream().map(StoreEmptying::deletion).toList()));
    return true;
  }

  private static Write deletion(Row row) {
    return new Write(row.id(), row.version(), null);
  }

  private void empty(Bucket bucket) {
    var rows = index.index();
    repeat(
        () -> {
          var page = join(rows.listUploads(new Uploads.ListQuery(bucket, "", "", "", "", PAGE)));
          all(page.uploads(), upload -> rows.abortUpload(bucket, upload.key(), upload.uploadId()));
          return page.nextKey().isPresent();
        });
    repeat(() -> bucket.versioning().isEmpty() ? deleteObjects(bucket) : deleteVersions(bucket));
  }

  private boolean deleteObjects(Bucket bucket) {
    var rows = index.index();
    var page = join(rows.list(new Objects.ListQuery(bucket, "", "", "", PAGE, false)));
    all(
        page.objects(),
        one -> rows.delete(bucket, one.key(), Optional.empty(), WriteCondition.NONE));
    return page.next().isPresent();
  }

  private boolean deleteVersions(Bucket bucket) {
    var rows = index.index();
    var query = new Objects.VersionQuery(bucket, "", "", "", Optional.empty(), PAGE);
    var page = join(rows.listVersions(query));
    var held =
        page.versions().stream()
            .filter(
                one -> one.object().filter(of -> ObjectLock.of(of.headers()).isHeld()).isPresent())
            .toList();
    var release = LockChange.ofLegalHold(false);
    all(held, one -> rows.lock(bucket, one.key(), Optional.of(one.versionId()), release));
    all(
        page.versions(),
        one -> rows.delete(bucket, one.key(), Optional.of(one.versionId()), WriteCondition.NONE));
    return page.next().isPresent();
  }

  /** Runs a step for as long as it returns true. */
  private static void repeat(BooleanSupplier step) {
    for (int round = 1; step.getAsBoolean(); round++) {
      if (round == ROUNDS_MAX) {
        throw new StoreException(
            Failure.BUSY, "The store is too large, or is still being written.");
      }
    }
  }

  /** Makes calls side by side, and returns false if a client has filled a bucket meanwhile. */
  private static <T> boolean all(List<T> elements, Function<T, CompletionStage<?>> call) {
    var calls = new ArrayList<CompletableFuture<?>>();
    elements.forEach(one -> calls.add(call.apply(one).toCompletableFuture()));
    boolean whole = true;
    for (var one : calls) {
      try {
        one.join();
      } catch (CompletionException failed) {
        if (!(StageFailure.cause(failed) instanceof StoreException refusal)
            || refusal.failure() != Failure.BUCKET_NOT_EMPTY) {
          throw failed;
        }
        whole = false;
      }
    }
    return whole;
  }

  private static <T> T join(CompletionStage<T> stage) {
    return stage.toCompletableFuture().join();
  }
}
