package coffer.http.s3.operation.event;

import static coffer.http.fakes.Refusals.refusalOf;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.http.error.S3Error;
import coffer.http.fakes.InMemoryBuckets;
import coffer.http.fakes.Samples;
import coffer.store.bucket.Bucket;
import coffer.store.event.Entry;
import coffer.store.event.Event;
import coffer.store.event.EventDocuments;
import coffer.store.event.EventType;
import coffer.store.event.Origin;
import coffer.store.event.Outboxes;
import java.lang.ref.WeakReference;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import org.apache.pekko.NotUsed;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.stream.javadsl.Keep;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.Source;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests of listeners, their limits and their lease, with a clock that the test moves. */
@Timeout(30)
final class ListenersTest {
  private static final ActorSystem SYSTEM = ActorSystem.create("listeners-test");
  private static final Bucket BUCKET = Samples.bucket(Samples.GENERAL);

  private final InMemoryBuckets buckets = new InMemoryBuckets(BUCKET);
  private final List<Consumer<Entry>> followers = new CopyOnWriteArrayList<>();
  private Instant now = Samples.NOW;
  private boolean permitted = true;
  private final Listeners listeners =
      new Listeners(buckets, this::follow, ((InstantSource) () -> now).withZone(ZoneOffset.UTC));

  @AfterAll
  static void stop() {
    SYSTEM.terminate();
  }

  private Outboxes.Registration follow(String outbox, Consumer<Entry> follower) {
    assertEquals(Outboxes.listening(BUCKET.id()), outbox);
    followers.add(follower);
    return () -> followers.remove(follower);
  }

  private Source<Entry, NotUsed> source(String account, String query) {
    var asked = Samples.request("GET", "/general?" + query, Map.of()).query();
    var selection = ListenBucketNotification.selection(asked);
    return listeners
        .listen(
            new Listeners.Request(buckets.get(BUCKET.name()), account, selection, of -> permitted))
        .toCompletableFuture()
        .join();
  }

  private CompletableFuture<List<String>> listen(String account) {
    return source(account, "events=s3:ObjectCreated:*&events=s3:ObjectAccessed:*&prefix=a")
        .map(entry -> entry.event().key())
        .runWith(Sink.seq(), SYSTEM)
        .toCompletableFuture();
  }

  private void happens(EventType type, String key) {
    var source = Event.Source.of(BUCKET);
    var event =
        new Event(type, now, source, "", key, Optional.empty(), Optional.empty(), Origin.STORE);
    followers.forEach(follower -> follower.accept(new Entry(1, event)));
  }

  private Optional<Instant> leaseAfter(Duration time) {
    now = now.plus(time);
    listeners.review().toCompletableFuture().join();
    return buckets.get(BUCKET.name()).document(EventDocuments.LISTENERS).map(Instant::parse);
  }

  @Test
  void listenerGetsWhatItAskedForUntilItsPermissionIsGone() {
    var keys = listen("a");
    happens(EventType.PUT, "a1");
    happens(EventType.PUT, "b");
    happens(EventType.DELETE, "a2");
    permitted = false;
    leaseAfter(Duration.ZERO);
    happens(EventType.PUT, "a3");
    assertEquals(List.of("a1"), keys.join());
  }

  @Test
  void leaseIsRenewedInTimeAndRemovedWhenItHasRunOut() {
    var keys = listen("a");
    var first = leaseAfter(Duration.ofSeconds(5));
    assertEquals(first, leaseAfter(Duration.ofSeconds(50)));
    var second = leaseAfter(Duration.ofSeconds(10));
    assertTrue(second.orElseThrow().isAfter(first.orElseThrow()));
    listeners.close();
    assertEquals(List.of(), keys.join());
    // Another node may still need it.
    assertEquals(second, leaseAfter(Duration.ofSeconds(119)));
    assertEquals(Optional.empty(), leaseAfter(Duration.ofSeconds(1)));
  }

  @Test
  void listenerWhoseLeaseHasLapsedIsCutOff() {
    var keys = listen("a");
    leaseAfter(Duration.ofMinutes(3));
    assertThrows(CompletionException.class, keys::join);
  }

  @Test
  void listenerDoesNotKeepTheDocumentsOfItsBucket() {
    var rules = new WeakReference<>(storeLongRules());
    var keys = listen("a");
    buckets.put(buckets.get(BUCKET.name()).withLifecycle(Optional.empty()));

    System.gc();
    assertTrue(rules.refersTo(null));
    happens(EventType.PUT, "a");
    listeners.close();
    assertEquals(List.of("a"), keys.join());
  }

  private String storeLongRules() {
    var rules = " ".repeat(100_000);
    buckets.put(BUCKET.withLifecycle(Optional.of(rules)));
    return rules;
  }

  @Test
  void slowListenerIsCutOff() {
    var ended =
        source("a", "events=s3:ObjectCreated:Put")
            .watchTermination(Keep.right())
            .to(Sink.never())
            .run(SYSTEM);
    for (int count = 0; count < 2 * Listeners.WAITING_MAX; count++) {
      happens(EventType.PUT, "a");
    }
    assertEquals(S3Error.SlowDown, refusalOf(ended.toCompletableFuture()::join).error());
  }

  @Test
  void oneAccountCannotTakeAllPlaces() {
    for (int count = 0; count < Listeners.OF_ACCOUNT_MAX; count++) {
      listen("a");
    }
    assertEquals(S3Error.SlowDown, refusalOf(() -> listen("a")).error());
    var other = listen("b");
    happens(EventType.PUT, "a");
    listeners.close();
    assertEquals(List.of("a"), other.join());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "events=",
        "events=s3:ObjectAccessed:*",
        "events=s3:ObjectCreated:*&events=s3:ObjectRemove:*",
        "events=s3:ObjectCreated:*&prefix=a&prefix=b",
        "events=s3:ObjectCreated:*&suffix=*.jpg"
      })
  void queryThatWouldMissEventsIsRefused(String query) {
    assertEquals(S3Error.InvalidArgument, refusalOf(() -> source("a", query)).error());
  }
}
