package coffer.store.object;

import coffer.store.Failure;
import coffer.store.StoreException;
import coffer.store.acl.Acl;
import coffer.store.bucket.Bucket;
import coffer.store.checksum.Checksum;
import coffer.store.encryption.ObjectEncryption;
import coffer.store.event.Origin;
import coffer.store.lock.LockChange;
import coffer.store.object.ObjectInfo.PartInfo;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * The object store used by the operations. The node implements it and encrypts, stores and indexes
 * objects. Stages fail with {@link coffer.store.StoreException}, or with {@link
 * coffer.kms.key.KmsException} if a key is unusable. A completed write is durable and visible to
 * all subsequent reads.
 */
public interface Objects {

  /** The type of ETag of a new object or part. */
  enum EtagRule {
    /**
     * 32 random hex digits, followed by {@code -N} for multipart: directory buckets, SSE-KMS,
     * DSSE-KMS and SSE-C.
     */
    OPAQUE,
    /**
     * The MD5 of the plaintext; {@code md5(md5s)-N} for multipart: general purpose buckets under
     * SSE-S3.
     */
    MD5
  }

  /**
   * The parameters of a write.
   *
   * @param headers the metadata to store, see {@link ObjectInfo#headers}
   * @param requester the caller, whose permissions on the KMS key apply
   */
  record Put(
      Bucket bucket,
      String key,
      Map<String, String> headers,
      ObjectEncryption encryption,
      EtagRule etagRule,
      WriteCondition condition,
      Body body,
      Requester requester) {}

  /**
   * Creates or replaces an object. If its headers have a {@link Provenance}, it fails like {@link
   * #importMarker}.
   */
  CompletionStage<ObjectInfo> put(Put put);

  /**
   * As {@link #put(Put)}, for a write whose client may be told its version ID before it ends. With
   * such an ID, it is stored behind the versions that the key has got since.
   *
   * @param promisedId is asked just before the commit for a result of {@link #newVersionId}
   */
  default CompletionStage<ObjectInfo> put(Put put, Supplier<Optional<String>> promisedId) {
    return put(put);
  }

  /** Makes a version ID for a write in progress; empty if the store cannot promise one. */
  default Optional<String> newVersionId() {
    return Optional.empty();
  }

  /**
   * Appends {@code put.body()} to an object, whose size must equal {@code offset}; with offset 0 it
   * is created. The existing metadata is kept. Fails with PreconditionFailed, NoSuchKey,
   * InvalidWriteOffset, EncryptionTypeMismatch, TooManyParts or InvalidRequest, and with
   * InvalidArgument if the object exists and the body is empty.
   */
  CompletionStage<ObjectInfo> append(Put put, long offset);

  /**
   * Finds an object. The handle refers to one fixed version, even if the object is replaced
   * meanwhile. Fails with NoSuchKey if the latest version is a delete marker, and with
   * MethodNotAllowed if the requested version is one; both errors contain the details of the
   * marker.
   *
   * @param versionId the requested version; empty for the latest
   */
  CompletionStage<Optional<Handle>> find(Bucket bucket, String key, Optional<String> versionId);

  /** Like {@link #find}, but returns only the metadata, without parts: there may be 10,000. */
  CompletionStage<Optional<ObjectInfo>> info(Bucket bucket, String key, Optional<String> versionId);

  /**
   * A part with its place in the object.
   *
   * @param from the offset of its first byte
   */
  record PlacedPart(long from, PartInfo info) {}

  /** The metadata of a version. An object may have 10,000 parts, so these are read on demand. */
  interface Described {
    /** Its checksums may be sealed, and its parts may be left out. */
    ObjectInfo info();

    /** Zero for an object of a single PUT. */
    default int partCount() {
      return info().parts().size();
    }

    /** The part with this position, counted from 0 and less than {@link #partCount}. */
    default CompletionStage<PlacedPart> part(int index) {
      var parts = info().parts();
      long from = parts.subList(0, index).stream().mapToLong(PartInfo::size).sum();
      return CompletableFuture.completedFuture(new PlacedPart(from, parts.get(index)));
    }

    /** The part with this byte, of an object that has parts. */
    default CompletionStage<PlacedPart> partAt(long offset) {
      int index = 0;
      for (long end = info().parts().getFirst().size(); end <= offset; ) {
        end += info().parts().get(++index).size();
      }
      return part(index);
    }

    /** Lists the parts after a part number. Their checksums may be sealed. */
    default CompletionStage<List<PartInfo>> parts(int afterNumber, int limit) {
      return CompletableFuture.completedFuture(
          info().parts().stream()
              .filter(part -> part.number() > afterNumber)
              .limit(limit)
              .toList());
    }

    /** As {@link #parts}, with open checksums. The caller must authorize showing them. */
    default CompletionStage<List<PartInfo>> openParts(
        int afterNumber, int limit, Requester requester) {
      return parts(afterNumber, limit);
    }

    /** The open checksum of the whole object. The caller must authorize showing it. */
    default CompletionStage<Optional<Checksum>> openChecksum(Requester requester) {
      return CompletableFuture.completedFuture(info().checksum());
    }

    /**
     * The metadata with all parts, and all checksums open. The caller must authorize showing them.
     */
    default CompletionStage<ObjectInfo> withChecksums(Requester requester) {
      return openChecksum(requester)
          .thenCombine(openParts(0, Integer.MAX_VALUE, requester), info()::withChecksums);
    }
  }

  /** A version of an object. */
  interface Handle extends Described {
    /** The same version, whose {@link #info} has all its parts. */
    default CompletionStage<Handle> withParts() {
      return CompletableFuture.completedFuture(this);
    }

    /**
     * Reads and decrypts the range {@code [from, from + length)}, which must be within the object.
     * Fails if a key is unusable.
     */
    CompletionStage<Plaintext> read(long from, long length, Requester requester);

    /** As {@link #read(long, long, Requester)}, for a client that may be slow. */
    default CompletionStage<Plaintext> read(
        long from, long length, Requester requester, TransferPace pace) {
      return read(from, length, requester);
    }

    /**
     * Runs a task that reads several ranges one after another, and keeps the whole version readable
     * until it returns. A single {@link #read} keeps only its own range.
     */
    default <T> T whileHeld(Supplier<T> reads) {
      return reads.get();
    }
  }

  /** The same objects, whose events name the request that caused them. */
  default Objects by(Origin origin) {
    return this;
  }

  /**
   * Replaces the tags and the lock of a version for another site. Fails with NoSuchVersion, with
   * AccessDenied if that would weaken its retention, and with NotImplemented in a store without
   * replication.
   */
  default CompletionStage<Void> updateReplica(Bucket bucket, ReplicaUpdate update) {
    return CompletableFuture.failedStage(new StoreException(Failure.NOT_SUPPORTED));
  }

  /** Registers a listener to what lifecycle rules do; a store without rules ignores it. */
  default void onExpiry(Consumer<Expiry> listener) {}

  /**
   * The result of a deletion.
   *
   * @param existed whether the object or version existed
   * @param versionId the ID of the permanently deleted version or of the created delete marker;
   *     empty for the version {@code null} and in buckets without versioning
   * @param marker whether {@code versionId} is a delete marker
   */
  record Deletion(boolean existed, Optional<String> versionId, boolean marker) {}

  /**
   * Deletes an object. Has no effect if it does not exist and the condition permits that. In
   * buckets with versioning, the versions are kept and a delete marker is created. Fails with
   * AccessDenied for a locked version.
   *
   * @param versionId the version or delete marker to delete permanently
   */
  CompletionStage<Deletion> delete(
      Bucket bucket, String key, Optional<String> versionId, WriteCondition condition);

  /**
   * Like {@link #delete}, but also deletes a version under retention in governance mode. The caller
   * must have the permission to bypass it.
   */
  CompletionStage<Deletion> deleteBypassingGovernance(
      Bucket bucket, String key, String versionId, WriteCondition condition);

  /**
   * Adds a delete marker of another store. Fails with PreconditionFailed if the key has it already,
   * and with ConditionalRequestConflict if it would replace a version that was not imported.
   */
  default CompletionStage<Void> importMarker(
      Bucket bucket, String key, Provenance marker, Optional<String> deletionDenial) {
    throw new StoreException(Failure.NOT_SUPPORTED, "This bucket does not support imports");
  }

  /**
   * Changes the retention or legal hold of an object, in a bucket with Object Lock. Fails like
   * {@link #find}, and with AccessDenied if the present retention does not permit the change; empty
   * if the object does not exist.
   */
  CompletionStage<Optional<ObjectInfo>> lock(
      Bucket bucket, String key, Optional<String> versionId, LockChange change);

  /**
   * Replaces the tags of an object and changes nothing else. Fails like {@link #find}; empty if the
   * object does not exist.
   */
  CompletionStage<Optional<ObjectInfo>> tag(
      Bucket bucket, String key, Optional<String> versionId, TagSet tags);

  /**
   * Puts the data keys of an object under another KMS key, for {@code requester}, and changes
   * nothing else: data, ETag and times stay. Fails like {@link #find}, and with AccessDenied for a
   * locked version; empty if the object does not exist.
   *
   * @param changed with SSE-KMS
   */
  default CompletionStage<Optional<ObjectInfo>> reencrypt(
      Bucket bucket,
      String key,
      Optional<String> versionId,
      ObjectEncryption changed,
      Requester requester) {
    throw new StoreException(
        Failure.NOT_SUPPORTED, "This bucket does not support UpdateObjectEncryption");
  }

  /**
   * Like {@link #reencrypt}, with a choice about locked versions.
   *
   * @param changed with DSSE-KMS if the object has that, and otherwise with SSE-KMS
   * @param despiteLock whether a locked version may move from one KMS key to another
   */
  default CompletionStage<Optional<ObjectInfo>> rewrap(
      Bucket bucket,
      String key,
      Optional<String> versionId,
      ObjectEncryption changed,
      Requester requester,
      boolean despiteLock) {
    return reencrypt(bucket, key, versionId, changed, requester);
  }

  /**
   * Gives a version new data keys and new ciphertext, and changes nothing else that clients see but
   * its KMS key. Blocks. Fails with InvalidRequest under SSE-C.
   *
   * @return false if the version does not exist, or no longer does
   */
  default boolean reencryptData(
      Bucket bucket, String key, Optional<String> versionId, ReencryptionPlan plan) {
    throw new StoreException(Failure.NOT_SUPPORTED, "This bucket does not support re-encryption");
  }

  /**
   * Replaces the ACL of an object and changes nothing else. Fails like {@link #find}, and with
   * ConditionalRequestConflict if the object has another owner by now; empty if it does not exist.
   */
  CompletionStage<Optional<ObjectInfo>> setAcl(
      Bucket bucket, String key, Optional<String> versionId, Acl acl);

  /**
   * The parameters of an atomic rename within a bucket.
   *
   * @param clientToken makes retries idempotent: for some minutes, the same token and parameters
   *     succeed again without effect, and other parameters fail with IdempotencyParameterMismatch
   */
  record Rename(
      Bucket bucket,
      String sourceKey,
      String key,
      WriteCondition sourceCondition,
      WriteCondition condition,
      Optional<String> clientToken) {}

  /**
   * Renames an object. Fails with NoSuchKey if the source does not exist, and with
   * PreconditionFailed if a condition is not met.
   */
  CompletionStage<Void> rename(Rename rename);

  /**
   * The parameters of a listing.
   *
   * @param prefix the prefix of the keys
   * @param delimiter groups keys into common prefixes, up to its first occurrence after the prefix;
   *     empty for none
   * @param after the listing contains keys and common prefixes greater than this one, in byte
   *     order; empty to start from the beginning
   * @param limit maximum number of keys and common prefixes, 1 to 1000
   * @param uploadsToo whether uploads in progress contribute to the common prefixes (directory
   *     buckets)
   */
  record ListQuery(
      Bucket bucket,
      String prefix,
      String delimiter,
      String after,
      int limit,
      boolean uploadsToo) {}

  /**
   * A page of a listing.
   *
   * @param next the value of {@link ListQuery#after} for the next page; empty on the last page
   */
  record Listing(List<ObjectInfo> objects, List<String> commonPrefixes, Optional<String> next) {}

  /** Lists a page of objects in UTF-8 byte order. */
  CompletionStage<Listing> list(ListQuery query);

  /**
   * Like {@link ListQuery}, for all versions and delete markers.
   *
   * @param afterVersionId also list versions of the key {@code after} that are older than this one;
   *     empty to continue after that key
   */
  record VersionQuery(
      Bucket bucket,
      String prefix,
      String delimiter,
      String after,
      Optional<String> afterVersionId,
      int limit) {}

  /**
   * A version in a listing.
   *
   * @param versionId {@code null} for the null version
   * @param object empty for a delete marker
   */
  record ListedVersion(
      String key,
      String versionId,
      boolean latest,
      Instant lastModified,
      Optional<ObjectInfo> object,
      Optional<String> markerReplication) {
    public ListedVersion(
        String key,
        String versionId,
        boolean latest,
        Instant lastModified,
        Optional<ObjectInfo> object) {
      this(key, versionId, latest, lastModified, object, Optional.empty());
    }
  }

  /**
   * @param next the last key or common prefix of this page; empty on the last page
   * @param nextVersionId the last version ID of this page; empty if a common prefix is last
   */
  record VersionListing(
      List<ListedVersion> versions,
      List<String> commonPrefixes,
      Optional<String> next,
      Optional<String> nextVersionId) {}

  /**
   * Lists a page of versions in UTF-8 byte order of the keys, the newest version of a key first.
   */
  CompletionStage<VersionListing> listVersions(VersionQuery query);
}
