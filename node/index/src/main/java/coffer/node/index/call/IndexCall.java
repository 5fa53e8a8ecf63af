package coffer.node.index.call;

import coffer.kms.envelope.ChecksumKey;
import coffer.kms.ring.KeyRing;
import coffer.node.index.log.VoterTerm;
import coffer.node.index.record.CompletionKeys;
import coffer.node.index.record.Extent;
import coffer.node.index.record.ExtentQuery;
import coffer.node.index.record.Judged;
import coffer.node.index.record.NewKeys;
import coffer.node.index.record.NewStreams;
import coffer.node.index.record.ObjectRecord;
import coffer.node.index.record.SealingProgress;
import coffer.node.index.record.StreamKey;
import coffer.node.index.record.StreamOwner;
import coffer.node.index.record.UploadRecord;
import coffer.node.peer.Member;
import coffer.node.peer.level.Sighting;
import coffer.node.peer.placement.PlacedBlob;
import coffer.store.bucket.Bucket;
import coffer.store.checksum.Checksum;
import coffer.store.event.Origin;
import coffer.store.lock.LockChange;
import coffer.store.object.Objects;
import coffer.store.object.Provenance;
import coffer.store.object.ReplicaUpdate;
import coffer.store.object.Uploads;
import coffer.store.object.WriteCondition;
import coffer.store.replication.Outcome;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A request to a group's leader, from any node. {@code CallDecisions} carries it out, {@link
 * IndexCodec} encodes it. Most correspond to methods of {@code ObjectIndex}.
 */
public sealed interface IndexCall {

  /**
   * A call that changes rows; carried out once, however often it is sent with the same {@link
   * CallId}.
   */
  sealed interface Write extends IndexCall {
    /**
     * Whether the leader needs more of the call's bucket than its {@link Bucket#outline outline}.
     */
    default boolean needsDocuments() {
      return switch (this) {
        case CreateBucket _, ReplaceBucket _, NoteReplication _ -> true;
        case Placed call -> call.write().needsDocuments();
        case Attributed call -> call.write().needsDocuments();
        default -> false;
      };
    }

    /** The bucket, if the call changes one of its objects in a way that may cause an event. */
    default Optional<Bucket> bucketOfEvents() {
      return switch (this) {
        case Put call -> Optional.of(call.bucket());
        case CompleteUpload call -> Optional.of(call.complete().bucket());
        case Delete call -> Optional.of(call.bucket());
        case DeleteVersion call -> Optional.of(call.bucket());
        case ImportMarker call -> Optional.of(call.bucket());
        case Tag call -> Optional.of(call.bucket());
        case SetAcl call -> Optional.of(call.bucket());
        case Lock call -> Optional.of(call.bucket());
        case NoteReplication call -> Optional.of(call.bucket());
        case UpdateReplica call -> Optional.of(call.bucket());
        default -> Optional.empty();
      };
    }
  }

  /** A linearizable read. */
  sealed interface Read extends IndexCall {
    /** Whether it is a point lookup: a few rows by known keys, in constant time. */
    default boolean point() {
      return switch (this) {
        case FindBucket find -> true;
        case Find find -> true;
        case ReadExtents read -> false;
        case FindUpload find -> true;
        case ListStreams list -> list.withoutData().isEmpty();
        case Barrier barrier -> true;
        case CheckRoom check -> true;
        case CountUse count -> count.bucket().isPresent();
        case ListBuckets list -> false;
        case ListObjects list -> false;
        case ListVersions list -> false;
        case ListParts list -> false;
        case ListUploads list -> false;
        case OldestGarbage list -> false;
        case ListJobRows list -> false;
        case ReadOutbox list -> false;
        case ListOutboxes list -> false;
      };
    }
  }

  record CreateBucket(Bucket bucket) implements Write {}

  record ReplaceBucket(Bucket changed) implements Write {}

  record DeleteBucket(Bucket bucket) implements Write {}

  record Put(Bucket bucket, ObjectRecord record, WriteCondition condition) implements Write {}

  record Append(Bucket bucket, ObjectRecord draft, long offset, WriteCondition condition)
      implements Write {}

  /**
   * In a bucket that has never had versioning.
   *
   * @param judged the state that the object must still have
   */
  record Delete(Bucket bucket, String key, WriteCondition condition, Optional<Judged> judged)
      implements Write {}

  /**
   * In a bucket that has had versioning.
   *
   * @param versionId the version to delete for good; empty to add a delete marker
   * @param tail random, for the marker's id
   * @param judged as in {@link Delete}
   * @param bypass whether to delete a version under retention in governance mode; absent means
   *     false
   */
  record DeleteVersion(
      Bucket bucket,
      String key,
      Optional<String> versionId,
      WriteCondition condition,
      long tail,
      Optional<Judged> judged,
      Optional<Boolean> bypass)
      implements Write {}

  /**
   * @param tags as {@link coffer.store.object.TagSet#header}; empty for none
   */
  record Tag(Bucket bucket, String key, Optional<String> versionId, String tags) implements Write {}

  /**
   * Replaces the ACL of an object version.
   *
   * @param acl as {@link coffer.store.acl.Acl#text}
   */
  record SetAcl(Bucket bucket, String key, Optional<String> versionId, String acl)
      implements Write {}

  /** Changes the lock of an object version. */
  record Lock(Bucket bucket, String key, Optional<String> versionId, LockChange change)
      implements Write {}

  /**
   * Replaces the keys of an object's streams.
   *
   * @param despiteLock as in {@link Objects#rewrap}
   */
  record Reencrypt(
      Bucket bucket, String key, Optional<String> versionId, NewKeys keys, boolean despiteLock)
      implements Write {}

  /** Commits streams that were encrypted anew. */
  record ReplaceStreams(StreamOwner owner, NewStreams streams) implements Write {}

  /**
   * Reads a page of streams.
   *
   * @param withoutData how many streams to return, with empty inline data; from release 0.6.0 on
   */
  record ListStreams(StreamOwner owner, int afterNumber, Optional<Integer> withoutData)
      implements Read {}

  /** Seals the checksums of stored streams. Release 0.5.0 refuses it. */
  record SealChecksums(StreamOwner owner, List<StreamKey> streams) implements Write {}

  /**
   * Seals what is remembered of a completed upload. Release 0.5.0 refuses it.
   *
   * @param key empty to drop its checksums
   */
  record SealCompletion(StreamOwner upload, Optional<ChecksumKey> key) implements Write {}

  /** Stores the next revision of the group's progress. Release 0.5.0 refuses it. */
  record NoteSealing(SealingProgress progress) implements Write {}

  /** Adds a delete marker of another store. */
  record ImportMarker(Bucket bucket, String key, Provenance marker, Optional<String> deletionDenial)
      implements Write {}

  /** Stores how the sending of a version has ended. */
  record NoteReplication(Bucket bucket, Outcome outcome) implements Write {}

  /** Replaces the tags and the lock of a version for another site. */
  record UpdateReplica(Bucket bucket, ReplicaUpdate update) implements Write {}

  record Rename(Objects.Rename rename) implements Write {}

  record CreateUpload(Bucket bucket, UploadRecord upload) implements Write {}

  /**
   * @param otherChecksums of the part, beside that in its extent
   */
  record PutPart(
      Bucket bucket, String key, String uploadId, Extent part, List<Checksum> otherChecksums)
      implements Write {}

  /**
   * @param keys absent if no part has sealed checksums, or the caller lacks their key
   */
  record CompleteUpload(
      Uploads.Complete complete, String opaqueEtag, Instant now, Optional<CompletionKeys> keys)
      implements Write {}

  record AbortUpload(Bucket bucket, String key, String uploadId) implements Write {}

  /**
   * Makes an extent refer to another blob with the same bytes.
   *
   * @param extent the key of its row
   */
  record ReplaceBlob(byte[] extent, String before, String after) implements Write {}

  record Collected(List<String> runIds) implements Write {}

  /** Writes to the KMS key ring, in the region's group: all or none. */
  record WriteKeyRing(List<RingWrite> writes) implements Write {}

  /** As {@link coffer.kms.ring.KeyRing.Write}; an empty value deletes. */
  record RingWrite(String id, long expectedVersion, Optional<byte[]> value) {
    public static List<RingWrite> of(List<KeyRing.Write> writes) {
      return writes.stream()
          .map(
              write ->
                  new RingWrite(
                      write.id(), write.expectedVersion(), Optional.ofNullable(write.value())))
          .toList();
    }
  }

  /** Writes rows of batch jobs, in the region's group: all or none. */
  record WriteJobRows(List<RingWrite> writes) implements Write {}

  /**
   * Adds or updates the member row of the calling node, in the region's group.
   *
   * @param level the node's feature level; a node that states none is refused
   */
  record Announce(Member member, Optional<Integer> level) implements Write {}

  /** Stores the members' feature levels. Only the region's leader calls it, on itself. */
  record NoteLevels(List<Sighting> sightings) implements Write {}

  /**
   * Replaces layouts and their basis, in the region's group.
   *
   * @param members the states of all members that they were planned for, by node id
   * @param basis its row, with the revision after the stored one
   */
  record StoreLayouts(Map<String, Member.State> members, byte[] basis, List<LayoutWrite> layouts)
      implements Write {}

  /** The row of a scope's layout; an empty one deletes. */
  record LayoutWrite(String scope, Optional<byte[]> row) {}

  /**
   * Replaces the list of the groups on chosen nodes, unless it has changed meanwhile.
   *
   * @param row with the revision after the stored one
   */
  record StoreGroups(byte[] row) implements Write {}

  /** Marks the node as leaving: nothing new is placed on it. */
  record Leave(String nodeId) implements Write {}

  /** Makes a leaving node an active member again. */
  record Stay(String nodeId) implements Write {}

  /**
   * Makes a zone's group refuse new buckets, unless it has one.
   *
   * @param closed false to accept them again
   */
  record CloseZone(boolean closed) implements Write {}

  /**
   * Removes the node for good.
   *
   * @param ifLeaving whether any other node stays; absent means false
   */
  record Remove(String nodeId, Optional<Boolean> ifLeaving) implements Write {}

  /**
   * Writes rows of a backup.
   *
   * @param rows as {@code RowChanges} encodes them
   */
  record Restore(byte[] rows) implements Write {}

  /**
   * A write with the places of the new blobs that it commits. The leader refuses it if too many of
   * them are on removed nodes.
   */
  record Placed(List<PlacedBlob> blobs, Write write) implements Write {
    public Placed {
      blobs = List.copyOf(blobs);
    }
  }

  /** A write with the request that caused it, for its events. */
  record Attributed(Origin origin, Write write) implements Write {
    public Attributed {
      if (write.bucketOfEvents().isEmpty()) {
        throw new IllegalArgumentException("the write causes no event");
      }
    }
  }

  /**
   * Adds an event to an outbox.
   *
   * @param event as {@code EventCodec} encodes it
   */
  record AddEvent(String outbox, byte[] event) implements Write {}

  record RemoveEvents(String outbox, List<Long> sequences) implements Write {}

  /** Removes a batch of the entries up to the sequence {@code last}. */
  record PurgeOutbox(String outbox, long last) implements Write {}

  /** Drops a batch of the entries that exceed the outbox's bound. */
  record TrimOutbox(String outbox) implements Write {}

  record SettleDrops(String outbox, long dropped) implements Write {}

  /** Reads the entries after a sequence. Only the group of objects is asked. */
  record ReadOutbox(String outbox, long after, int limit) implements Read {}

  /** Lists the sums of outboxes, from a name on. Only the group of objects is asked. */
  record ListOutboxes(String from, int limit) implements Read {}

  /**
   * @param known the {@link coffer.node.index.row.BucketCodec#fingerprint} of the bucket as the
   *     caller has it. If that is still right, the reply may be {@link IndexReply.Done}
   */
  record FindBucket(String name, Optional<Long> known) implements Read {
    public FindBucket(String name) {
      this(name, Optional.empty());
    }
  }

  /** As {@link coffer.store.job.JobRows#list}. */
  record ListJobRows(String prefix, String after, int limit) implements Read {}

  /**
   * The buckets of the called group.
   *
   * @param outlines whether {@link Bucket#outline outlines} are enough; release 0.5.0 neither sends
   *     nor heeds it
   */
  record ListBuckets(String account, String after, int limit, Optional<Boolean> outlines)
      implements Read {

    /** Asks for outlines. */
    public ListBuckets(String account, String after, int limit) {
      this(account, after, limit, Optional.of(true));
    }
  }

  /**
   * Looks up an object.
   *
   * @param infoOnly whether extents may be omitted, except those that the API reports as parts;
   *     absent means false
   * @param versionId the version asked for; absent for the latest
   * @param partless whether these may be omitted too
   * @param paged whether the reply may be {@link IndexReply.Paged}; release 0.5.0 ignores it
   */
  record Find(
      Bucket bucket,
      String key,
      Optional<Boolean> infoOnly,
      Optional<String> versionId,
      Optional<Boolean> partless,
      Optional<Boolean> paged)
      implements Read {}

  /** Reads a page of an object's extents. Release 0.5.0 refuses it. */
  record ReadExtents(ExtentQuery query) implements Read {}

  record ListObjects(Objects.ListQuery query) implements Read {}

  record ListVersions(Objects.VersionQuery query) implements Read {}

  record FindUpload(Bucket bucket, String key, String uploadId) implements Read {}

  record ListParts(Bucket bucket, Uploads.Upload upload, int afterNumber, int limit)
      implements Read {}

  record ListUploads(Uploads.ListQuery query) implements Read {}

  /**
   * @param from the earliest date of interest
   */
  record OldestGarbage(int limit, Instant from) implements Read {}

  /**
   * Asks what counts against quotas.
   *
   * @param bucket empty for the sums of all accounts in the called group
   */
  record CountUse(Optional<Bucket> bucket) implements Read {}

  /** Fails if that many more bytes would exceed a quota now. */
  record CheckRoom(Bucket bucket, long bytes) implements Read {}

  /**
   * Confirms leadership and returns the read index.
   *
   * @param asker the calling replica's term; absent if the caller has none
   */
  record Barrier(Optional<VoterTerm> asker) implements Read {}
}
