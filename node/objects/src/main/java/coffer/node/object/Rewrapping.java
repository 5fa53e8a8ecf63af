package coffer.node.object;

import coffer.kms.envelope.SealedKey;
import coffer.node.index.ObjectIndex;
import coffer.node.index.record.Extent;
import coffer.node.index.record.NewKeys;
import coffer.node.index.record.ObjectRecord;
import coffer.node.index.record.StreamOwner;
import coffer.node.object.extent.ObjectExtents;
import coffer.stage.StageFailure;
import coffer.store.Failure;
import coffer.store.StoreException;
import coffer.store.bucket.Bucket;
import coffer.store.encryption.ObjectEncryption;
import coffer.store.encryption.SseAlgorithm;
import coffer.store.lock.ObjectLock;
import coffer.store.object.ObjectInfo;
import coffer.store.object.ReencryptionPlan;
import coffer.store.object.Requester;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;

/**
 * The change of an object's KMS key: the data keys of its streams are wrapped under a new sealed
 * key, and the index replaces all of them at once if they fit into a log entry. Begins again if the
 * object changes meanwhile.
 *
 * @param dataKeysLeaked whether the data must be encrypted anew instead. A data key that has leaked
 *     would otherwise pass for a safe one under its new sealed key
 */
record Rewrapping(
    ObjectIndex index,
    StoredStreams streams,
    Bucket bucket,
    String key,
    ObjectEncryption changed,
    Requester requester,
    boolean despiteLock,
    BooleanSupplier dataKeysLeaked) {
  private static final int ATTEMPTS = 5;

  /** Data keys that are wrapped at a time; an object may have 10,000. */
  private static final int AT_ONCE = 64;

  CompletionStage<Optional<ObjectInfo>> run(Optional<String> versionId) {
    return attempt(versionId, ATTEMPTS);
  }

  private CompletionStage<Optional<ObjectInfo>> attempt(Optional<String> versionId, int left) {
    return streams
        .find(index, bucket, key, versionId)
        .thenCompose(
            found ->
                found.isEmpty()
                    ? CompletableFuture.completedFuture(Optional.<ObjectInfo>empty())
                    : withoutData(found.get()).thenCompose(object -> change(object, versionId)))
        .exceptionallyCompose(
            failure ->
                left > 1 && isConflict(failure)
                    ? attempt(versionId, left - 1)
                    : CompletableFuture.failedFuture(StageFailure.cause(failure)));
  }

  private static CompletionStage<ObjectRecord> withoutData(ObjectExtents object) {
    return object
        .map(0, object.count(), page -> page)
        .thenApply(all -> new ObjectRecord(object.info(), all));
  }

  private static boolean isConflict(Throwable failure) {
    return StageFailure.cause(failure) instanceof StoreException refused
        && refused.failure() == Failure.CONFLICT;
  }

  private CompletionStage<Optional<ObjectInfo>> change(
      ObjectRecord object, Optional<String> versionId) {
    requireAsChosen(object.info().encryption());
    if (dataKeysLeaked.getAsBoolean()) {
      return reencrypt(object.info(), versionId);
    }
    return streams
        .wrappingKeys()
        .choose(bucket, key, changed, requester.principal())
        .thenCompose(
            under ->
                wrapped(object.extents(), under, List.of())
                    .thenCompose(keys -> sealChecksums(object, under).thenApply(_ -> keys))
                    .thenCompose(
                        keys ->
                            commit(
                                object,
                                versionId,
                                new NewKeys(
                                    object.extents().stream().map(Extent::wrappedKey).toList(),
                                    changed,
                                    under,
                                    keys))));
  }

  /** The data keys stay, so checksums that are sealed before the move end with the new KMS key. */
  private CompletionStage<Boolean> sealChecksums(ObjectRecord object, SealedKey under) {
    return streams.checksumKeys().seals(under)
            && object.extents().stream().anyMatch(Extent::hasOpenChecksum)
        ? new ChecksumSealing(index, streams, _ -> false).seal(owner(object.info()))
        : CompletableFuture.completedFuture(false);
  }

  /** The index checks the lock before the size, so the pages need no check of their own. */
  private CompletionStage<Optional<ObjectInfo>> commit(
      ObjectRecord object, Optional<String> versionId, NewKeys keys) {
    return index
        .reencrypt(bucket, key, versionId, keys, despiteLock)
        .exceptionallyCompose(
            failure ->
                NewKeys.areTooMany(failure)
                    ? new PagedRewrapping(index, owner(object.info()), object.extents(), keys)
                        .commit()
                        .thenCompose(_ -> index.info(bucket, key, versionId))
                    : CompletableFuture.failedStage(failure));
  }

  private StreamOwner owner(ObjectInfo object) {
    return StreamOwner.of(bucket, object);
  }

  /** The caller chose the new encryption for an object that may have been replaced since. */
  private void requireAsChosen(ObjectEncryption present) {
    if (changed.algorithm() != SseAlgorithm.AWS_KMS_DSSE) {
      present.requireUpdatable();
    } else if (present.algorithm() != SseAlgorithm.AWS_KMS_DSSE) {
      throw new StoreException(Failure.CONFLICT);
    }
    if (!present.userContext().equals(changed.userContext())) {
      throw new StoreException(Failure.CONFLICT);
    }
  }

  private CompletionStage<Optional<ObjectInfo>> reencrypt(
      ObjectInfo object, Optional<String> versionId) {
    if (ObjectLock.of(object.headers()).isInForce(streams.clock().instant())
        && !(despiteLock && object.encryption().algorithm().usesKms())) {
      throw NewKeys.locked();
    }
    var plan =
        new ReencryptionPlan(
            present -> {
              requireAsChosen(present);
              return changed;
            },
            _ -> true,
            requester,
            ReencryptionPlan.Pacer.NONE);
    return CompletableFuture.supplyAsync(
            () -> new Reencryptor(index, streams).reencrypt(owner(object), plan),
            task -> Thread.ofVirtual().name("coffer-reencryption").start(task))
        .thenCompose(_ -> index.info(bucket, key, versionId));
  }

  private CompletionStage<List<byte[]>> wrapped(
      List<Extent> extents, SealedKey under, List<byte[]> before) {
    if (before.size() == extents.size()) {
      return CompletableFuture.completedFuture(before);
    }
    int end = Math.min(before.size() + AT_ONCE, extents.size());
    var now =
        extents.subList(before.size(), end).stream()
            .map(
                extent ->
                    streams
                        .ciphers()
                        .rewrap(bucket, extent, under, requester)
                        .toCompletableFuture())
            .toList();
    return CompletableFuture.allOf(now.toArray(CompletableFuture<?>[]::new))
        .thenComposeAsync(
            done -> {
              var all = new ArrayList<>(before);
              now.forEach(key -> all.add(key.join()));
              return wrapped(extents, under, all);
            });
  }
}
