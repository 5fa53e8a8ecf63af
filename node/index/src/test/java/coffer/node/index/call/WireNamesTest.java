package coffer.node.index.call;

import static org.junit.jupiter.api.Assertions.assertEquals;

import coffer.node.index.record.Extent;
import coffer.node.index.record.ObjectRecord;
import coffer.node.index.record.UploadRecord;
import coffer.store.bucket.Bucket;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Nodes of two releases send each other records by the names of their types and components: what
 * stands here may get more components and more records, and none may go or change its name.
 */
final class WireNamesTest {
  private static final String NAMES =
      """
      AbortUpload(bucket, key, uploadId)
      AddEvent(outbox, event)
      Announce(member, level)
      Announced(founder)
      Append(bucket, draft, offset, condition)
      Applied(index)
      Attributed(origin, write)
      Barrier(asker)
      Buckets(buckets)
      CheckRoom(bucket, bytes)
      Checksum(algorithm, type, value)
      ChecksumKey(secret)
      CloseZone(closed)
      Collected(runIds)
      Complete(bucket, upload, parts, checksum, size, condition, consecutive)
      CompleteUpload(complete, opaqueEtag, now, keys)
      CompletionKeys(parts, own, under)
      CountUse(bucket)
      CreateBucket(bucket)
      CreateUpload(bucket, upload)
      Delete(bucket, key, condition, judged)
      DeleteBucket(bucket)
      DeleteVersion(bucket, key, versionId, condition, tail, judged, bypass)
      Deleted(deletion)
      Deletion(existed, versionId, marker)
      Destination(site, bucket)
      Done()
      Elsewhere(group)
      Events(events, last)
      ExtentQuery(owner, group, sealedKey, span)
      ExtentRows(rows, sealedKey, deleted)
      Find(bucket, key, infoOnly, versionId, partless, paged)
      FindBucket(name, known)
      FindUpload(bucket, key, uploadId)
      Flag(value)
      Found(object)
      Garbage(runId, since)
      GarbageRuns(runs)
      ImportMarker(bucket, key, marker, deletionDenial)
      Info(info, sealed)
      JobRows(rows)
      Judged(bucketVersion, made, tags, stream, latest)
      LayoutWrite(scope, row)
      Leave(nodeId)
      ListBuckets(account, after, limit, outlines)
      ListJobRows(prefix, after, limit)
      ListObjects(query)
      ListOutboxes(from, limit)
      ListParts(bucket, upload, afterNumber, limit)
      ListQuery(bucket, prefix, delimiter, after, limit, uploadsToo)
      ListQuery(bucket, prefix, delimiter, afterKey, afterUploadId, limit)
      ListStreams(owner, afterNumber, withoutData)
      ListUploads(query)
      ListVersions(query)
      ListedPart(number, etag, checksum)
      ListedVersion(key, versionId, latest, lastModified, object, markerReplication)
      Listing(objects, commonPrefixes, next)
      Listing(uploads, commonPrefixes, nextKey, nextUploadId)
      Lock(bucket, key, versionId, change)
      LockChange(legalHold, retention, bypassGovernance)
      Member(nodeId, zone, host, port, raftPeer, state, url)
      NewKeys(before, encryption, sealedKey, wrappedKeys)
      NewStreams(group, before, encryption, sealedKey, replacements, last)
      NoteLevels(sightings)
      NoteReplication(bucket, outcome)
      NoteSealing(progress)
      NumberedEvent(sequence, event)
      ObjectEncryption(algorithm, kmsKeyArn, bucketKey, userContext, customerKeySeal)
      ObjectInfo(key, size, etag, lastModified, headers, encryption, checksum, versionId, parts)
      ObjectListing(listing)
      ObjectLock(retention, legalHold)
      OldestGarbage(limit, from)
      OneBucket(bucket)
      OneUpload(upload)
      Origin(operation, principalId, address, requestId)
      OutboxRows(rows)
      OutboxSums(outbox, row)
      Outcome(key, versionId, sent, destination, failure, named, replica)
      Paged(object)
      PagedObject(tail, group, sealedKey, count, numbers)
      Part(number, size, etag, lastModified, checksum)
      PartInfo(number, size, checksum)
      Parts(parts)
      Placed(blobs, write)
      PlacedBlob(scope, blobId, holders, needed, spare)
      Provenance(position, isNull, lastModified, etag, sourceVersion, replica)
      PurgeOutbox(outbox, last)
      Put(bucket, record, condition)
      PutPart(bucket, key, uploadId, part, otherChecksums)
      QuotaUse(bytes, objects)
      ReadExtents(query)
      ReadOutbox(outbox, after, limit)
      Reencrypt(bucket, key, versionId, keys, despiteLock)
      Refused(error, message, details)
      Remove(nodeId, ifLeaving)
      RemoveEvents(outbox, sequences)
      Rename(bucket, sourceKey, key, sourceCondition, condition, clientToken)
      Rename(rename)
      ReplaceBlob(extent, before, after)
      ReplaceBucket(changed)
      ReplaceStreams(owner, streams)
      Replacement(streamId, extent, opens, seals)
      Replica(versionId, isEncrypted, hasChecksum, isRetained)
      ReplicaUpdate(key, version, tags, lock, bypassGovernance, revision, tagsDenial, retentionDenial)
      ReplicationFailure(rule, bucket, written, reason)
      Restore(rows)
      Retention(mode, until)
      RingWrite(id, expectedVersion, value)
      Row(id, version, value)
      SealChecksums(owner, streams)
      SealCompletion(upload, key)
      SealedCompletion(under, checksums)
      SealedKey(purpose, keyArn, context, blob)
      SealingProgress(revision, stage, bucket, from, changed, purge)
      SetAcl(bucket, key, versionId, acl)
      SettleDrops(outbox, dropped)
      Sighting(nodeId, known, answered)
      SomeBuckets(buckets, group)
      Span(firstNumber, lastNumber, dataFrom, until, heapBytes)
      Stay(nodeId)
      StoreGroups(row)
      StoreLayouts(members, basis, layouts)
      Stored(versionId)
      StreamKey(partNumber, streamId, key)
      StreamOwner(bucket, key, versionId, uploadId)
      StreamPage(group, encryption, sealedKey, moving, extents, last)
      Streams(page)
      Tag(bucket, key, versionId, tags)
      TrimOutbox(outbox)
      UpdateReplica(bucket, update)
      Upload(key, uploadId, initiated, headers, encryption, etagRule, checksumAlgorithm, checksumType, initiator)
      UploadListing(listing)
      Uses(uses)
      VersionListing(versions, commonPrefixes, next, nextVersionId)
      VersionPage(listing)
      VersionQuery(bucket, prefix, delimiter, after, afterVersionId, limit)
      VoterTerm(voter, term)
      WriteCondition(ifMatch, ifNoneMatchAny, ifSize, ifLastModified, ifNoneMatch, ifModifiedSince, ifUnmodifiedSince, deletionDenial)
      WriteJobRows(writes)
      WriteKeyRing(writes)
      """;

  /** They travel as bytes. */
  private static final Set<Class<?>> ENCODED =
      Set.of(Bucket.class, Extent.class, ObjectRecord.class, UploadRecord.class);

  private final Map<String, String> found = new HashMap<>();

  @Test
  void recordsKeepTheirNames() {
    Stream.of(IndexCall.Write.class, IndexCall.Read.class, IndexReply.class)
        .flatMap(kind -> Arrays.stream(kind.getPermittedSubclasses()))
        .forEach(this::add);
    assertEquals(NAMES, found.values().stream().sorted().collect(Collectors.joining()));
  }

  private void add(Type type) {
    if (type instanceof ParameterizedType generic) {
      List.of(generic.getActualTypeArguments()).forEach(this::add);
    } else if (type instanceof Class<?> record
        && record.isRecord()
        && !ENCODED.contains(record)
        && !found.containsKey(record.getName())) {
      var components = record.getRecordComponents();
      var names = Arrays.stream(components).map(RecordComponent::getName);
      found.put(
          record.getName(),
          record.getSimpleName() + names.collect(Collectors.joining(", ", "(", ")\n")));
      Arrays.stream(components).map(RecordComponent::getGenericType).forEach(this::add);
    }
  }
}
