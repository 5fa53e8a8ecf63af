package coffer.node.index.decision;

import coffer.node.index.call.IndexCall;
import coffer.node.index.call.IndexCall.RingWrite;
import coffer.node.index.call.IndexReply;
import coffer.node.index.record.ObjectRecord;
import coffer.node.index.row.BucketStamp;
import coffer.node.index.row.IndexView;
import coffer.node.index.row.PositionCodec;
import coffer.store.object.ObjectInfo;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The dispatch of calls to the decisions about rows. Pure functions; {@code now} dates garbage and
 * expires old client tokens, {@code trusted} ends the retention of locked objects.
 */
public final class CallDecisions {
  private static final IndexReply DONE = new IndexReply.Done();

  private CallDecisions() {}

  /**
   * The changes and the answer of a write; fails with {@link coffer.store.StoreException} when it
   * is refused.
   */
  public static Decision<IndexReply> decide(
      IndexView view, IndexCall.Write write, Instant now, Supplier<Optional<Instant>> trusted) {
    return switch (write) {
      case IndexCall.CreateBucket(var bucket) -> BucketDecisions.createOrRefer(view, bucket);
      case IndexCall.ReplaceBucket(var changed) ->
          BucketDecisions.replace(view, changed).map(IndexReply.OneBucket::new);
      case IndexCall.DeleteBucket(var bucket) -> done(BucketDecisions.delete(view, bucket, now));
      case IndexCall.Put(var bucket, var record, var condition) ->
          ObjectDecisions.put(view, bucket, record, condition, now)
              .map(
                  version -> bucket.versioning().isEmpty() ? DONE : new IndexReply.Stored(version));
      case IndexCall.Append(var bucket, var draft, var offset, var condition) ->
          ObjectDecisions.append(view, bucket, draft, offset, condition, now)
              .map(CallDecisions::info);
      case IndexCall.Delete(var bucket, var key, var condition, var judged) -> {
        var rows = JudgedDecisions.checked(view, bucket, key, Optional.empty(), judged);
        yield ObjectDecisions.delete(rows, bucket, key, condition, now).map(IndexReply.Flag::new);
      }
      case IndexCall.DeleteVersion(
              var bucket,
              var key,
              var versionId,
              var condition,
              var tail,
              var judged,
              var bypass) -> {
        var rows = JudgedDecisions.checked(view, bucket, key, versionId, judged);
        yield versionId
            .map(
                id ->
                    VersionDecisions.remove(
                        rows, bucket, key, id, condition, bypass.orElse(false), now, trusted))
            .orElseGet(() -> VersionDecisions.hide(rows, bucket, key, condition, tail, now))
            .map(IndexReply.Deleted::new);
      }
      case IndexCall.Tag(var bucket, var key, var versionId, var tags) ->
          VersionDecisions.tag(view, bucket, key, versionId, tags).map(IndexReply.Found::new);
      case IndexCall.SetAcl(var bucket, var key, var versionId, var acl) ->
          VersionDecisions.setAcl(view, bucket, key, versionId, acl).map(IndexReply.Found::new);
      case IndexCall.Lock(var bucket, var key, var versionId, var change) ->
          LockDecisions.change(view, bucket, key, versionId, change, trusted)
              .map(IndexReply.Found::new);
      case IndexCall.Reencrypt(var bucket, var key, var versionId, var keys, var despiteLock) ->
          KeyDecisions.reencrypt(view, bucket, key, versionId, keys, despiteLock, trusted)
              .map(IndexReply.Found::new);
      case IndexCall.ReplaceStreams(var owner, var streams) ->
          StreamDecisions.replace(view, owner, streams, now).map(IndexReply.Flag::new);
      case IndexCall.ImportMarker(var bucket, var key, var marker, var denial) ->
          done(ImportDecisions.marker(view, bucket, key, marker, denial, now));
      case IndexCall.NoteReplication(var bucket, var outcome) ->
          done(ReplicationDecisions.note(view, bucket, outcome));
      case IndexCall.UpdateReplica(var bucket, var update) ->
          done(ReplicationDecisions.update(view, bucket, update, trusted));
      case IndexCall.Rename(var rename) -> done(RenameDecision.rename(view, rename, now));
      case IndexCall.CreateUpload(var bucket, var upload) ->
          done(UploadDecisions.create(view, bucket, upload));
      case IndexCall.PutPart(var bucket, var key, var uploadId, var part, var others) ->
          done(UploadDecisions.putPart(view, bucket, key, uploadId, part, others, now));
      case IndexCall.CompleteUpload(var complete, var opaqueEtag, var modified, var keys) ->
          CompleteDecision.complete(view, complete, keys, opaqueEtag, modified, now)
              .map(made -> new IndexReply.Info(made.info(), made.sealed()));
      case IndexCall.SealChecksums(var owner, var streams) ->
          done(StreamDecisions.seal(view, owner, streams));
      case IndexCall.SealCompletion(var upload, var key) ->
          done(SealingDecisions.sealCompletion(view, upload, key));
      case IndexCall.NoteSealing(var progress) ->
          SealingDecisions.note(view, progress).map(IndexReply.Flag::new);
      case IndexCall.AbortUpload(var bucket, var key, var uploadId) ->
          done(UploadDecisions.abort(view, bucket, key, uploadId, now));
      case IndexCall.ReplaceBlob(var extent, var before, var after) ->
          GarbageDecisions.replaceBlob(view, extent, before, after, now).map(IndexReply.Flag::new);
      case IndexCall.Collected(var blobIds) -> done(GarbageDecisions.collected(view, blobIds));
      case IndexCall.WriteKeyRing(var writes) ->
          KeyRingDecisions.write(view, KeyDeletions.completed(view, ringWrites(writes), now))
              .map(IndexReply.Flag::new);
      case IndexCall.WriteJobRows(var writes) ->
          JobDecisions.write(view, ringWrites(writes)).map(IndexReply.Flag::new);
      case IndexCall.Announce(var member, var level) ->
          LevelDecisions.announce(view, member, level).map(IndexReply.Announced::new);
      case IndexCall.NoteLevels(var sightings) -> done(LevelDecisions.note(view, sightings));
      case IndexCall.StoreLayouts call ->
          LayoutDecisions.store(view, call).map(IndexReply.Flag::new);
      case IndexCall.StoreGroups(var row) ->
          GroupDecisions.store(view, row).map(IndexReply.Flag::new);
      case IndexCall.Leave(var nodeId) ->
          MemberDecisions.leave(view, nodeId).map(IndexReply.Flag::new);
      case IndexCall.CloseZone(var closed) ->
          BucketDecisions.closeZone(view, closed).map(IndexReply.Flag::new);
      case IndexCall.Stay(var nodeId) ->
          MemberDecisions.stay(view, nodeId).map(IndexReply.Flag::new);
      case IndexCall.Remove(var nodeId, var ifLeaving) ->
          MemberDecisions.remove(view, nodeId, ifLeaving.orElse(false)).map(IndexReply.Flag::new);
      case IndexCall.Restore(var rows) ->
          done(SealingDecisions.afterRestore(view, RestoreDecision.restore(view, rows)));
      case IndexCall.Placed _ -> throw new IllegalArgumentException("IndexGroup unwraps this");
      case IndexCall.Attributed _,
          IndexCall.AddEvent _,
          IndexCall.RemoveEvents _,
          IndexCall.PurgeOutbox _,
          IndexCall.TrimOutbox _,
          IndexCall.SettleDrops _ ->
          throw new IllegalArgumentException("EventDecisions decides this");
    };
  }

  /** The answer of a read; fails with {@link coffer.store.StoreException} when it is refused. */
  public static IndexReply read(IndexView view, IndexCall.Read read) {
    return switch (read) {
      case IndexCall.FindBucket(var name, var known) ->
          known.isPresent() && view.stamp(name).map(BucketStamp::fingerprint).equals(known)
              ? new IndexReply.Done()
              : BucketDecisions.lookUp(view, name);
      case IndexCall.ListBuckets list -> BucketDecisions.page(view, list);
      case IndexCall.Find find when find.paged().orElse(false) ->
          ExtentReads.find(view, find.bucket(), find.key(), find.versionId());
      case IndexCall.Find(var bucket, var key, var infoOnly, var versionId, var partless, _) ->
          new IndexReply.Found(
              infoOnly.orElse(false)
                  ? ObjectDecisions.info(view, bucket, key, versionId, !partless.orElse(false))
                  : ObjectDecisions.find(view, bucket, key, versionId));
      case IndexCall.ReadExtents call -> ExtentReads.page(view, call, /* deleted= */ false);
      case IndexCall.ListObjects(var query) ->
          new IndexReply.ObjectListing(Listings.objects(view, query));
      case IndexCall.ListVersions(var query) ->
          new IndexReply.VersionPage(VersionListings.page(view, query));
      case IndexCall.FindUpload(var bucket, var key, var uploadId) ->
          new IndexReply.OneUpload(UploadDecisions.find(view, bucket, key, uploadId));
      case IndexCall.ListParts(var bucket, var upload, var afterNumber, var limit) ->
          new IndexReply.Parts(UploadDecisions.parts(view, bucket, upload, afterNumber, limit));
      case IndexCall.ListStreams(var owner, var afterNumber, var withoutData) ->
          new IndexReply.Streams(StreamDecisions.page(view, owner, afterNumber, withoutData));
      case IndexCall.ListUploads(var query) ->
          new IndexReply.UploadListing(Listings.uploads(view, query));
      case IndexCall.OldestGarbage(var limit, var from) ->
          new IndexReply.GarbageRuns(GarbageDecisions.oldest(view, from, limit));
      case IndexCall.ListJobRows(var prefix, var after, var limit) ->
          new IndexReply.JobRows(JobDecisions.list(view, prefix, after, limit));
      case IndexCall.ReadOutbox call -> OutboxReads.page(view, call);
      case IndexCall.ListOutboxes call -> OutboxReads.page(view, call);
      case IndexCall.CountUse _, IndexCall.CheckRoom _ ->
          throw new IllegalArgumentException("the leader's counters answer this, not rows");
      case IndexCall.Barrier barrier -> new IndexReply.Applied(PositionCodec.of(view).index());
    };
  }

  /** As {@link #read}; empty when the log has not been applied up to {@code position}. */
  public static Optional<IndexReply> readIfAt(IndexView view, IndexCall.Read read, long position) {
    return PositionCodec.of(view).index() < position
        ? Optional.empty()
        : Optional.of(read(view, read));
  }

  private static Decision<IndexReply> done(Decision<Void> decision) {
    return new Decision<>(decision.changes(), DONE);
  }

  /** Without parts, of which there may be ten thousand, since the answer is stored in a row. */
  private static IndexReply info(ObjectRecord record) {
    var info = record.info();
    return new IndexReply.Info(
        new ObjectInfo(
            info.key(),
            info.size(),
            info.etag(),
            info.lastModified(),
            info.headers(),
            info.encryption(),
            info.checksum(),
            info.versionId(),
            List.of()));
  }

  private static List<coffer.kms.ring.KeyRing.Write> ringWrites(List<RingWrite> writes) {
    return writes.stream()
        .map(
            write ->
                new coffer.kms.ring.KeyRing.Write(
                    write.id(), write.expectedVersion(), write.value().orElse(null)))
        .toList();
  }
}
