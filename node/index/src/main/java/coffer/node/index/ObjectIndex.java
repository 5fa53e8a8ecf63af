package coffer.node.index;

import coffer.kms.envelope.ChecksumKey;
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
import coffer.store.acl.Acl;
import coffer.store.bucket.Bucket;
import coffer.store.bucket.BucketKind;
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
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/**
 * The index of buckets, objects, uploads and garbage, replicated by Raft. The leader decides each
 * change in log order, and it is durable on a quorum before its stage completes; reads are
 * linearizable. Failures are {@link coffer.store.StoreException}s. Every method checks that the
 * bucket of that id still exists. Directory buckets live in their zone's group, general purpose
 * buckets in the region's or in the one that {@link coffer.node.peer.placement.BucketHome} names.
 */
public interface ObjectIndex {
  /** As {@link Objects#by}. */
  default ObjectIndex by(Origin origin) {
    return this;
  }

  CompletionStage<Optional<Bucket>> findBucket(String name);

  /**
   * Fails, with a sentence for the client, if the bucket does not exist yet and its zone has
   * {@linkplain SingleNodeZones too few nodes}.
   */
  CompletionStage<Void> requireEnoughNodes(Bucket wanted);

  /**
   * Creates the bucket in the group that takes new ones, whichever group it names. Returns empty if
   * {@code bucket} was stored as it is, and otherwise the bucket of that name. If that has the same
   * id, it is the new one with its group, and must be used in place of {@code bucket}.
   */
  CompletionStage<Optional<Bucket>> createBucket(Bucket bucket);

  /**
   * Stores {@code changed} as the next version if its version is the current one (compare and set);
   * empty otherwise.
   */
  CompletionStage<Optional<Bucket>> replaceBucket(Bucket changed);

  /** Fails with BucketNotEmpty while the bucket has objects or, for a directory bucket, uploads. */
  CompletionStage<Void> deleteBucket(Bucket bucket);

  /** A page of {@link Bucket#outline outlines}, without those of a zone that does not answer. */
  CompletionStage<List<Bucket>> listBuckets(
      BucketKind kind, String account, String after, int limit);

  /** As {@link #listBuckets}, but fails if a zone does not answer. */
  CompletionStage<List<Bucket>> listBucketsCompletely(
      BucketKind kind, String account, String after, int limit);

  /**
   * A page of outlines of the buckets of both kinds and all accounts, also of those that this node
   * does not know, by name. Fails if a zone does not answer.
   */
  CompletionStage<List<Bucket>> allBuckets(String after, int limit);

  /**
   * Completes once a group of general purpose buckets, other than the region's, can commit no write
   * that it has decided by an older key ring than that of the time of the call.
   */
  CompletionStage<Void> obeyKeyRing(String group);

  /** Finds a bucket of an account. Unlike a listing, it fails if a zone does not answer. */
  CompletionStage<Optional<Bucket>> anyBucket(String account);

  /**
   * Stores {@code record} under its key; the replaced object becomes garbage or a noncurrent
   * version.
   *
   * @param record if it has an id from {@link #newVersionId}, it gets that id or the call fails
   *     with ConditionalRequestConflict
   * @return the new version's id, as {@link ObjectInfo#versionId}
   */
  CompletionStage<Optional<String>> put(
      Bucket bucket, ObjectRecord record, WriteCondition condition);

  /** Makes the id of a version that is put later. */
  String newVersionId(Instant now);

  /**
   * Appends an extent to the object under {@code draft}'s key if its size is {@code offset}, or
   * stores {@code draft} when there is no object and the offset is 0.
   *
   * @param draft the whole new object for offset 0; its one extent is the one to add otherwise
   * @return the object as it is now, without its parts
   */
  CompletionStage<ObjectInfo> append(
      Bucket bucket, ObjectRecord draft, long offset, WriteCondition condition);

  /** As {@link Objects#find}, with all extents and their data. */
  CompletionStage<Optional<ObjectRecord>> find(
      Bucket bucket, String key, Optional<String> versionId);

  /** As {@link Objects#info}. */
  CompletionStage<Optional<ObjectInfo>> info(Bucket bucket, String key, Optional<String> versionId);

  /**
   * As {@link #find}, but with only the last extents of an object that has many. The others can be
   * read from feature level 6 on.
   */
  CompletionStage<Optional<FoundObject>> findPaged(
      Bucket bucket, String key, Optional<String> versionId);

  /** Reads a page of a result of {@link #findPaged}, also for a while after its deletion. */
  CompletionStage<ExtentPage> extents(ExtentQuery query);

  /**
   * As {@link #extents}, from the leader. If the object was deleted, the leader keeps its extents
   * for another minute.
   */
  CompletionStage<ExtentPage> keepExtents(ExtentQuery query);

  /** As {@link Objects#delete}. */
  CompletionStage<Objects.Deletion> delete(
      Bucket bucket, String key, Optional<String> versionId, WriteCondition condition);

  /**
   * Deletes exactly the version that a lifecycle rule matched; fails with PreconditionFailed when
   * it has changed since.
   *
   * @param condition must hold too
   */
  CompletionStage<Objects.Deletion> expire(
      Bucket bucket,
      String key,
      Optional<String> versionId,
      WriteCondition condition,
      Judged judged);

  /** Those who want to know what {@link #expire} and the abortion of uploads by rules did. */
  ExpiryListeners expiries();

  /** As {@link Objects#deleteBypassingGovernance}. */
  CompletionStage<Objects.Deletion> deleteBypassingGovernance(
      Bucket bucket, String key, String versionId, WriteCondition condition);

  /** As {@link Objects#lock}. */
  CompletionStage<Optional<ObjectInfo>> lock(
      Bucket bucket, String key, Optional<String> versionId, LockChange change);

  /** As {@link Objects#tag}. */
  CompletionStage<Optional<ObjectInfo>> tag(
      Bucket bucket, String key, Optional<String> versionId, TagSet tags);

  /**
   * Replaces the keys of an object's streams. Fails as {@link Objects#reencrypt}, and with
   * ConditionalRequestConflict if the streams have other keys by now.
   */
  CompletionStage<Optional<ObjectInfo>> reencrypt(
      Bucket bucket, String key, Optional<String> versionId, NewKeys keys, boolean despiteLock);

  /**
   * Returns the streams after a part number, or nothing if their owner does not exist. Fails with
   * NotImplemented until all nodes support re-encryption.
   */
  CompletionStage<Optional<StreamPage>> streams(StreamOwner owner, int afterNumber);

  /**
   * As {@link #streams}, without inline data. Needs the feature level of sealed checksums.
   *
   * @param limit at most {@link StreamPage#WITHOUT_DATA_MAX} are returned
   */
  CompletionStage<Optional<StreamPage>> streamsWithoutData(
      StreamOwner owner, int afterNumber, int limit);

  /**
   * Seals the checksums of at most {@link StreamKey#AT_ONCE_MAX} streams, and changes nothing that
   * a client sees. Fails with ConditionalRequestConflict if the owner no longer has one of them.
   */
  CompletionStage<Void> sealChecksums(StreamOwner owner, List<StreamKey> streams);

  /**
   * Seals what is remembered of a completed upload, if anything is.
   *
   * @param key empty to drop its checksums
   */
  CompletionStage<Void> sealCompletion(StreamOwner upload, Optional<ChecksumKey> key);

  /** Stores a group's progress; false unless its revision follows the stored one. */
  CompletionStage<Boolean> noteSealing(String group, SealingProgress progress);

  /**
   * Commits streams that were encrypted anew, and returns whether their owner has the new
   * encryption now. Fails with ConditionalRequestConflict if it has changed since the streams were
   * read.
   */
  CompletionStage<Boolean> replaceStreams(StreamOwner owner, NewStreams streams);

  /** As {@code Objects.setAcl}. */
  CompletionStage<Optional<ObjectInfo>> setAcl(
      Bucket bucket, String key, Optional<String> versionId, Acl acl);

  /** The quotas that writes are checked against, and their use. */
  Quotas quotas();

  CompletionStage<Void> rename(Objects.Rename rename);

  CompletionStage<Objects.Listing> list(Objects.ListQuery query);

  CompletionStage<Objects.VersionListing> listVersions(Objects.VersionQuery query);

  CompletionStage<Void> createUpload(Bucket bucket, UploadRecord record);

  CompletionStage<Optional<UploadRecord>> findUpload(Bucket bucket, String key, String uploadId);

  /**
   * Stores the part, replacing one of the same number; fails with NoSuchUpload when the upload is
   * gone.
   */
  CompletionStage<Void> putPart(Bucket bucket, String key, String uploadId, Extent part);

  /**
   * Stores the part with further checksums, by which its completion is checked. An index that does
   * not keep them takes the client's word.
   */
  default CompletionStage<Void> putPart(
      Bucket bucket, String key, String uploadId, Extent part, List<Checksum> otherChecksums) {
    return putPart(bucket, key, uploadId, part);
  }

  /**
   * Assembles the object from the listed parts: checks them and computes size, ETag and checksum.
   *
   * @param opaqueEtag the ETag to use under {@link Objects.EtagRule#OPAQUE}
   * @param keys needed if the request has checksums and those of the parts are sealed
   */
  CompletionStage<Completion> completeUpload(
      Uploads.Complete complete, String opaqueEtag, Instant now, Optional<CompletionKeys> keys);

  /**
   * Fails with NoSuchUpload if the upload is not in progress; see {@link UploadRecord#isCompleted}.
   */
  CompletionStage<Void> abortUpload(Bucket bucket, String key, String uploadId);

  CompletionStage<List<Uploads.Part>> parts(
      Bucket bucket, Uploads.Upload upload, int afterNumber, int limit);

  CompletionStage<Uploads.Listing> listUploads(Uploads.ListQuery query);

  /**
   * The groups that this node has a replica of, by name: {@code region}, {@code objects} if it is
   * one of its holders, and {@code zone/<zone>} of its own zone.
   */
  List<String> groups();

  /** Whether this node leads the group; only the leader collects the group's garbage. */
  boolean leads(String group);

  /**
   * The blobs that nothing in the group refers to any more, oldest first, with the time they became
   * garbage.
   */
  default CompletionStage<List<Garbage>> garbage(String group, int limit) {
    return garbage(group, Instant.EPOCH, limit);
  }

  /** As {@link #garbage(String, int)}; may leave out the garbage dated before {@code from}. */
  default CompletionStage<List<Garbage>> garbage(String group, Instant from, int limit) {
    return garbage(group, limit);
  }

  /** Removes garbage rows of deleted blobs. */
  CompletionStage<Void> collected(String group, List<String> blobIds);

  /**
   * Makes a row refer to another blob with the same bytes, and turns its present one into garbage.
   *
   * @return false if the row has changed meanwhile
   */
  CompletionStage<Boolean> replaceBlob(String group, GroupRows.BlobRow row, String blobId);

  /** A callback for blob ids. */
  @FunctionalInterface
  interface BlobVisitor {
    void visit(String group, String blobId);
  }

  /**
   * Stores how the sending of a version or marker has ended. Changes nothing if that is a replica,
   * or has changed or gone since.
   */
  CompletionStage<Void> noteReplication(Bucket bucket, Outcome outcome);

  /** As {@link Objects#updateReplica}. */
  CompletionStage<Void> updateReplica(Bucket bucket, ReplicaUpdate update);

  /** As {@link Objects#importMarker}. */
  CompletionStage<Void> importMarker(
      Bucket bucket, String key, Provenance marker, Optional<String> deletionDenial);
}
