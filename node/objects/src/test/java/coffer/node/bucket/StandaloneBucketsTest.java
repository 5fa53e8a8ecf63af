package coffer.node.bucket;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.kms.service.MovableClock;
import coffer.node.bucket.BucketActor.Create;
import coffer.node.bucket.BucketActor.Find;
import coffer.node.bucket.BucketActor.Forget;
import coffer.node.bucket.BucketActor.Issue;
import coffer.node.bucket.BucketActor.ListSessions;
import coffer.node.bucket.BucketActor.Listed;
import coffer.node.bucket.BucketActor.Shown;
import coffer.node.index.SampleBucket;
import coffer.store.session.Session;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;

final class StandaloneBucketsTest {
  private static final ActorTestKit KIT =
      ActorTestKit.create(
          com.typesafe.config.ConfigFactory.parseString("pekko.actor.provider = local")
              .withFallback(com.typesafe.config.ConfigFactory.load()));
  private static final Duration LIMIT = Duration.ofSeconds(5);
  private static final String NAME = SampleBucket.BUCKET.name();

  private final BucketRows rows = new BucketRows();

  @AfterAll
  static void stop() {
    KIT.shutdownTestKit();
  }

  private StandaloneBuckets buckets(String parent, Duration idle) {
    return StandaloneBuckets.start(KIT.system(), parent, rows.index(), Clock.systemUTC(), idle, 10);
  }

  private static Shown shown(StandaloneBuckets buckets) {
    return assertInstanceOf(
        Shown.class, buckets.ask(NAME, Find::new, LIMIT).toCompletableFuture().join());
  }

  @Test
  void eachBucketHasOneActor() {
    var buckets = buckets("one", LIMIT);
    buckets
        .ask(NAME, self -> new Create(SampleBucket.BUCKET, self), LIMIT)
        .toCompletableFuture()
        .join();
    assertEquals(SampleBucket.BUCKET, shown(buckets).bucket());
    assertEquals(shown(buckets).loan(), shown(buckets).loan());
    assertEquals(0, rows.reads.get(), "the actor that made it knows it");
    buckets.tell(NAME, new Forget());
    buckets.ask(NAME, Find::new, LIMIT).toCompletableFuture().join();
    assertEquals(1, rows.reads.get());
  }

  @Test
  void actorStaysUntilItsSessionsHaveExpired() throws InterruptedException {
    var clock = new MovableClock(Instant.EPOCH);
    var idle = Duration.ofMillis(600);
    var buckets = StandaloneBuckets.start(KIT.system(), "stays", rows.index(), clock, idle, 10);
    var session = SampleSession.of("1", "ann", clock);
    buckets.ask(NAME, self -> new Issue(session, self), LIMIT).toCompletableFuture().join();
    Thread.sleep(idle.multipliedBy(2));
    var listed =
        buckets.ask(NAME, self -> new ListSessions(0, self), LIMIT).toCompletableFuture().join();
    assertEquals(List.of(session), assertInstanceOf(Listed.class, listed).sessions());

    clock.advance(Session.LIFETIME);
    buckets
        .ask(NAME, self -> new Create(SampleBucket.BUCKET, self), LIMIT)
        .toCompletableFuture()
        .join();
    var lent = shown(buckets).loan();
    var deadline = System.nanoTime() + LIMIT.toNanos();
    while (!lent.isOver()) {
      assertTrue(System.nanoTime() < deadline, "the actor stays for ever");
      Thread.sleep(10);
    }
  }

  @Test
  void namesOfMissingBucketsPushOutTheLeastRecentActor() {
    rows.rows.put(NAME, SampleBucket.BUCKET);
    var buckets = buckets("crowded", Duration.ofMinutes(1));
    buckets.ask(NAME, Find::new, LIMIT).toCompletableFuture().join();
    shown(buckets);
    for (int i = 0; i < 10; i++) {
      buckets.ask("missing" + i, Find::new, LIMIT).toCompletableFuture().join();
    }
    int reads = rows.reads.get();

    buckets.ask(NAME, Find::new, LIMIT).toCompletableFuture().join();

    assertEquals(reads + 1, rows.reads.get(), "another actor reads it anew");
  }

  @Test
  void idleActorStopsAndRevokesLease() throws InterruptedException {
    rows.rows.put(NAME, SampleBucket.BUCKET);
    var buckets = buckets("idle", Duration.ofMillis(100));
    buckets.ask(NAME, Find::new, LIMIT).toCompletableFuture().join();
    var lent = shown(buckets).loan();
    assertFalse(lent.isOver());
    var deadline = System.nanoTime() + LIMIT.toNanos();
    while (!lent.isOver() && System.nanoTime() < deadline) {
      Thread.sleep(10);
    }
    assertTrue(lent.isOver());
    buckets.ask(NAME, Find::new, LIMIT).toCompletableFuture().join();
    assertEquals(2, rows.reads.get(), "another actor reads it anew");
  }
}
