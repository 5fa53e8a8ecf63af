package coffer.node.index.outbox;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.kms.ring.KeyRing;
import coffer.kms.ring.MemoryKeyRing;
import coffer.kms.ring.RowCodec;
import coffer.node.index.FakeCluster;
import coffer.node.index.call.IndexCall;
import coffer.node.index.call.IndexCalls;
import coffer.node.index.call.IndexReply;
import coffer.node.index.record.Samples;
import coffer.node.index.row.EventCodec;
import coffer.node.index.row.RowKeys;
import coffer.node.peer.placement.GroupDirectory;
import coffer.store.Failure;
import coffer.store.StoreException;
import coffer.store.bucket.Bucket;
import coffer.store.event.Backlog;
import coffer.store.event.Bound;
import coffer.store.event.Entry;
import coffer.store.event.EventDocuments;
import coffer.store.event.NotificationConfiguration;
import coffer.store.event.NotificationRule;
import coffer.store.event.OutboxCursor;
import coffer.store.event.Outboxes;
import coffer.store.event.Queue;
import coffer.store.event.Site;
import coffer.store.event.Target;
import coffer.store.event.queue.LeasedMessages;
import coffer.store.event.queue.Messages;
import coffer.store.object.WriteCondition;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Outboxes in two groups, on a node that leads the region's and has no replica of the other. */
final class StoreOutboxesTest {
  private static final String REGION = "region";
  private static final String OBJECTS = GroupDirectory.OBJECTS;
  private static final String ACCOUNT = "000000000000";
  private static final String QUEUE = Queue.id(ACCOUNT, "events");
  private static final Bucket OLD = notifying("old", 1);
  private static final Bucket NEW = notifying("new", 2);
  private static final String DENIAL =
      """
      {"Statement": [{"Effect": "Deny", "Principal": "*", "Action": "sqs:*", "Resource": "*"}]}\
      """;

  private static ActorSystem<Void> system;

  /** The key ring on the node that leads the group of objects. Only a refresh updates it. */
  private final KeyRing copy = new MemoryKeyRing();

  private final List<KeyRing.Write> uncopied = new ArrayList<>();
  private final AtomicInteger refreshes = new AtomicInteger();
  private volatile boolean regionAnswers = true;
  private volatile boolean objectsAnswer = true;
  private FakeCluster region;
  private FakeCluster objects;
  private StoreOutboxes outboxes;
  private long version;
  private int writes;
  private long nanos;

  /** The groups' events are merged by their time, so each write moves the clock itself. */
  private volatile Instant now = Instant.now();

  private Duration step = Duration.ofMillis(1);

  @BeforeAll
  static void startSystem() {
    system = ActorSystem.create(Behaviors.empty(), "store-outboxes-test");
  }

  @AfterAll
  static void stopSystem() {
    system.terminate();
    done(system.getWhenTerminated());
  }

  @BeforeEach
  void start(@TempDir Path folder) {
    region = new FakeCluster(system, folder.resolve(REGION), 1);
    objects = new FakeCluster(system, folder.resolve(OBJECTS), 1);
    region.clock = () -> now;
    objects.clock = () -> now;
    region.lead(0);
    objects.lead(0);
    objects.nodes.getFirst().group.takeTargetsFrom(copy);
    objects.nodes.getFirst().group.refreshKeysWith(this::refresh);
    outboxes =
        new StoreOutboxes(
            replica(REGION, region, Optional.empty()),
            Optional.empty(),
            this::call,
            () -> true,
            () -> false);
    call(REGION, new IndexCall.CreateBucket(OLD));
    call(OBJECTS, new IndexCall.CreateBucket(NEW));
  }

  @AfterEach
  void stop() {
    outboxes.close();
    region.close();
    objects.close();
  }

  private ReplicatedOutboxes replica(String group, FakeCluster of, Optional<KeyRing> targets) {
    return new ReplicatedOutboxes(group, of.nodes.getFirst().rows, this::call, () -> true, targets);
  }

  private static Bucket notifying(String name, int number) {
    var arn = Queue.arn("us-east-1", ACCOUNT, "events");
    var rule = new NotificationRule("all", arn, List.of("s3:ObjectCreated:*"), List.of());
    var xml = new NotificationConfiguration(List.of(rule)).xml();
    return Samples.bucket(name, number)
        .withDocument(
            EventDocuments.NOTIFICATION, Optional.of(new String(xml, StandardCharsets.UTF_8)))
        .withDocument(EventDocuments.LISTENERS, Optional.of(Instant.MAX.toString()));
  }

  private static <T> T done(CompletionStage<T> stage) {
    return stage.toCompletableFuture().join();
  }

  private CompletionStage<IndexReply> call(String group, IndexCall call, Duration deadline) {
    if (group.equals(OBJECTS) && !objectsAnswer) {
      return CompletableFuture.failedStage(new StoreException(Failure.UNAVAILABLE));
    }
    var node = (group.equals(OBJECTS) ? objects : region).nodes.getFirst();
    return node.client.call(REGION, call, deadline);
  }

  private IndexReply call(String group, IndexCall call) {
    return done(call(group, call, IndexCalls.DEADLINE));
  }

  private CompletionStage<Void> refresh() {
    refreshes.incrementAndGet();
    if (!regionAnswers) {
      return CompletableFuture.failedStage(new StoreException(Failure.UNAVAILABLE));
    }
    uncopied.forEach(write -> assertTrue(done(copy.write(List.of(write)))));
    uncopied.clear();
    return CompletableFuture.completedStage(null);
  }

  private void store(byte[] row) {
    var write = new KeyRing.Write(Target.ROWS + QUEUE, version++, row);
    call(REGION, new IndexCall.WriteKeyRing(IndexCall.RingWrite.of(List.of(write))));
    uncopied.add(write);
  }

  private void queue(Bound bound, String policy) {
    var settings = new Queue.Settings(30, 0, 1 << 20, policy);
    store(
        new RowCodec<>(Queue.class)
            .encode(new Queue(ACCOUNT, "events", "n", bound, settings, Map.of(), 0, 0)));
  }

  private void put(Bucket bucket, String key) {
    now = now.plus(step);
    var extent = Samples.extent(1, ++writes, 3, Samples.inline("abc"));
    call(
        bucket.equals(NEW) ? OBJECTS : REGION,
        new IndexCall.Put(bucket, Samples.object(key, "e", extent), WriteCondition.NONE));
  }

  private static Failure failureOf(Runnable call) {
    return ((StoreException) assertThrows(CompletionException.class, call::run).getCause())
        .failure();
  }

  private List<String> read(OutboxCursor cursor, int limit) {
    var entries = done(outboxes.read(QUEUE, cursor, limit));
    entries.forEach(entry -> cursor.pass(entry.sequence()));
    return keys(entries);
  }

  private static List<String> keys(List<Entry> entries) {
    return entries.stream().map(entry -> entry.event().key()).toList();
  }

  private List<Long> counts() {
    var backlog = done(outboxes.backlog(QUEUE));
    return List.of(backlog.entries(), backlog.dropped(), backlog.settled());
  }

  private static void await(BooleanSupplier condition) throws InterruptedException {
    for (int tries = 0; tries < 6000 && !condition.getAsBoolean(); tries++) {
      Thread.sleep(10);
    }
    assertTrue(condition.getAsBoolean());
  }

  @Test
  void aCursorMissesNoEventOfEitherGroup() {
    queue(Bound.USUAL, "");
    var cursor = new OutboxCursor();
    put(NEW, "a");
    assertEquals(List.of("a"), read(cursor, 10));
    put(OLD, "b");
    put(NEW, "c");
    put(OLD, "d");
    assertEquals(List.of("b", "c"), read(cursor, 2));
    assertEquals(List.of("d"), read(cursor, 2));
    var all = done(outboxes.read(QUEUE, new OutboxCursor(), 10));
    assertEquals(4, all.stream().map(Entry::sequencer).distinct().count());
    assertEquals(List.of(done(outboxes.backlog(QUEUE))), done(outboxes.backlogs()));

    done(outboxes.remove(QUEUE, List.of(all.get(0).sequence(), all.get(1).sequence())));
    assertEquals(List.of("c", "d"), read(new OutboxCursor(), 10));
    done(outboxes.purge(QUEUE));
    assertEquals(List.of(0L, 0L, 0L), counts());
  }

  @Test
  void aCursorMissesNoEventOfOneMillisecond() {
    queue(Bound.USUAL, "");
    step = Duration.ZERO;
    put(OLD, "a");
    put(NEW, "b");
    put(OLD, "c");
    put(NEW, "d");
    var cursor = new OutboxCursor();
    assertEquals(List.of("a", "c", "b"), read(cursor, 3));
    assertEquals(List.of("d"), read(cursor, 3));
  }

  @Test
  void eventsOfTheNewGroupLeaveNoRowInTheRegion() {
    queue(Bound.USUAL, "");
    put(NEW, "a");
    done(
        outboxes.remove(
            QUEUE,
            List.of(done(outboxes.read(QUEUE, new OutboxCursor(), 1)).getFirst().sequence())));
    var rows = new ArrayList<byte[]>();
    region
        .nodes
        .getFirst()
        .rows
        .read(
            view -> {
              view.forEach(RowKeys.kind(RowKeys.OUTBOX), (key, _) -> rows.add(key));
              return rows;
            });
    assertEquals(List.of(), rows);
  }

  @Test
  void messagesOfOneGroupComeBackWhenThoseOfTheOtherAreGone() {
    queue(Bound.USUAL, "");
    var messages = new LeasedMessages(outboxes, InstantSource.system(), () -> nanos);
    put(OLD, "a");
    put(NEW, "b");
    var received = messages.receive(QUEUE, 10, 1).messages();
    assertEquals(new Messages.Counts(0, 2), messages.count(QUEUE));
    done(outboxes.remove(QUEUE, List.of(received.getFirst().receipt().sequence())));
    nanos += Duration.ofSeconds(2).toNanos();

    var again = messages.receive(QUEUE, 10, 1).messages();
    assertEquals(
        List.of(received.getLast().body()), again.stream().map(Messages.Message::body).toList());
    messages.purge(QUEUE);
    put(NEW, "c");
    assertEquals(new Messages.Counts(1, 0), messages.count(QUEUE));
  }

  @Test
  void aLeaderThatIsBehindDropsNoEvent() {
    queue(Bound.USUAL, "");
    regionAnswers = false;
    assertEquals(Failure.UNAVAILABLE, failureOf(() -> put(NEW, "refused")));
    regionAnswers = true;
    put(NEW, "a");
    put(NEW, "b");
    assertEquals(List.of("a", "b"), read(new OutboxCursor(), 10));
    assertEquals(List.of(2L, 0L, 0L), counts());
    assertEquals(2, refreshes.get());
  }

  @Test
  void onlyThePresentPolicyRefusesAnEvent() {
    queue(Bound.USUAL, DENIAL);
    put(NEW, "denied");
    queue(Bound.USUAL, "");
    put(NEW, "allowed");
    assertEquals(List.of("allowed"), read(new OutboxCursor(), 10));
    assertEquals(List.of(1L, 1L, 0L), counts());
  }

  @Test
  void aFullBacklogRefusesWritesAndIsReported() throws InterruptedException {
    queue(new Bound(3600, 1024, true), "");
    assertEquals(
        Failure.BUSY,
        failureOf(
            () -> {
              for (int count = 0; count < 100; count++) {
                put(NEW, "key");
              }
            }));
    outboxes.look();
    await(() -> !outboxes.bounded().isEmpty());
    assertTrue(outboxes.bounded().getFirst().refusesWrites(Instant.now()));
    assertEquals(List.of(writes - 1L, 0L, 0L), counts());
  }

  @Test
  void eventsGoWithTheirTargetButNotBeforeItIsKnownToBeGone() {
    queue(Bound.USUAL, "");
    put(OLD, "a");
    put(NEW, "b");
    try (var held = replica(OBJECTS, objects, Optional.of(copy))) {
      var forgotten = new KeyRing.Write(Target.ROWS + QUEUE, 1, null);
      var known = copy.read(forgotten.id()).orElseThrow().value();
      done(copy.write(List.of(forgotten)));
      uncopied.add(new KeyRing.Write(forgotten.id(), 0, known));
      held.trim(Optional.empty());
      assertEquals(List.of(2L, 0L, 0L), counts());

      store(null);
      done(refresh());
      held.trim(Optional.empty());
      outboxes.trim(Optional.empty());
      assertEquals(List.of(0L, 2L, 0L), counts());
    }
  }

  @Test
  void aSilentGroupHoldsUpNoOtherAndIsNeverReportedAsEmpty() throws InterruptedException {
    queue(Bound.USUAL, "");
    put(NEW, "a");
    put(OLD, "b");
    objectsAnswer = false;
    var cursor = new OutboxCursor();
    assertEquals(List.of("b"), read(cursor, 10));
    assertEquals(Failure.UNAVAILABLE, failureOf(this::counts));
    assertEquals(Failure.UNAVAILABLE, failureOf(() -> done(outboxes.backlogs())));
    assertEquals(Failure.UNAVAILABLE, failureOf(() -> done(outboxes.purge(QUEUE))));
    objectsAnswer = true;
    var later = new ArrayList<String>();
    await(() -> later.addAll(read(cursor, 10)) || !later.isEmpty());
    assertEquals(List.of("a"), later);
  }

  @Test
  void dropsAfterAScanBeganStayUnsettled() {
    put(OLD, "a");
    put(NEW, "b");
    long begun = done(outboxes.backlog(QUEUE)).dropped();
    put(NEW, "c");
    done(outboxes.settle(QUEUE, begun));
    assertEquals(List.of(0L, 2L, 1L), counts());
    done(outboxes.settle(QUEUE, 2));
    assertEquals(List.of(0L, 2L, 2L), counts());
  }

  @Test
  void listenersHearEachEventAfterTheirStartOnce() {
    var outbox = Outboxes.listening(NEW.id());
    var first = new ArrayList<Entry>();
    var second = new ArrayList<Entry>();
    put(NEW, "before");
    try (var _ = done(outboxes.following(OBJECTS)).apply(outbox, first::add)) {
      put(NEW, "a");
      var following = done(outboxes.following(OBJECTS));
      put(NEW, "b");
      assertTrue(outboxes.poll());
      try (var _ = following.apply(outbox, second::add)) {
        put(NEW, "c");
        assertTrue(outboxes.poll());
        assertFalse(outboxes.poll());
      }
    }
    assertEquals(List.of("a", "b", "c"), keys(first));
    assertEquals(List.of("b", "c"), keys(second));
    assertFalse(outboxes.hasPolledFollowers());
  }

  @Test
  void backlogsComeInPages() {
    put(NEW, "a");
    var event =
        done(outboxes.read(Outboxes.listening(NEW.id()), new OutboxCursor(), 1)).getFirst().event();
    var added = new ArrayList<CompletionStage<IndexReply>>();
    for (int lane = 0; lane <= Outboxes.BATCH_MAX; lane++) {
      var add =
          new IndexCall.AddEvent(
              Outboxes.lane(Site.KIND + Site.LOCAL, "new/" + lane), EventCodec.encode(event));
      added.add(call(OBJECTS, add, IndexCalls.DEADLINE));
    }
    added.forEach(StoreOutboxesTest::done);
    assertEquals(
        added.size(), done(outboxes.backlogs()).stream().mapToLong(Backlog::entries).sum());
    assertEquals(Backlog.none("site/far"), done(outboxes.backlog("site/far")));
  }
}
