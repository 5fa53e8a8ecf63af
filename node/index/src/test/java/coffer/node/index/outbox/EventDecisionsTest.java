package coffer.node.index.outbox;

import static coffer.node.index.decision.MapView.assertRefused;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.kms.ring.RowCodec;
import coffer.node.index.call.IndexCall;
import coffer.node.index.call.IndexReply;
import coffer.node.index.decision.CallDecisions;
import coffer.node.index.decision.Decision;
import coffer.node.index.decision.MapView;
import coffer.node.index.decision.OutboxReads;
import coffer.node.index.record.Samples;
import coffer.node.index.row.EventCodec;
import coffer.node.index.row.OutboxRow;
import coffer.node.index.row.RowChanges;
import coffer.node.index.row.RowKeys;
import coffer.store.Failure;
import coffer.store.bucket.Bucket;
import coffer.store.bucket.Versioning;
import coffer.store.event.Backlog;
import coffer.store.event.Bound;
import coffer.store.event.Entry;
import coffer.store.event.Event;
import coffer.store.event.EventDocuments;
import coffer.store.event.EventType;
import coffer.store.event.Origin;
import coffer.store.event.Outboxes;
import coffer.store.event.Target;
import coffer.store.object.WriteCondition;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class EventDecisionsTest {
  private static final String HOOK = "webhook/hook";
  private static final String QUEUE = "queue/1/a";
  private static final Bucket PLAIN = Samples.bucket("general", 1);
  private static final String LISTENING = Outboxes.listening(PLAIN.id());
  private static final Origin COPY = new Origin("CopyObject", "AIDA1", "192.0.2.1", "R1");
  private static final int EVENT_BYTES = EventCodec.encode(event(Samples.NOW)).length;

  private final MapView view = new MapView();
  private final EventDecisions decisions = new EventDecisions();
  private Instant now = Samples.NOW;
  private Supplier<Optional<Instant>> trusted = () -> Optional.of(now);
  private int writes;

  private IndexReply call(IndexCall.Write call) {
    return view.apply(
        decisions.decide(
            view, call, now, trusted, write -> CallDecisions.decide(view, write, now, trusted)));
  }

  private Bucket listenedTo(Bucket bucket) {
    var end = Optional.of(now.plusSeconds(60).toString());
    call(new IndexCall.CreateBucket(bucket.withDocument(EventDocuments.LISTENERS, end)));
    return bucket;
  }

  private IndexCall.Put put(Bucket bucket, String key) {
    writes++;
    var extent = Samples.extent(1, writes, 3, Samples.run(writes));
    return new IndexCall.Put(
        bucket, Samples.object(key, "e" + writes, extent), WriteCondition.NONE);
  }

  private static IndexCall.Write delete(Bucket bucket, Optional<String> versionId) {
    return new IndexCall.DeleteVersion(
        bucket, "k", versionId, WriteCondition.NONE, 7, Optional.empty(), Optional.empty());
  }

  private void target(Bound bound) {
    target(HOOK, bound);
  }

  private void target(String id, Bound bound) {
    var row = new RowCodec<>(Bounds.Bounded.class).encode(new Bounds.Bounded(bound));
    var write = new IndexCall.RingWrite(Target.ROWS + id, 0, Optional.of(row));
    call(new IndexCall.WriteKeyRing(List.of(write)));
  }

  private static Event event(Instant time) {
    return new Event(
        EventType.PUT,
        time,
        Event.Source.of(PLAIN),
        "rule",
        "a\n\"ключ\"\0",
        Optional.empty(),
        Optional.of(new Event.Content(5, "etag", Map.of("x-amz-meta-a", "b"))),
        COPY);
  }

  private void add() {
    call(new IndexCall.AddEvent(HOOK, EventCodec.encode(event(now))));
  }

  private List<Entry> entries(String outbox) {
    return OutboxReads.entries(view, outbox, 0, Integer.MAX_VALUE);
  }

  private List<Event> heard() {
    return entries(LISTENING).stream().map(Entry::event).toList();
  }

  private Backlog backlog() {
    return OutboxReads.row(view, HOOK).map(OutboxRow::backlog).orElseThrow();
  }

  private boolean trim() {
    return ((IndexReply.Flag) call(new IndexCall.TrimOutbox(HOOK))).value();
  }

  /** A batch that both added and dropped an event would show listeners nothing. */
  @Test
  void eventsOfListenersOutliveTheirBatch() {
    call(put(listenedTo(PLAIN), "key"));
    call(new IndexCall.TrimOutbox(LISTENING));
    assertEquals(1, heard().size());
    now = now.plusSeconds(3);
    call(new IndexCall.TrimOutbox(LISTENING));
    assertEquals(List.of(), heard());
  }

  @Test
  void bucketWithoutRulesWritesNoRow() {
    call(new IndexCall.CreateBucket(PLAIN));
    call(put(PLAIN, "k"));
    assertEquals(0, view.count(RowKeys.OUTBOX));
  }

  @Test
  void rulesAreThoseOfTheStoredBucket() {
    call(new IndexCall.Attributed(COPY, put(listenedTo(PLAIN), "k")));
    var event = heard().getFirst();
    assertEquals(EventType.COPY, event.type());
    assertEquals(COPY, event.origin());
    assertEquals("e1", event.content().orElseThrow().etag());
  }

  @Test
  void eventsOfAKeyNameTheirVersionsInOrder() {
    var bucket = listenedTo(PLAIN.withVersioning(Versioning.ENABLED));
    var first = ((IndexReply.Stored) call(put(bucket, "k"))).versionId();
    var second = ((IndexReply.Stored) call(put(bucket, "k"))).versionId();
    call(new IndexCall.Tag(bucket, "k", first, "a=b"));
    var marker = ((IndexReply.Deleted) call(delete(bucket, Optional.empty()))).deletion();
    call(delete(bucket, second));
    assertEquals(
        List.of(
            EventType.PUT,
            EventType.PUT,
            EventType.PUT_TAGS,
            EventType.DELETE_MARKER,
            EventType.DELETE),
        heard().stream().map(Event::type).toList());
    assertEquals(
        List.of(first, second, first, marker.versionId(), second),
        heard().stream().map(Event::versionId).toList());
  }

  @Test
  void writeThatChangesNothingMakesNoEvent() {
    var put = put(listenedTo(PLAIN), "k");
    call(put);
    call(put);
    call(new IndexCall.Delete(PLAIN, "absent", WriteCondition.NONE, Optional.empty()));
    assertRefused(Failure.NO_SUCH_BUCKET, () -> call(put(Samples.bucket("general", 2), "k")));
    assertEquals(1, heard().size());
  }

  @Test
  void listenersHearNothingAfterTheirLease() {
    listenedTo(PLAIN);
    now = now.plusSeconds(60);
    call(put(PLAIN, "k"));
    assertEquals(List.of(), heard());
  }

  @Test
  void sequencesRiseWhenTheClockFalls() {
    target(Bound.USUAL);
    add();
    var first = entries(HOOK).getFirst();
    assertEquals(event(now), first.event());
    now = now.minusSeconds(3600);
    add();
    assertEquals(first.sequence() + 1, entries(HOOK).getLast().sequence());
  }

  @Test
  void sequencesRiseInAStoreThatLostItsOutboxes() {
    target(Bound.USUAL);
    add();
    var restored = new EventDecisionsTest();
    restored.now = now.plusMillis(1);
    restored.target(Bound.USUAL);
    restored.add();
    var before = entries(HOOK).getFirst().sequencer();
    assertTrue(restored.entries(HOOK).getFirst().sequencer().compareTo(before) > 0);
  }

  @Test
  void sumsAndHeadFollowRemovalsInAnyOrder() {
    target(Bound.USUAL);
    for (int count = 0; count < 50; count++) {
      now = now.plusSeconds(1);
      add();
    }
    var left = new ArrayList<>(entries(HOOK));
    var order = new ArrayList<>(left);
    Collections.shuffle(order, new Random(1));
    for (int at = 0; at < order.size(); at += 2) {
      var gone = order.subList(at, at + 2);
      long one = gone.getFirst().sequence();
      call(new IndexCall.RemoveEvents(HOOK, List.of(one, gone.getLast().sequence(), one, 1L)));
      left.removeAll(gone);
      assertEquals(left, entries(HOOK));
      var oldest = left.stream().findFirst().map(entry -> entry.event().time());
      long count = left.size();
      assertEquals(
          new Backlog(HOOK, count, count * EVENT_BYTES, count * 5, oldest, 0, 0, Optional.empty()),
          backlog());
    }
  }

  @ParameterizedTest
  @CsvSource({
    "webhook/a, true",
    "site/a, true",
    "queue/1/a, true",
    "webhook/a, false",
    "site/a, false",
    "queue/1/a, false"
  })
  void fullOutboxRefusesWritesAndDropsNothing(String id, boolean storedAsRefusing) {
    target(id, new Bound(60, 2L * EVENT_BYTES, storedAsRefusing));
    add(id);
    add(id);
    assertRefused(Failure.BUSY, () -> add(id));
    assertEquals(List.of(2L, 0L), waitingAndDropped(id));
    call(new IndexCall.RemoveEvents(id, List.of(entries(id).getFirst().sequence())));
    add(id);
  }

  @ParameterizedTest
  @ValueSource(strings = {"webhook/a", "site/a", "site/(local)"})
  void targetWithTheDefaultsOfAnEarlierReleaseHasNoLimits(String id) {
    target(id, Bound.USUAL);
    assertEquals(Optional.of(Bound.NONE), new Bounds(new TargetRows.Own()).of(view, id));
    add(id);
    now = now.plus(Duration.ofDays(1000));
    call(new IndexCall.TrimOutbox(id));
    add(id);
    assertEquals(List.of(2L, 0L), waitingAndDropped(id));
  }

  @Test
  void queueThatKeepsOldEventsRefusesWrites() {
    target(QUEUE, new Bound(60, 1 << 20, true));
    add(QUEUE);
    now = now.plusSeconds(60);
    assertRefused(Failure.BUSY, () -> add(QUEUE));
    call(new IndexCall.TrimOutbox(QUEUE));
    assertEquals(List.of(1L, 0L), waitingAndDropped(QUEUE));
  }

  @Test
  void eventsOfListenersGoAlsoWhileTheClockIsInDoubt() {
    call(put(listenedTo(PLAIN), "key"));
    trusted = Optional::empty;
    now = now.plusSeconds(3);
    var row = OutboxReads.row(view, LISTENING).orElseThrow();
    var bound = new Bounds(new TargetRows.Own()).of(view, LISTENING);
    assertTrue(OutboxDecisions.needsTrim(row, bound, Optional.empty()));
    call(new IndexCall.TrimOutbox(LISTENING));
    assertEquals(List.of(), entries(LISTENING));
  }

  @ParameterizedTest
  @CsvSource({"*, 1, 0", "999999999999, 0, 1"})
  void eventOfAnAccountThatItsWebhookLacksCountsAsDropped(
      String account, long waiting, long dropped) {
    record Row(Bound bound, List<String> accounts) {}
    var row = new RowCodec<>(Row.class).encode(new Row(Bound.NONE, List.of(account)));
    call(
        new IndexCall.WriteKeyRing(
            List.of(new IndexCall.RingWrite(Target.ROWS + HOOK, 0, Optional.of(row)))));
    var rules =
        "<NotificationConfiguration><QueueConfiguration><Id>a</Id><Queue>arn:coffer:webhook:::hook"
            + "</Queue><Event>s3:ObjectCreated:*</Event></QueueConfiguration>"
            + "</NotificationConfiguration>";
    call(
        new IndexCall.CreateBucket(
            PLAIN.withDocument(EventDocuments.NOTIFICATION, Optional.of(rules))));
    call(put(PLAIN, "k"));
    assertEquals(List.of(waiting, dropped), waitingAndDropped(HOOK));
  }

  private void add(String outbox) {
    call(new IndexCall.AddEvent(outbox, EventCodec.encode(event(now))));
  }

  private List<Long> waitingAndDropped(String outbox) {
    var backlog = OutboxReads.row(view, outbox).orElseThrow().backlog();
    return List.of(backlog.entries(), backlog.dropped());
  }

  @Test
  void queuesOfAnAccountShareALimit() {
    var queues = List.of("queue/1/a", "queue/1/b", "queue/2/a");
    queues.forEach(queue -> target(queue, Bound.USUAL));
    var forgotten = new RowChanges();
    QueuedBytes.add(view, forgotten, "queue/1/c", QueuedBytes.OF_ACCOUNT_MAX - 2L * EVENT_BYTES);
    view.apply(new Decision<>(forgotten, true));
    Supplier<List<Long>> room =
        () ->
            queues.stream()
                .map(id -> new Bounds(new TargetRows.Own()).of(view, id).orElseThrow().bytes())
                .toList();
    long usual = Bound.UNLIMITED;

    call(new IndexCall.AddEvent("queue/1/a", EventCodec.encode(event(now))));
    assertEquals(List.of(usual, usual, usual), room.get());
    call(new IndexCall.AddEvent("queue/1/b", EventCodec.encode(event(now))));
    assertEquals(List.of(QueuedBytes.OF_QUEUE_MIN, QueuedBytes.OF_QUEUE_MIN, usual), room.get());
    call(new IndexCall.PurgeOutbox("queue/1/a", Long.MAX_VALUE));
    assertEquals(List.of(usual, usual, usual), room.get());
  }

  @Test
  void eventsOfAQueueExpireOnlyByTheTrustedTime() {
    target(QUEUE, new Bound(60, 1 << 20, false));
    add(QUEUE);
    now = now.plusSeconds(30);
    add(QUEUE);
    now = now.plusSeconds(30);
    trusted = Optional::empty;
    call(new IndexCall.TrimOutbox(QUEUE));
    assertEquals(List.of(2L, 0L), waitingAndDropped(QUEUE));
    trusted = () -> Optional.of(now);
    call(new IndexCall.TrimOutbox(QUEUE));
    assertEquals(List.of(1L, 1L), waitingAndDropped(QUEUE));
  }

  @Test
  void eventsOfADeletedQueueAreCountedForADay() {
    add(QUEUE);
    call(new IndexCall.TrimOutbox(QUEUE));
    assertEquals(List.of(0L, 1L), waitingAndDropped(QUEUE));
    now = now.plus(Duration.ofHours(25));
    call(new IndexCall.TrimOutbox(QUEUE));
    assertEquals(0, view.count(RowKeys.OUTBOX));
  }

  @Test
  void dropsAreRememberedUntilTheyAreSettled() {
    add();
    now = now.plus(Duration.ofDays(30));
    assertFalse(trim());
    call(new IndexCall.SettleDrops(HOOK, 5));
    assertEquals(1, backlog().settled());
    now = now.plus(Duration.ofHours(25));
    assertTrue(trim());
  }

  @Test
  void purgeGoesInBatchesAndSparesLaterEvents() {
    target(Bound.USUAL);
    for (int count = 0; count < Outboxes.BATCH_MAX + 2; count++) {
      add();
    }
    var purge = new IndexCall.PurgeOutbox(HOOK, entries(HOOK).getLast().sequence() - 1);
    call(purge);
    assertEquals(2, backlog().entries());
    call(purge);
    assertEquals(List.of(1L, 0L), List.of(backlog().entries(), backlog().dropped()));
  }
}
