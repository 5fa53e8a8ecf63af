package coffer.node.index.outbox;

import static coffer.node.index.decision.MapView.assertRefused;
import static coffer.store.replication.ReplicationStatus.COMPLETED;
import static coffer.store.replication.ReplicationStatus.FAILED;
import static org.junit.jupiter.api.Assertions.assertEquals;

import coffer.kms.ring.RowCodec;
import coffer.node.index.call.IndexCall;
import coffer.node.index.call.IndexReply;
import coffer.node.index.decision.CallDecisions;
import coffer.node.index.decision.MapView;
import coffer.node.index.decision.OutboxReads;
import coffer.node.index.record.Judged;
import coffer.node.index.record.ObjectRecord;
import coffer.node.index.record.Samples;
import coffer.node.index.row.ObjectVersion;
import coffer.store.Failure;
import coffer.store.bucket.Bucket;
import coffer.store.bucket.Versioning;
import coffer.store.event.Bound;
import coffer.store.event.EventDocuments;
import coffer.store.event.EventType;
import coffer.store.event.Origin;
import coffer.store.event.Outboxes;
import coffer.store.event.ReplicationFailure;
import coffer.store.event.Target;
import coffer.store.lock.ObjectLock;
import coffer.store.lock.Retention;
import coffer.store.object.ObjectInfo;
import coffer.store.object.Objects.ListedVersion;
import coffer.store.object.Objects.VersionQuery;
import coffer.store.object.Provenance;
import coffer.store.object.ReplicaUpdate;
import coffer.store.object.TagSet;
import coffer.store.object.WriteCondition;
import coffer.store.replication.Destination;
import coffer.store.replication.Outcome;
import coffer.store.replication.Replica;
import coffer.store.replication.ReplicationState;
import coffer.store.replication.ReplicationStatus;
import coffer.store.replication.Revision;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The decisions of replication, as the leader makes them, for the one key {@code k}. */
final class ReplicationSubscriberTest {
  private static final Destination FAR = new Destination("far", "copy");
  private static final String RULES =
      """
      <ReplicationConfiguration><Rule><ID>all</ID><Status>Enabled</Status><Destination>
      <Bucket>arn:coffer:site:::far/copy</Bucket></Destination></Rule></ReplicationConfiguration>\
      """;
  private static final Bucket BUCKET =
      Samples.bucket("general", 1)
          .withVersioning(Versioning.ENABLED)
          .withDocument(EventDocuments.REPLICATION, Optional.of(RULES))
          .withDocument(EventDocuments.LISTENERS, Optional.of(Instant.MAX.toString()));
  private static final ReplicationFailure FAILURE =
      new ReplicationFailure("all", "copy", Samples.NOW, "Why");
  private static final String OUTBOX = Outboxes.lane("site/far", BUCKET.name() + "/all");
  private static final Supplier<Optional<Instant>> TRUSTED = () -> Optional.of(Samples.NOW);

  private final MapView view = new MapView();
  private final EventDecisions decisions = new EventDecisions();
  private int writes;

  @BeforeEach
  void createBucketAndSite() {
    call(new IndexCall.CreateBucket(BUCKET));
    site(
        0,
        Optional.of(new RowCodec<>(Bounds.Bounded.class).encode(new Bounds.Bounded(Bound.USUAL))));
  }

  private void site(long version, Optional<byte[]> row) {
    call(
        new IndexCall.WriteKeyRing(
            List.of(new IndexCall.RingWrite(Target.ROWS + FAR.targetId(), version, row))));
  }

  private void call(IndexCall.Write call) {
    var now = Samples.NOW;
    view.apply(
        decisions.decide(
            view, call, now, TRUSTED, write -> CallDecisions.decide(view, write, now, TRUSTED)));
  }

  private void put(Map<String, String> headers) {
    writes++;
    var sample = Samples.object("k", "e", Samples.extent(1, writes, 3, Samples.run(writes)));
    var object = new ObjectRecord(sample.info().withHeaders(headers), sample.extents());
    call(new IndexCall.Put(BUCKET, object, WriteCondition.NONE));
  }

  private void delete(Optional<String> id, Optional<Judged> judged) {
    call(
        new IndexCall.DeleteVersion(
            BUCKET, "k", id, WriteCondition.NONE, 7, judged, Optional.empty()));
  }

  /** Lifecycle deletes the latest version: an object by a marker, a marker for good. */
  private void expire() {
    var latest = versions().getFirst();
    var stream = Samples.extent(1, writes, 3, Samples.run(writes)).streamId();
    var made = latest.lastModified();
    if (latest.object().isPresent()) {
      delete(Optional.empty(), Optional.of(new Judged(BUCKET.version(), made, "", stream, "")));
    } else {
      var judged =
          new Judged(BUCKET.version(), made, "", "", Judged.latest(latest.versionId(), made));
      delete(Optional.of(latest.versionId()), Optional.of(judged));
    }
  }

  private void note(ObjectInfo sent, ReplicationStatus status) {
    var failure = Optional.of(FAILURE).filter(any -> status == FAILED);
    call(
        new IndexCall.NoteReplication(BUCKET, Outcome.of(sent, FAR, failure, List.of(FAR.name()))));
  }

  private void update(Provenance version, String tags, ObjectLock lock) {
    update(version, tags, lock, Optional.empty());
  }

  private void update(Provenance version, String tags, ObjectLock lock, Optional<Long> revision) {
    var update =
        new IndexCall.UpdateReplica(
            BUCKET,
            new ReplicaUpdate(
                "k", version, tags, lock, true, revision, Optional.empty(), Optional.empty()));
    call(new IndexCall.Attributed(new Origin(ReplicaUpdate.OPERATION, "", "", ""), update));
  }

  private List<ListedVersion> versions() {
    var query = new VersionQuery(BUCKET, "", "", "", Optional.empty(), 100);
    return ((IndexReply.VersionPage) CallDecisions.read(view, new IndexCall.ListVersions(query)))
        .listing()
        .versions();
  }

  private ObjectInfo latest() {
    return versions().getFirst().object().orElseThrow();
  }

  /** Newest first. */
  private List<String> states() {
    return versions().stream()
        .map(of -> ReplicationState.of(of).text().replace("far/copy=", ""))
        .toList();
  }

  private List<EventType> events(String outbox) {
    return OutboxReads.entries(view, outbox, 0, 100).stream().map(of -> of.event().type()).toList();
  }

  private static Provenance replica(int second, String etag) {
    var time = Instant.ofEpochSecond(second);
    var id = ObjectVersion.next(time, 0, second, false).position();
    return new Provenance(id, false, time, etag, id).asReplica();
  }

  private static ObjectLock compliance(int seconds) {
    var until = Samples.NOW.plusSeconds(seconds);
    return ObjectLock.NONE.withRetention(
        Optional.of(new Retention(Retention.Mode.COMPLIANCE, until)));
  }

  @Test
  void versionsAndMarkersAreQueuedButDeletionsOfVersionsAreNot() {
    put(Map.of());
    delete(Optional.empty(), Optional.empty());
    assertEquals(List.of("PENDING", "PENDING"), states());
    versions().forEach(version -> delete(Optional.of(version.versionId()), Optional.empty()));
    assertEquals(List.of(EventType.PUT, EventType.DELETE_MARKER), events(OUTBOX));
  }

  @Test
  void versionIsPendingEvenIfItsEventIsDropped() {
    site(1, Optional.empty());
    put(Map.of());
    assertEquals(List.of(), events(OUTBOX));
    assertEquals(List.of("PENDING"), states());
  }

  @Test
  void outcomeCountsOnlyForTheStateThatWasSent() {
    put(Map.of());
    var untagged = latest();
    call(new IndexCall.Tag(BUCKET, "k", Optional.empty(), "a=b"));
    var tagged = latest();
    put(Map.of());
    note(untagged, COMPLETED);
    assertEquals(List.of("PENDING", "PENDING"), states());
    note(tagged, COMPLETED);
    assertEquals(List.of("PENDING", "COMPLETED"), states());
    call(new IndexCall.Tag(BUCKET, "k", tagged.versionId(), ""));
    assertEquals(List.of("PENDING", "PENDING"), states());
  }

  @Test
  void failureIsAnEventOnce() {
    put(Map.of());
    note(latest(), FAILED);
    note(latest(), FAILED);
    note(latest(), COMPLETED);
    assertEquals(
        List.of(EventType.PUT, EventType.REPLICATION_FAILED),
        events(Outboxes.listening(BUCKET.id())));
    var last = OutboxReads.entries(view, Outboxes.listening(BUCKET.id()), 0, 100).getLast();
    assertEquals(Optional.of(FAILURE), last.event().failure());
    assertEquals(List.of(EventType.PUT), events(OUTBOX));
  }

  @Test
  void outcomeEndsTheWaitForDestinationsThatAreGoneUnlessTheSendersRulesAreOld() {
    put(Map.of());
    var near = new Destination("near", "copy");
    var outcome = Outcome.of(latest(), near, Optional.empty(), List.of(near.name()));
    var old = BUCKET.withDocument(EventDocuments.REPLICATION, Optional.of("<old/>"));
    call(new IndexCall.NoteReplication(old, outcome));
    assertEquals(List.of("PENDING near/copy=COMPLETED"), states());
    call(new IndexCall.NoteReplication(BUCKET, outcome));
    assertEquals(List.of("near/copy=COMPLETED"), states());
  }

  @Test
  void lifecycleWaitsForVersionsAndKeepsItsMarkersHere() {
    put(Map.of());
    assertRefused(Failure.CONDITION_FAILED, this::expire);
    note(latest(), COMPLETED);
    expire();
    assertEquals(List.of("LIFECYCLE", "COMPLETED"), states());
    assertEquals(List.of(EventType.PUT), events(OUTBOX));
  }

  @Test
  void lifecycleWaitsForMarkers() {
    delete(Optional.empty(), Optional.empty());
    assertRefused(Failure.CONDITION_FAILED, this::expire);
    var id = versions().getFirst().versionId();
    call(
        new IndexCall.NoteReplication(
            BUCKET, Outcome.ofMarker("k", id, FAR, Optional.empty(), List.of(FAR.name()))));
    expire();
    assertEquals(List.of(), states());
  }

  @Test
  void replicasAreNotSentOn() {
    put(replica(1, "e").in(Map.of()));
    call(new IndexCall.Tag(BUCKET, "k", Optional.empty(), "a=b"));
    note(latest(), COMPLETED);
    call(new IndexCall.ImportMarker(BUCKET, "k", replica(2, ""), Optional.empty()));
    assertEquals(List.of("REPLICA", "REPLICA"), states());
    assertEquals(List.of(), events(OUTBOX));
  }

  @Test
  void versionThatComesBackIsARepetitionAndItsUpdateIsNotQueued() {
    put(Map.of());
    note(latest(), COMPLETED);
    var id = latest().versionId().orElseThrow();
    var back = new Provenance(id, false, latest().lastModified(), "e", id).asReplica();
    assertRefused(Failure.CONDITION_FAILED, () -> put(back.in(Map.of())));
    update(back, "a=b", ObjectLock.NONE);
    assertEquals("a=b", TagSet.of(latest()).header());
    assertEquals(List.of("COMPLETED"), states());
    assertEquals(List.of(EventType.PUT), events(OUTBOX));
  }

  @Test
  void updateWeakensNoComplianceAndTouchesNoOtherVersion() {
    put(replica(1, "e").in(compliance(60).withLegalHold(true).in(Map.of())));
    assertRefused(Failure.FORBIDDEN, () -> update(replica(1, "e"), "", compliance(30)));
    assertRefused(Failure.NO_SUCH_VERSION, () -> update(replica(1, "other"), "", compliance(90)));
    update(replica(1, "e"), "", compliance(90));
    update(replica(1, "e"), "", compliance(90));
    assertEquals(compliance(90).withLegalHold(true), ObjectLock.of(latest().headers()));
    assertEquals(
        List.of(EventType.PUT, EventType.PUT_RETENTION), events(Outboxes.listening(BUCKET.id())));
  }

  @Test
  void versioningCannotBeSuspended() {
    var suspended = new IndexCall.ReplaceBucket(BUCKET.withVersioning(Versioning.SUSPENDED));
    assertRefused(Failure.INVALID_BUCKET_STATE, () -> call(suspended));
  }

  @Test
  void eachChangeOfAPendingVersionRaisesItsRevision() {
    put(Map.of());
    assertEquals(0, Revision.of(latest()));
    call(new IndexCall.Tag(BUCKET, "k", Optional.empty(), "a=b"));
    assertEquals(Samples.NOW.toEpochMilli(), Revision.of(latest()));
    call(new IndexCall.Tag(BUCKET, "k", Optional.empty(), ""));
    assertEquals(Samples.NOW.toEpochMilli() + 1, Revision.of(latest()));
  }

  @Test
  void lateUpdateUndoesNeitherTagsNorALegalHold() {
    var version = replica(1, "e");
    var held = ObjectLock.NONE.withLegalHold(true);
    put(version.in(Map.of()));
    update(version, "a=b", held, Optional.of(9L));
    assertRefused(
        Failure.CONDITION_FAILED,
        () -> update(version, "", held.withLegalHold(false), Optional.of(8L)));
    assertEquals("a=b", TagSet.of(latest()).header());
    assertEquals(held, ObjectLock.of(latest().headers()));
    update(version, "c=d", held, Optional.empty());
    assertEquals("c=d", TagSet.of(latest()).header());
    assertEquals(9, Revision.of(latest()));
  }

  @Test
  void versionThatChangedWhileItWasSentKeepsTheIdOfItsReplica() {
    put(Map.of());
    var untagged = latest();
    call(new IndexCall.Tag(BUCKET, "k", Optional.empty(), "a=b"));
    var replica = Optional.of(new Replica("an id=,u@", true, false, true));
    call(
        new IndexCall.NoteReplication(
            BUCKET,
            Outcome.of(untagged, FAR, Optional.empty(), List.of(FAR.name())).with(replica)));
    assertEquals(Optional.of(ReplicationStatus.PENDING), ReplicationState.of(latest()).status());
    note(latest(), COMPLETED);
    assertEquals(replica, ReplicationState.of(latest()).replicaAt(FAR));
  }
}
