package coffer.node.index;

import coffer.kms.envelope.ChecksumKey;
import coffer.node.index.call.IndexCall;
import coffer.node.index.call.IndexCalls;
import coffer.node.index.call.IndexReply;
import coffer.node.index.group.IndexGroup;
import coffer.node.index.quota.Quotas;
import coffer.node.index.record.Completion;
import coffer.node.index.record.CompletionKeys;
import coffer.node.index.record.Extent;
import coffer.node.index.record.ExtentPage;
import coffer.node.index.record.ExtentQuery;
import coffer.node.index.record.FoundObject;
import coffer.node.index.record.Garbage;
import coffer.node.index.record.Judged;
import coffer.node.index.record.NewKeys;
import coffer.node.index.record.NewStreams;
import coffer.node.index.record.ObjectRecord;
import coffer.node.index.record.SealingProgress;
import coffer.node.index.record.StreamKey;
import coffer.node.index.record.StreamOwner;
import coffer.node.index.record.StreamPage;
import coffer.node.index.record.UploadRecord;
import coffer.node.index.row.ExtentCodec;
import coffer.node.index.row.ObjectVersion;
import coffer.node.peer.placement.GroupDirectory;
import coffer.store.StoreException;
import coffer.store.acl.Acl;
import coffer.store.bucket.Bucket;
import coffer.store.bucket.BucketKind;
import coffer.store.bucket.BucketNames;
import coffer.store.checksum.Checksum;
import coffer.store.event.Origin;
import coffer.store.lock.LockChange;
import coffer.store.object.ExpiryListeners;
import coffer.store.object.ObjectInfo;
import coffer.store.object.Objects;
import coffer.store.object.Provenance;
import coffer.store.object.ReplicaUpdate;
import coffer.store.object.TagSet;
import coffer.store.object.Uploads;
import coffer.store.object.WriteCondition;
import coffer.store.replication.Outcome;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ThreadLocalRandom;

/**
 * The index over the cluster's Raft groups: directory buckets and their objects are in their zone's
 * group, general purpose buckets in the region's or in that of objects. Each method that takes an
 * existing bucket is one call to its group.
 */
record ReplicatedIndex(
    IndexCalls calls,
    Map<String, IndexGroup> own,
    BucketGroups homes,
    BucketLookups names,
    Quotas quotas,
    ExpiryListeners expiries)
    implements ObjectIndex {
  private static final CompletionStage<Void> NOTHING = CompletableFuture.completedStage(null);

  /** A read with less than the usual deadline goes straight to the leader. */
  private static final Duration AT_LEADER = IndexCalls.DEADLINE.minusMillis(1);

  /**
   * @param own the groups that this node has a replica of
   */
  ReplicatedIndex(IndexCalls calls, Map<String, IndexGroup> own, BucketGroups homes) {
    this(
        calls,
        Map.copyOf(own),
        homes,
        new BucketLookups(calls),
        homes.quotas(calls, own),
        new ExpiryListeners());
  }

  @Override
  public ObjectIndex by(Origin origin) {
    return new ReplicatedIndex(calls.by(origin), own, homes, names, quotas, expiries);
  }

  /**
   * Calls the bucket's group; fails with NoSuchBucket when the cluster lacks the zone in its name.
   */
  private <R extends IndexReply> CompletionStage<R> call(
      Bucket bucket, IndexCall call, Class<R> reply) {
    try {
      return calls.call(homes.of(bucket), call, reply);
    } catch (StoreException refusal) {
      return CompletableFuture.failedFuture(refusal);
    }
  }

  private CompletionStage<Void> change(Bucket bucket, IndexCall.Write call) {
    return call(bucket, call, IndexReply.Done.class).thenAccept(done -> {});
  }

  @Override
  public CompletionStage<Optional<Bucket>> findBucket(String name) {
    try {
      return homes
          .of(name)
          .map(group -> names.find(group, name))
          .orElseGet(() -> CompletableFuture.completedStage(Optional.empty()));
    } catch (StoreException refusal) {
      return CompletableFuture.failedFuture(refusal);
    }
  }

  @Override
  public CompletionStage<Optional<Bucket>> createBucket(Bucket bucket) {
    if (bucket.kind() != BucketNames.kindOf(bucket.name())) {
      throw new IllegalArgumentException("a name of the other kind of bucket");
    }
    try {
      return names.create(homes.ofScope(bucket), bucket, quotas::requireExactWith);
    } catch (StoreException refusal) {
      return CompletableFuture.failedFuture(refusal);
    }
  }

  @Override
  public CompletionStage<Optional<Bucket>> replaceBucket(Bucket changed) {
    return call(changed, new IndexCall.ReplaceBucket(changed), IndexReply.OneBucket.class)
        .thenApply(IndexReply.OneBucket::bucket);
  }

  @Override
  public CompletionStage<Void> requireEnoughNodes(Bucket wanted) {
    var refusal = homes.singleNodeZones().refusal(wanted.name());
    if (refusal.isEmpty()) {
      return NOTHING;
    }
    return findBucket(wanted.name())
        .thenCompose(
            present -> present.isEmpty() ? CompletableFuture.failedStage(refusal.get()) : NOTHING);
  }

  @Override
  public CompletionStage<Void> deleteBucket(Bucket bucket) {
    return change(bucket, new IndexCall.DeleteBucket(bucket));
  }

  @Override
  public CompletionStage<List<Bucket>> listBuckets(
      BucketKind kind, String account, String after, int limit) {
    return BucketLists.of(calls, homes.of(kind), new IndexCall.ListBuckets(account, after, limit));
  }

  @Override
  public CompletionStage<List<Bucket>> listBucketsCompletely(
      BucketKind kind, String account, String after, int limit) {
    return BucketLists.complete(
        calls, homes.of(kind), new IndexCall.ListBuckets(account, after, limit));
  }

  @Override
  public CompletionStage<List<Bucket>> allBuckets(String after, int limit) {
    return BucketLists.all(calls, homes, after, limit);
  }

  @Override
  public CompletionStage<Void> obeyKeyRing(String group) {
    return RowCatchUp.newEntry(group, calls);
  }

  @Override
  public CompletionStage<Optional<Bucket>> anyBucket(String account) {
    return BucketLists.any(calls, homes, account);
  }

  @Override
  public CompletionStage<Optional<String>> put(
      Bucket bucket, ObjectRecord record, WriteCondition condition) {
    var put = new IndexCall.Put(bucket, record, condition);
    return bucket.versioning().isEmpty()
        ? change(bucket, put).thenApply(done -> Optional.empty())
        : call(bucket, put, IndexReply.Stored.class).thenApply(IndexReply.Stored::versionId);
  }

  @Override
  public String newVersionId(Instant now) {
    return ObjectVersion.next(now, 0, ThreadLocalRandom.current().nextLong(), false).id();
  }

  @Override
  public CompletionStage<Void> importMarker(
      Bucket bucket, String key, Provenance marker, Optional<String> deletionDenial) {
    return change(bucket, new IndexCall.ImportMarker(bucket, key, marker, deletionDenial));
  }

  @Override
  public CompletionStage<Void> noteReplication(Bucket bucket, Outcome outcome) {
    return change(bucket, new IndexCall.NoteReplication(bucket, outcome));
  }

  @Override
  public CompletionStage<Void> updateReplica(Bucket bucket, ReplicaUpdate update) {
    return change(bucket, new IndexCall.UpdateReplica(bucket, update));
  }

  @Override
  public CompletionStage<ObjectInfo> append(
      Bucket bucket, ObjectRecord draft, long offset, WriteCondition condition) {
    return call(
            bucket, new IndexCall.Append(bucket, draft, offset, condition), IndexReply.Info.class)
        .thenApply(IndexReply.Info::info);
  }

  @Override
  public CompletionStage<Optional<ObjectRecord>> find(
      Bucket bucket, String key, Optional<String> versionId) {
    var asked =
        new IndexCall.Find(
            bucket, key, Optional.of(false), versionId, Optional.empty(), Optional.empty());
    return call(bucket, asked, IndexReply.Found.class).thenApply(IndexReply.Found::object);
  }

  @Override
  public CompletionStage<Optional<ObjectInfo>> info(
      Bucket bucket, String key, Optional<String> versionId) {
    var yes = Optional.of(true);
    return info(bucket, new IndexCall.Find(bucket, key, yes, versionId, yes, Optional.empty()));
  }

  @Override
  public CompletionStage<Optional<FoundObject>> findPaged(
      Bucket bucket, String key, Optional<String> versionId) {
    var asked =
        new IndexCall.Find(
            bucket, key, Optional.empty(), versionId, Optional.empty(), Optional.of(true));
    return call(bucket, asked, IndexReply.class)
        .thenApply(
            reply ->
                reply instanceof IndexReply.Paged(var object)
                    ? Optional.of(object)
                    : ((IndexReply.Found) reply).object().map(FoundObject.class::cast));
  }

  @Override
  public CompletionStage<ExtentPage> extents(ExtentQuery query) {
    return call(
            query.owner().bucket(), new IndexCall.ReadExtents(query), IndexReply.ExtentRows.class)
        .thenCompose(
            reply ->
                reply.rows().isEmpty()
                    ? keepExtents(query)
                    : CompletableFuture.completedFuture(decoded(reply)));
  }

  @Override
  public CompletionStage<ExtentPage> keepExtents(ExtentQuery query) {
    return calls
        .call(homes.of(query.owner().bucket()), new IndexCall.ReadExtents(query), AT_LEADER)
        .thenApply(reply -> decoded((IndexReply.ExtentRows) reply));
  }

  private static ExtentPage decoded(IndexReply.ExtentRows reply) {
    var owners = Optional.of(reply.sealedKey());
    return new ExtentPage(
        reply.rows().stream().map(row -> ExtentCodec.decode(row, owners)).toList(),
        reply.sealedKey(),
        reply.deleted());
  }

  /** Makes a call that answers with the metadata of an object. */
  private CompletionStage<Optional<ObjectInfo>> info(Bucket bucket, IndexCall call) {
    return call(bucket, call, IndexReply.Found.class)
        .thenApply(found -> found.object().map(ObjectRecord::info));
  }

  @Override
  public CompletionStage<Objects.Deletion> delete(
      Bucket bucket, String key, Optional<String> versionId, WriteCondition condition) {
    return delete(bucket, key, versionId, condition, Optional.empty(), false);
  }

  @Override
  public CompletionStage<Objects.Deletion> deleteBypassingGovernance(
      Bucket bucket, String key, String versionId, WriteCondition condition) {
    return delete(bucket, key, Optional.of(versionId), condition, Optional.empty(), true);
  }

  @Override
  public CompletionStage<Objects.Deletion> expire(
      Bucket bucket,
      String key,
      Optional<String> versionId,
      WriteCondition condition,
      Judged judged) {
    return delete(bucket, key, versionId, condition, Optional.of(judged), false);
  }

  private CompletionStage<Objects.Deletion> delete(
      Bucket bucket,
      String key,
      Optional<String> versionId,
      WriteCondition condition,
      Optional<Judged> judged,
      boolean bypass) {
    return bucket.versioning().isEmpty() && versionId.isEmpty()
        ? call(bucket, new IndexCall.Delete(bucket, key, condition, judged), IndexReply.Flag.class)
            .thenApply(flag -> new Objects.Deletion(flag.value(), Optional.empty(), false))
        : call(
                bucket,
                new IndexCall.DeleteVersion(
                    bucket,
                    key,
                    versionId,
                    condition,
                    ThreadLocalRandom.current().nextLong(),
                    judged,
                    bypass ? Optional.of(true) : Optional.empty()),
                IndexReply.Deleted.class)
            .thenApply(IndexReply.Deleted::deletion);
  }

  @Override
  public CompletionStage<Optional<ObjectInfo>> tag(
      Bucket bucket, String key, Optional<String> versionId, TagSet tags) {
    return info(bucket, new IndexCall.Tag(bucket, key, versionId, tags.header()));
  }

  @Override
  public CompletionStage<Optional<ObjectInfo>> setAcl(
      Bucket bucket, String key, Optional<String> versionId, Acl acl) {
    return info(bucket, new IndexCall.SetAcl(bucket, key, versionId, acl.text()));
  }

  @Override
  public CompletionStage<Optional<ObjectInfo>> lock(
      Bucket bucket, String key, Optional<String> versionId, LockChange change) {
    return info(bucket, new IndexCall.Lock(bucket, key, versionId, change));
  }

  @Override
  public CompletionStage<Optional<ObjectInfo>> reencrypt(
      Bucket bucket, String key, Optional<String> versionId, NewKeys keys, boolean despiteLock) {
    return info(bucket, new IndexCall.Reencrypt(bucket, key, versionId, keys, despiteLock));
  }

  @Override
  public CompletionStage<Optional<StreamPage>> streams(StreamOwner owner, int afterNumber) {
    var list = new IndexCall.ListStreams(owner, afterNumber, Optional.empty());
    return call(owner.bucket(), list, IndexReply.Streams.class).thenApply(IndexReply.Streams::page);
  }

  @Override
  public CompletionStage<Optional<StreamPage>> streamsWithoutData(
      StreamOwner owner, int afterNumber, int limit) {
    var list = new IndexCall.ListStreams(owner, afterNumber, Optional.of(limit));
    return call(owner.bucket(), list, IndexReply.Streams.class).thenApply(IndexReply.Streams::page);
  }

  @Override
  public CompletionStage<Void> sealChecksums(StreamOwner owner, List<StreamKey> streams) {
    return change(owner.bucket(), new IndexCall.SealChecksums(owner, streams));
  }

  @Override
  public CompletionStage<Void> sealCompletion(StreamOwner upload, Optional<ChecksumKey> key) {
    return change(upload.bucket(), new IndexCall.SealCompletion(upload, key));
  }

  @Override
  public CompletionStage<Boolean> noteSealing(String group, SealingProgress progress) {
    return calls
        .call(group, new IndexCall.NoteSealing(progress), IndexReply.Flag.class)
        .thenApply(IndexReply.Flag::value);
  }

  @Override
  public CompletionStage<Boolean> replaceStreams(StreamOwner owner, NewStreams streams) {
    return call(owner.bucket(), new IndexCall.ReplaceStreams(owner, streams), IndexReply.Flag.class)
        .thenApply(IndexReply.Flag::value);
  }

  @Override
  public CompletionStage<Void> rename(Objects.Rename rename) {
    return change(rename.bucket(), new IndexCall.Rename(rename));
  }

  @Override
  public CompletionStage<Objects.Listing> list(Objects.ListQuery query) {
    return call(query.bucket(), new IndexCall.ListObjects(query), IndexReply.ObjectListing.class)
        .thenApply(IndexReply.ObjectListing::listing);
  }

  @Override
  public CompletionStage<Objects.VersionListing> listVersions(Objects.VersionQuery query) {
    return call(query.bucket(), new IndexCall.ListVersions(query), IndexReply.VersionPage.class)
        .thenApply(IndexReply.VersionPage::listing);
  }

  @Override
  public CompletionStage<Void> createUpload(Bucket bucket, UploadRecord record) {
    return change(bucket, new IndexCall.CreateUpload(bucket, record));
  }

  @Override
  public CompletionStage<Optional<UploadRecord>> findUpload(
      Bucket bucket, String key, String uploadId) {
    return call(bucket, new IndexCall.FindUpload(bucket, key, uploadId), IndexReply.OneUpload.class)
        .thenApply(IndexReply.OneUpload::upload);
  }

  @Override
  public CompletionStage<Void> putPart(Bucket bucket, String key, String uploadId, Extent part) {
    return putPart(bucket, key, uploadId, part, List.of());
  }

  @Override
  public CompletionStage<Void> putPart(
      Bucket bucket, String key, String uploadId, Extent part, List<Checksum> others) {
    return change(bucket, new IndexCall.PutPart(bucket, key, uploadId, part, others));
  }

  @Override
  public CompletionStage<Completion> completeUpload(
      Uploads.Complete complete, String opaqueEtag, Instant now, Optional<CompletionKeys> keys) {
    return call(
            complete.bucket(),
            new IndexCall.CompleteUpload(complete, opaqueEtag, now, keys),
            IndexReply.Info.class)
        .thenApply(reply -> new Completion(reply.info(), reply.sealed()));
  }

  @Override
  public CompletionStage<Void> abortUpload(Bucket bucket, String key, String uploadId) {
    return change(bucket, new IndexCall.AbortUpload(bucket, key, uploadId));
  }

  @Override
  public CompletionStage<List<Uploads.Part>> parts(
      Bucket bucket, Uploads.Upload upload, int afterNumber, int limit) {
    return call(
            bucket,
            new IndexCall.ListParts(bucket, upload, afterNumber, limit),
            IndexReply.Parts.class)
        .thenApply(IndexReply.Parts::parts);
  }

  @Override
  public CompletionStage<Uploads.Listing> listUploads(Uploads.ListQuery query) {
    return call(query.bucket(), new IndexCall.ListUploads(query), IndexReply.UploadListing.class)
        .thenApply(IndexReply.UploadListing::listing);
  }

  @Override
  public List<String> groups() {
    return own.containsKey(GroupDirectory.OBJECTS)
        ? List.of(BucketGroups.REGION, GroupDirectory.OBJECTS, homes.ownZone())
        : List.of(BucketGroups.REGION, homes.ownZone());
  }

  @Override
  public boolean leads(String group) {
    var replica = own.get(group);
    return replica != null && replica.leads();
  }

  @Override
  public CompletionStage<List<Garbage>> garbage(String group, Instant from, int limit) {
    return calls
        .call(group, new IndexCall.OldestGarbage(limit, from), IndexReply.GarbageRuns.class)
        .thenApply(IndexReply.GarbageRuns::runs);
  }

  @Override
  public CompletionStage<Boolean> replaceBlob(String group, GroupRows.BlobRow row, String blobId) {
    var call = new IndexCall.ReplaceBlob(row.rowKey(), row.blobId(), blobId);
    return calls.call(group, call, IndexReply.Flag.class).thenApply(IndexReply.Flag::value);
  }

  @Override
  public CompletionStage<Void> collected(String group, List<String> blobIds) {
    return calls
        .call(group, new IndexCall.Collected(List.copyOf(blobIds)), IndexReply.Done.class)
        .thenAccept(done -> {});
  }
}
