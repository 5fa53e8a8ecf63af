package coffer.node.object;

import coffer.node.index.ObjectIndex;
import coffer.node.index.record.Extent;
import coffer.node.index.record.Garbage;
import coffer.node.index.record.Judged;
import coffer.node.index.record.NewKeys;
import coffer.node.index.record.ObjectRecord;
import coffer.node.index.record.UploadRecord;
import coffer.store.Failure;
import coffer.store.StoreException;
import coffer.store.acl.Acl;
import coffer.store.bucket.Bucket;
import coffer.store.bucket.BucketKind;
import coffer.store.lock.LockChange;
import coffer.store.object.ExpiryListeners;
import coffer.store.object.ObjectInfo;
import coffer.store.object.Objects;
import coffer.store.object.TagSet;
import coffer.store.object.Uploads;
import coffer.store.object.WriteCondition;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * An in-memory index with the calls that object storage needs: objects and uploads of one bucket,
 * and simulated errors.
 */
final class MemoryIndex implements ObjectIndex {
  final Map<String, ObjectRecord> objects = new ConcurrentHashMap<>();
  final Map<String, UploadRecord> uploads = new ConcurrentHashMap<>();
  final Map<String, TreeMap<Integer, Extent>> parts = new ConcurrentHashMap<>();
  volatile @Nullable RuntimeException refusal;

  private <T> CompletionStage<T> answer(T value) {
    var no = refusal;
    return no == null
        ? CompletableFuture.completedFuture(value)
        : CompletableFuture.failedFuture(no);
  }

  private CompletionStage<Void> done() {
    return answer(true).thenAccept(nothing -> {});
  }

  @Override
  public CompletionStage<Optional<String>> put(
      Bucket bucket, ObjectRecord record, WriteCondition condition) {
    if (refusal == null) {
      objects.put(record.info().key(), record);
    }
    return answer(Optional.empty());
  }

  @Override
  public CompletionStage<ObjectInfo> append(
      Bucket bucket, ObjectRecord draft, long offset, WriteCondition condition) {
    var key = draft.info().key();
    var present = objects.get(key);
    var changed = present == null ? draft : joined(present.info(), present.extents(), draft);
    objects.put(key, changed);
    return answer(changed.info());
  }

  private static ObjectRecord joined(ObjectInfo info, List<Extent> extents, ObjectRecord added) {
    var all = new ArrayList<>(extents);
    all.addAll(added.extents());
    return whole(info, all);
  }

  private static ObjectRecord whole(ObjectInfo info, List<Extent> extents) {
    return new ObjectRecord(
        new ObjectInfo(
            info.key(),
            extents.stream().mapToLong(Extent::plainLength).sum(),
            info.etag(),
            info.lastModified(),
            info.headers(),
            info.encryption(),
            info.checksum(),
            List.of()),
        extents);
  }

  @Override
  public CompletionStage<Optional<ObjectRecord>> find(
      Bucket bucket, String key, Optional<String> versionId) {
    return answer(Optional.ofNullable(objects.get(key)));
  }

  @Override
  public CompletionStage<Optional<ObjectInfo>> infoWithParts(
      Bucket bucket, String key, Optional<String> versionId) {
    return info(bucket, key, versionId);
  }

  @Override
  public CompletionStage<Optional<ObjectInfo>> info(
      Bucket bucket, String key, Optional<String> versionId) {
    return answer(Optional.ofNullable(objects.get(key)).map(ObjectRecord::info));
  }

  @Override
  public CompletionStage<Objects.Deletion> delete(
      Bucket bucket, String key, Optional<String> versionId, WriteCondition condition) {
    return answer(new Objects.Deletion(objects.remove(key) != null, Optional.empty(), false));
  }

  @Override
  public CompletionStage<Objects.Deletion> expire(
      Bucket bucket,
      String key,
      Optional<String> versionId,
      WriteCondition condition,
      Judged judged) {
    throw new UnsupportedOperationException();
  }

  @Override
  public ExpiryListeners expiries() {
    throw new UnsupportedOperationException();
  }

  @Override
  public CompletionStage<Objects.VersionListing> listVersions(Objects.VersionQuery query) {
    throw new UnsupportedOperationException();
  }

  @Override
  public CompletionStage<Objects.Deletion> deleteBypassingGovernance(
      Bucket bucket, String key, String versionId, WriteCondition condition) {
    throw new UnsupportedOperationException();
  }

  @Override
  public CompletionStage<Optional<ObjectInfo>> lock(
      Bucket bucket, String key, Optional<String> versionId, LockChange change) {
    throw new UnsupportedOperationException();
  }

  @Override
  public CompletionStage<Optional<ObjectInfo>> reencrypt(
      Bucket bucket, String key, Optional<String> versionId, NewKeys keys) {
    throw new UnsupportedOperationException();
  }

  @Override
  public CompletionStage<Optional<ObjectInfo>> setAcl(
      Bucket bucket, String key, Optional<String> versionId, Acl acl) {
    throw new UnsupportedOperationException();
  }

  @Override
  public CompletionStage<Optional<ObjectInfo>> tag(
      Bucket bucket, String key, Optional<String> versionId, TagSet tags) {
    throw new UnsupportedOperationException();
  }

  @Override
  public CompletionStage<Void> createUpload(Bucket bucket, UploadRecord record) {
    uploads.put(record.upload().uploadId(), record);
    parts.put(record.upload().uploadId(), new TreeMap<>());
    return done();
  }

  @Override
  public CompletionStage<Optional<UploadRecord>> findUpload(
      Bucket bucket, String key, String uploadId) {
    return answer(Optional.ofNullable(uploads.get(uploadId)));
  }

  @Override
  public CompletionStage<Void> putPart(Bucket bucket, String key, String uploadId, Extent part) {
    var known = parts.get(uploadId);
    if (known == null) {
      return CompletableFuture.failedFuture(new StoreException(Failure.NO_SUCH_UPLOAD));
    }
    known.put(part.partNumber(), part);
    return done();
  }

  @Override
  public CompletionStage<ObjectInfo> completeUpload(
      Uploads.Complete complete, String opaqueEtag, Instant now) {
    var upload = complete.upload();
    var extents = List.copyOf(parts.getOrDefault(upload.uploadId(), new TreeMap<>()).values());
    var info =
        new ObjectInfo(
            upload.key(),
            0,
            opaqueEtag,
            now,
            upload.headers(),
            upload.encryption(),
            Optional.empty(),
            List.of());
    var record = whole(info, extents);
    objects.put(upload.key(), record);
    return answer(record.info());
  }

  @Override
  public CompletionStage<Void> abortUpload(Bucket bucket, String key, String uploadId) {
    uploads.remove(uploadId);
    parts.remove(uploadId);
    return done();
  }

  @Override
  public CompletionStage<Optional<Bucket>> findBucket(String name) {
    throw new UnsupportedOperationException();
  }

  @Override
  public CompletionStage<Optional<Bucket>> createBucket(Bucket bucket) {
    throw new UnsupportedOperationException();
  }

  @Override
  public CompletionStage<Optional<Bucket>> replaceBucket(Bucket changed) {
    throw new UnsupportedOperationException();
  }

  @Override
  public CompletionStage<Void> requireSupport(Bucket changed) {
    return CompletableFuture.completedStage(null);
  }

  @Override
  public CompletionStage<Void> deleteBucket(Bucket bucket) {
    throw new UnsupportedOperationException();
  }

  @Override
  public CompletionStage<List<Bucket>> listBuckets(
      BucketKind kind, String account, String after, int limit) {
    throw new UnsupportedOperationException();
  }

  @Override
  public CompletionStage<Void> rename(Objects.Rename rename) {
    throw new UnsupportedOperationException();
  }

  @Override
  public CompletionStage<Objects.Listing> list(Objects.ListQuery query) {
    throw new UnsupportedOperationException();
  }

  @Override
  public CompletionStage<List<Uploads.Part>> parts(
      Bucket bucket, Uploads.Upload upload, int afterNumber, int limit) {
    throw new UnsupportedOperationException();
  }

  @Override
  public CompletionStage<Uploads.Listing> listUploads(Uploads.ListQuery query) {
    throw new UnsupportedOperationException();
  }

  @Override
  public CompletionStage<List<Garbage>> garbage(String group, int limit) {
    throw new UnsupportedOperationException();
  }

  @Override
  public CompletionStage<Void> collected(String group, List<String> blobIds) {
    throw new UnsupportedOperationException();
  }

  @Deprecated
  @Override
  public void forEachBlob(BlobVisitor visitor) {
    throw new UnsupportedOperationException();
  }

  @Override
  public boolean isGarbage(String group, String blobId) {
    throw new UnsupportedOperationException();
  }

  @Override
  public List<String> groups() {
    throw new UnsupportedOperationException();
  }

  @Override
  public boolean leads(String group) {
    throw new UnsupportedOperationException();
  }
}
