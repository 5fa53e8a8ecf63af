package coffer.kms.service;

import coffer.kms.key.KeyDestruction;
import coffer.kms.key.KeyRingTransaction;
import coffer.kms.key.KmsEnvironment;
import coffer.kms.key.KmsException;
import coffer.kms.ring.KeyMaterial;
import coffer.kms.ring.KeyRecord;
import coffer.kms.ring.KeyRing.Write;
import coffer.kms.ring.KeyState;
import coffer.kms.ring.Stored;
import coffer.stage.StageFailure;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The scheduled work of the key service: automatic rotations, and the deletion of keys whose
 * waiting period is over. Any node may run it at any time, because conditional writes ensure that
 * each task takes effect once.
 */
public final class KeyDeadlines {
  private static final int GRANTS_PER_WRITE = 1000;

  private final KmsEnvironment kms;

  KeyDeadlines(KmsEnvironment kms) {
    this.kms = kms;
  }

  /**
   * Rotates the key material of all enabled keys whose rotation is due.
   *
   * @return the number of rotated keys
   */
  public CompletionStage<Integer> rotateDue(Instant now) {
    return forEach(kms, now, key -> rotationIsDue(key, now), key -> rotation(key, now));
  }

  /**
   * Deletes the keys whose deletion date has passed, including their key material, aliases and
   * grants. Data encrypted under them cannot be recovered. A key that is held waits until the hold
   * ends.
   *
   * @return the number of deleted keys
   */
  public CompletionStage<Integer> deleteDue(Instant now) {
    return destroyEach(kms, now, key -> deletionIsDue(key, now), _ -> true, this::deletion)
        .thenCompose(count -> removeGrantsWithoutKey().thenApply(removed -> count));
  }

  /**
   * Grants are removed after their key, in several writes, since there can be too many for one. A
   * later run continues after a failure.
   */
  private CompletionStage<Boolean> removeGrantsWithoutKey() {
    var removals =
        kms.grants()
            .removalsWithoutKey(
                key -> kms.table().key(key.account(), key.keyId()).isPresent(), GRANTS_PER_WRITE);
    return removals.isEmpty()
        ? CompletableFuture.completedFuture(true)
        : kms.table()
            .write(removals)
            .thenCompose(
                written ->
                    written ? removeGrantsWithoutKey() : CompletableFuture.completedFuture(false));
  }

  private static boolean rotationIsDue(KeyRecord key, Instant now) {
    return key.rotation().enabled()
        && key.state() == KeyState.ENABLED
        && key.rotation().nextMillis() <= now.toEpochMilli();
  }

  private static boolean deletionIsDue(KeyRecord key, Instant now) {
    var date = key.deletionMillis();
    return key.state() == KeyState.PENDING_DELETION && date != null && date <= now.toEpochMilli();
  }

  private List<Write> rotation(Stored<KeyRecord> key, Instant now) {
    var was = key.value().rotation();
    long period = Duration.ofDays(was.periodDays()).toMillis();
    // The key is rotated once, even if several periods have passed while it was disabled.
    long missed = (now.toEpochMilli() - was.nextMillis()) / period;
    var next =
        new KeyRecord.Rotation(true, was.periodDays(), was.nextMillis() + (missed + 1) * period);
    var material =
        kms.materials()
            .generate(key.value().spec(), key.value().arn(), KeyMaterial.Origin.AUTOMATIC);
    return List.of(kms.table().change(key, key.value().rotatedTo(material).withRotation(next)));
  }

  private List<Write> deletion(Stored<KeyRecord> key) {
    var writes = new ArrayList<Write>();
    writes.add(kms.table().removal(key));
    kms.uses().removal(key.value()).ifPresent(writes::add);
    kms.table().aliases(key.value()).forEach(alias -> writes.add(kms.table().removal(alias)));
    return writes;
  }

  /**
   * As {@link #forEach}, for work that may destroy a key. One that is held, or may be, is left to a
   * later run.
   *
   * @param destroys see {@link KeyDestruction#run}
   */
  static CompletionStage<Integer> destroyEach(
      KmsEnvironment kms,
      Instant now,
      Predicate<KeyRecord> due,
      Predicate<KeyRecord> destroys,
      Function<Stored<KeyRecord>, List<Write>> work) {
    CompletionStage<Integer> done = CompletableFuture.completedFuture(0);
    var firstFailure = new AtomicReference<@Nullable KmsException>();
    for (var candidate : kms.table().keysDueAt(now)) {
      if (!due.test(candidate.value())) {
        continue;
      }
      Supplier<Stored<KeyRecord>> find =
          () ->
              kms.table()
                  .key(candidate.value().account(), candidate.value().keyId())
                  .filter(key -> due.test(key.value()))
                  .orElseThrow(
                      () ->
                          new KmsException(
                              KmsException.Code.KMSInvalidStateException,
                              "It is not due any more."));
      done =
          done.thenCompose(
              count ->
                  new KeyDestruction(kms)
                      .run(
                          find,
                          destroys,
                          key -> new KeyRingTransaction.Change<>(work.apply(key), count + 1))
                      .exceptionally(
                          failure -> {
                            if (!(StageFailure.cause(failure) instanceof KmsException refusal)) {
                              throw new CompletionException(StageFailure.cause(failure));
                            }
                            if (refusal.code() != KmsException.Code.KMSInvalidStateException) {
                              firstFailure.compareAndSet(null, refusal);
                            }
                            return count;
                          }));
    }
    return done.thenApply(
        count -> {
          var failure = firstFailure.get();
          if (failure != null) {
            throw failure;
          }
          return count;
        });
  }

  /**
   * Changes all keys for which something is due, each in a transaction of its own.
   *
   * @return the number of changed keys
   */
  private static CompletionStage<Integer> forEach(
      KmsEnvironment kms,
      Instant now,
      Predicate<KeyRecord> due,
      Function<Stored<KeyRecord>, List<Write>> work) {
    CompletionStage<Integer> done = CompletableFuture.completedFuture(0);
    for (var candidate : kms.table().keysDueAt(now)) {
      if (!due.test(candidate.value())) {
        continue;
      }
      var account = candidate.value().account();
      var keyId = candidate.value().keyId();
      done =
          done.thenCompose(
              count ->
                  kms.transaction()
                      .run(
                          () -> {
                            var key = kms.table().key(account, keyId);
                            // Another node may have done it in the meantime, or a client may have
                            // cancelled it.
                            return key.isPresent() && due.test(key.get().value())
                                ? new KeyRingTransaction.Change<>(work.apply(key.get()), count + 1)
                                : KeyRingTransaction.Change.none(count);
                          }));
    }
    return done;
  }
}
