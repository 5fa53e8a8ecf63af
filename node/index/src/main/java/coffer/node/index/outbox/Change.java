package coffer.node.index.outbox;

import coffer.node.index.call.IndexCall;
import coffer.node.index.call.IndexReply;
import coffer.node.index.decision.Decision;
import coffer.node.index.row.IndexView;
import coffer.node.index.row.ObjectVersion;
import coffer.node.index.row.RowChanges;
import coffer.store.bucket.Bucket;
import coffer.store.event.Event;
import coffer.store.event.EventType;
import coffer.store.event.Origin;
import coffer.store.event.ReplicationFailure;
import coffer.store.object.ObjectInfo;
import java.time.Instant;
import java.util.HashMap;
import java.util.Optional;

/**
 * What a write did to an object.
 *
 * @param bucket the outline of the stored one, and not as the caller knew it
 * @param versionId empty for the version {@code null}
 * @param written the version's new row; empty for deletions and delete markers
 * @param changes of the decision
 */
record Change(
    Bucket bucket,
    EventType type,
    String key,
    Optional<String> versionId,
    Optional<WrittenVersion> written,
    Origin origin,
    Instant time,
    RowChanges changes,
    Optional<ReplicationFailure> failure) {
  /** Empty if the write is none that causes an event. */
  static Optional<Change> of(
      IndexView view,
      Bucket bucket,
      IndexCall.Write write,
      Decision<IndexReply> decision,
      Origin origin,
      Instant now) {
    var of = new Factory(bucket, decision, origin, now);
    return switch (write) {
      case IndexCall.Put put -> of.written(creation(origin), put.record().info().key());
      case IndexCall.CompleteUpload call ->
          of.written(EventType.COMPLETE_UPLOAD, call.complete().upload().key());
      case IndexCall.Tag tag ->
          of.written(
              origin.operation().equals("DeleteObjectTagging")
                  ? EventType.DELETE_TAGS
                  : EventType.PUT_TAGS,
              tag.key());
      case IndexCall.SetAcl acl -> of.written(EventType.PUT_ACL, acl.key());
      case IndexCall.Lock lock ->
          of.written(
              lock.change().legalHold().isPresent()
                  ? EventType.PUT_LEGAL_HOLD
                  : EventType.PUT_RETENTION,
              lock.key());
      case IndexCall.Delete delete ->
          of.removed(removal(delete.judged().isPresent(), false), delete.key(), of.versionId());
      case IndexCall.DeleteVersion delete ->
          of.removed(
              removal(delete.judged().isPresent(), delete.versionId().isEmpty()),
              delete.key(),
              of.versionId());
      case IndexCall.ImportMarker(var _, var key, var marker, var _) ->
          of.removed(
              EventType.DELETE_MARKER,
              key,
              marker.isNull() ? Optional.empty() : Optional.of(marker.position()));
      case IndexCall.NoteReplication(var _, var outcome) when outcome.failure().isPresent() ->
          of.written(EventType.REPLICATION_FAILED, outcome.key(), given(outcome.versionId()))
              .or(
                  () ->
                      of.removed(
                          EventType.REPLICATION_FAILED, outcome.key(), given(outcome.versionId())))
              .map(change -> change.with(outcome.failure()));
      case IndexCall.UpdateReplica(var _, var update) ->
          of.written(EventType.PUT_TAGS, update.key(), given(update.version().versionId()))
              .map(change -> change.as(change.written().orElseThrow().changeFrom(view)));
      default -> Optional.empty();
    };
  }

  private static Optional<String> given(String versionId) {
    return Optional.of(versionId).filter(id -> !id.equals(ObjectVersion.NULL));
  }

  private Change as(EventType other) {
    return new Change(bucket, other, key, versionId, written, origin, time, changes, failure);
  }

  private Change with(Optional<ReplicationFailure> other) {
    return new Change(bucket, type, key, versionId, written, origin, time, changes, other);
  }

  private static EventType creation(Origin origin) {
    return switch (origin.operation()) {
      case "CopyObject" -> EventType.COPY;
      case "PostObject" -> EventType.POST;
      default -> EventType.PUT;
    };
  }

  private static EventType removal(boolean byLifecycle, boolean addsMarker) {
    if (byLifecycle) {
      return addsMarker ? EventType.EXPIRATION_MARKER : EventType.EXPIRATION;
    }
    return addsMarker ? EventType.DELETE_MARKER : EventType.DELETE;
  }

  /** The event for a rule that matches. */
  Event event(String rule) {
    var content = written.map(version -> content(version.row().info()));
    return new Event(
        type, time, Event.Source.of(bucket), rule, key, versionId, content, origin, failure);
  }

  private static Event.Content content(ObjectInfo object) {
    var metadata = new HashMap<>(object.headers());
    metadata
        .keySet()
        .removeIf(name -> !name.equals("content-type") && !name.startsWith("x-amz-meta-"));
    return new Event.Content(object.size(), object.etag(), metadata);
  }

  private record Factory(Bucket bucket, Decision<IndexReply> decision, Origin origin, Instant now) {
    Optional<Change> written(EventType type, String key) {
      return written(type, key, versionId());
    }

    Optional<Change> written(EventType type, String key, Optional<String> versionId) {
      return WrittenVersion.in(decision.changes(), bucket, key, versionId)
          .map(
              row ->
                  new Change(
                      bucket,
                      type,
                      key,
                      versionId,
                      Optional.of(row),
                      origin,
                      now,
                      decision.changes(),
                      Optional.empty()));
    }

    Optional<Change> removed(EventType type, String key, Optional<String> versionId) {
      return Optional.of(
          new Change(
              bucket,
              type,
              key,
              versionId,
              Optional.empty(),
              origin,
              now,
              decision.changes(),
              Optional.empty()));
    }

    Optional<String> versionId() {
      return switch (decision.result()) {
        case IndexReply.Stored(var versionId) -> versionId;
        case IndexReply.Info(var info, _) -> info.versionId();
        case IndexReply.Found(var object) -> object.flatMap(found -> found.info().versionId());
        case IndexReply.Deleted(var deletion) -> deletion.versionId();
        default -> Optional.empty();
      };
    }
  }
}
