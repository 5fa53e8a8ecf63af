package coffer.node.object;

import coffer.node.index.ObjectIndex;
import coffer.node.index.record.Appends;
import coffer.node.index.record.Extent;
import coffer.node.index.record.ObjectRecord;
import coffer.node.index.record.SealedChecksums;
import coffer.node.index.record.StreamOwner;
import coffer.store.acl.Acl;
import coffer.store.bucket.Bucket;
import coffer.store.checksum.Checksum;
import coffer.store.encryption.ObjectEncryption;
import coffer.store.event.Origin;
import coffer.store.lock.LockChange;
import coffer.store.object.Expiry;
import coffer.store.object.ObjectInfo;
import coffer.store.object.Objects;
import coffer.store.object.Provenance;
import coffer.store.object.ReencryptionPlan;
import coffer.store.object.ReplicaUpdate;
import coffer.store.object.Requester;
import coffer.store.object.TagSet;
import coffer.store.object.WriteCondition;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * The objects of buckets, stored in the index and a blob store. Data is stored first and becomes
 * visible by the commit to the index, so that a crash leaves garbage but never a partial object.
 */
public final class StoredObjects implements Objects {
  private final ObjectIndex index;
  private final StoredStreams streams;
  private final EarlyQuotaCheck room;
  private final BooleanSupplier dataKeysLeaked;

  public StoredObjects(ObjectIndex index, StoredStreams streams) {
    this(index, streams, () -> false);
  }

  /**
   * @param dataKeysLeaked while it is true, a change of an object's KMS key encrypts the data anew;
   *     it must not block
   */
  public StoredObjects(ObjectIndex index, StoredStreams streams, BooleanSupplier dataKeysLeaked) {
    this.dataKeysLeaked = dataKeysLeaked;
    this.index = index;
    this.streams = streams;
    this.room = new EarlyQuotaCheck(index);
  }

  @Override
  public Objects by(Origin origin) {
    return new StoredObjects(index.by(origin), streams, dataKeysLeaked);
  }

  @Override
  public Optional<String> newVersionId() {
    return Optional.of(index.newVersionId(streams.clock().instant()));
  }

  @Override
  public CompletionStage<ObjectInfo> put(Put put) {
    return put(put, Optional::empty);
  }

  @Override
  public CompletionStage<ObjectInfo> put(Put put, Supplier<Optional<String>> promisedId) {
    return room.put(put.bucket(), put.key(), put.body(), () -> stored(put))
        .thenCompose(
            extent -> {
              var record = record(put, extent, promisedId.get());
              return streams
                  .writer()
                  .committed(put.bucket(), extent, index.put(put.bucket(), record, put.condition()))
                  .thenApply(version -> asStored(record.info()).withVersionId(version))
                  .thenCompose(info -> withOwnChecksum(info, put));
            });
  }

  /** For an object that consists of the body alone. */
  private static CompletionStage<ObjectInfo> withOwnChecksum(ObjectInfo info, Put put) {
    return info.hasSealedChecksums()
        ? put.body().digests().thenApply(digests -> info.withChecksum(digests.checksum()))
        : CompletableFuture.completedFuture(info);
  }

  private static ObjectInfo asStored(ObjectInfo written) {
    return Provenance.of(written.headers()).map(from -> from.appliedTo(written)).orElse(written);
  }

  @Override
  public CompletionStage<Void> importMarker(
      Bucket bucket, String key, Provenance marker, Optional<String> deletionDenial) {
    return index.importMarker(bucket, key, marker, deletionDenial);
  }

  @Override
  public CompletionStage<Void> updateReplica(Bucket bucket, ReplicaUpdate update) {
    return index.updateReplica(bucket, update);
  }

  @Override
  public CompletionStage<ObjectInfo> append(Put put, long offset) {
    return index
        .info(put.bucket(), put.key(), Optional.empty())
        .thenCompose(
            found -> {
              // Fails before the body is read; the index has the final say.
              Appends.check(found, put.condition(), offset, put.body().length(), put.encryption());
              return room.append(put.bucket(), put.body(), () -> stored(put));
            })
        .thenCompose(
            extent ->
                streams
                    .writer()
                    .committed(
                        put.bucket(),
                        extent,
                        index.append(
                            put.bucket(), draft(put, extent, offset), offset, put.condition()))
                    .thenCompose(info -> afterAppend(info, put, extent)));
  }

  /** A draft without the value of its checksum lets the index leave that of a long object out. */
  private ObjectRecord draft(Put put, Extent added, long offset) {
    var whole = record(put, added, Optional.empty());
    return offset > 0 && streams.checksumKeys().levelReached().getAsBoolean()
        ? new ObjectRecord(
            whole.info().withChecksum(added.checksum().map(SealedChecksums::withoutValue)),
            whole.extents())
        : whole;
  }

  /** The append is committed, so a failure here costs only the checksum in its answer. */
  private CompletionStage<ObjectInfo> afterAppend(ObjectInfo info, Put put, Extent added) {
    var kind = info.checksum().filter(Checksum::isSealed);
    if (kind.isEmpty()
        || (kind.get().type() == Checksum.Type.FULL_OBJECT && info.size() == added.plainLength())) {
      return withOwnChecksum(info, put);
    }
    return streams
        .find(index, put.bucket(), put.key(), Optional.empty())
        .thenCompose(
            found ->
                streams
                    .checksums()
                    .afterAppend(put.bucket(), found.orElseThrow(), info, added, put.requester()))
        .exceptionally(_ -> Optional.empty())
        .thenApply(info::withChecksum);
  }

  private CompletionStage<Extent> stored(Put put) {
    return streams
        .wrappingKeys()
        .choose(put.bucket(), put.key(), put.encryption(), put.requester().principal())
        .thenCompose(
            under ->
                streams
                    .writer()
                    .write(put.bucket(), 1, under, put.etagRule(), put.body(), put.requester()));
  }

  private static ObjectRecord record(Put put, Extent extent, Optional<String> versionId) {
    var info =
        new ObjectInfo(
            put.key(),
            extent.plainLength(),
            extent.etag(),
            extent.lastModified(),
            put.headers(),
            put.encryption(),
            extent.checksum().map(own -> own.isSealed() ? SealedChecksums.withoutValue(own) : own),
            versionId,
            List.of());
    return new ObjectRecord(info, List.of(extent));
  }

  @Override
  public CompletionStage<Optional<Handle>> find(
      Bucket bucket, String key, Optional<String> versionId) {
    return streams
        .find(index, bucket, key, versionId)
        .thenApply(
            found ->
                found.map(extents -> new PinnedVersion(streams, bucket, extents, extents.info())));
  }

  @Override
  public CompletionStage<Optional<ObjectInfo>> info(
      Bucket bucket, String key, Optional<String> versionId) {
    return index.info(bucket, key, versionId);
  }

  @Override
  public void onExpiry(Consumer<Expiry> listener) {
    index.expiries().add(listener);
  }

  @Override
  public CompletionStage<Deletion> delete(
      Bucket bucket, String key, Optional<String> versionId, WriteCondition condition) {
    return index.delete(bucket, key, versionId, condition);
  }

  @Override
  public CompletionStage<Deletion> deleteBypassingGovernance(
      Bucket bucket, String key, String versionId, WriteCondition condition) {
    return index.deleteBypassingGovernance(bucket, key, versionId, condition);
  }

  @Override
  public CompletionStage<Optional<ObjectInfo>> lock(
      Bucket bucket, String key, Optional<String> versionId, LockChange change) {
    return index.lock(bucket, key, versionId, change);
  }

  @Override
  public CompletionStage<Optional<ObjectInfo>> setAcl(
      Bucket bucket, String key, Optional<String> versionId, Acl acl) {
    return index.setAcl(bucket, key, versionId, acl);
  }

  @Override
  public CompletionStage<Optional<ObjectInfo>> tag(
      Bucket bucket, String key, Optional<String> versionId, TagSet tags) {
    return index.tag(bucket, key, versionId, tags);
  }

  @Override
  public CompletionStage<Optional<ObjectInfo>> reencrypt(
      Bucket bucket,
      String key,
      Optional<String> versionId,
      ObjectEncryption changed,
      Requester requester) {
    return rewrap(bucket, key, versionId, changed, requester, /* despiteLock= */ false);
  }

  @Override
  public CompletionStage<Optional<ObjectInfo>> rewrap(
      Bucket bucket,
      String key,
      Optional<String> versionId,
      ObjectEncryption changed,
      Requester requester,
      boolean despiteLock) {
    return new Rewrapping(
            index, streams, bucket, key, changed, requester, despiteLock, dataKeysLeaked)
        .run(versionId);
  }

  @Override
  public boolean reencryptData(
      Bucket bucket, String key, Optional<String> versionId, ReencryptionPlan plan) {
    var owner = StreamOwner.object(bucket, key, versionId);
    return new Reencryptor(index, streams).reencrypt(owner, plan) != Reencryptor.Outcome.GONE;
  }

  @Override
  public CompletionStage<Void> rename(Rename rename) {
    return index.rename(rename);
  }

  @Override
  public CompletionStage<Listing> list(ListQuery query) {
    return index.list(query);
  }

  @Override
  public CompletionStage<VersionListing> listVersions(VersionQuery query) {
    return index.listVersions(query);
  }
}
