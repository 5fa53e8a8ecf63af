package coffer.node.bucket;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.kms.ring.KeyRing;
import coffer.kms.ring.MemoryKeyRing;
import coffer.kms.service.MovableClock;
import coffer.node.bucket.BucketActor.Command;
import coffer.node.bucket.BucketActor.Reply;
import coffer.node.bucket.ShardedSessions.Named;
import coffer.node.index.SampleBucket;
import coffer.store.bucket.Bucket;
import coffer.store.session.RevocationRows;
import coffer.store.session.Session;
import coffer.store.session.SessionScope;
import coffer.store.session.Sessions.Listing;
import com.typesafe.config.ConfigFactory;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeoutException;
import java.util.stream.IntStream;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.javadsl.AskPattern;
import org.apache.pekko.japi.function.Function;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Two nodes, {@code a} and {@code b}, and real actors of one bucket. */
final class ShardedSessionsTest implements ShardedSessions.Nodes {
  private static final ActorTestKit KIT =
      ActorTestKit.create(
          ConfigFactory.parseString("pekko.actor.provider = local")
              .withFallback(ConfigFactory.load()));
  private static final Bucket BUCKET = SampleBucket.BUCKET;
  private static final SessionScope SCOPE =
      new SessionScope(BUCKET.account(), BUCKET.name(), SessionScope.ALL);
  private static final String B_LACKS =
      "Node b has created sessions that the bucket's present actor may lack.";
  private static final int ROOM = 5000;

  private final BucketRows rows = new BucketRows();
  private final MovableClock clock = new MovableClock(Instant.parse("2026-01-01T00:00:00Z"));
  private final KeyRing ring = new MemoryKeyRing();
  private final Semaphore room = new Semaphore(ROOM);
  private final ActorRef<Command> actor = spawn();
  private final Node a = new Node();
  private final Node b = new Node();
  private final List<Named> nodes =
      new ArrayList<>(List.of(new Named("a", a.own), new Named("b", b.own)));

  private final class Node implements ShardedBuckets.BucketActors {
    private Optional<ActorRef<Command>> reached = Optional.of(actor);
    private CompletionStage<Void> flush = CompletableFuture.completedStage(null);
    private int asked;
    private final LocalSessions own =
        new LocalSessions(
            this, new RevocationRows(ring, clock, Optional::empty), () -> flush, clock);
    private final ShardedSessions sessions = new ShardedSessions(own, ShardedSessionsTest.this);

    @Override
    public CompletionStage<Reply> ask(
        String bucket, Function<ActorRef<Reply>, Command> message, Duration timeout) {
      asked++;
      return reached.isEmpty()
          ? CompletableFuture.failedStage(new TimeoutException())
          : AskPattern.<Command, Reply>ask(
              reached.get(), message, Duration.ofSeconds(30), KIT.scheduler());
    }

    @Override
    public void tell(String bucket, Command message) {}

    @Override
    public CompletionStage<Boolean> exclusive() {
      return CompletableFuture.completedStage(true);
    }

    private void issue(String id) {
      issue(SampleSession.of(id, "ann", clock));
    }

    private void issue(Session session) {
      sessions.issue(BUCKET.name(), session).toCompletableFuture().join();
    }

    private Listing list() {
      return sessions.list(BUCKET).toCompletableFuture().join();
    }

    private List<String> end() {
      return sessions.end(SCOPE).toCompletableFuture().join();
    }
  }

  private ActorRef<Command> spawn() {
    var host = new SessionHost(room, Duration.ofHours(1), (_, _) -> {});
    return KIT.spawn(
        BucketActor.create(BUCKET.name(), rows.index(), clock, System::nanoTime, false, host));
  }

  @Override
  public List<Named> all() {
    return nodes;
  }

  @Override
  public Optional<SessionNode> ofZone(String zone) {
    return Optional.empty();
  }

  @Override
  public CompletionStage<Void> caughtUp() {
    return CompletableFuture.completedStage(null);
  }

  @BeforeEach
  void outliveTheStart() {
    clock.advance(Session.LIFETIME);
  }

  @AfterAll
  static void stop() {
    KIT.shutdownTestKit();
  }

  private void assertListed(List<String> ids, String... gaps) {
    var listing = a.list();
    assertEquals(ids, listing.sessions().stream().map(Session::accessKeyId).toList());
    assertEquals(List.of(gaps), listing.gaps());
  }

  @Test
  void listIsCompleteIfAllNodesVouchForIt() {
    assertListed(List.of());
    a.issue("1");
    b.issue("2");
    assertListed(List.of("1", "2"));

    assertEquals(List.of(), a.end());
    assertListed(List.of());
  }

  @Test
  void sessionThatBypassedTheActorLeavesAGapUntilItExpires() {
    b.reached = Optional.empty();
    b.issue("1");
    b.issue("2");
    assertEquals(1, b.asked, "a silent actor is not waited for again");
    assertEquals(List.of("The bucket's actor does not answer."), b.list().gaps());
    assertListed(List.of(), B_LACKS);

    clock.advance(Session.LIFETIME);
    assertListed(List.of());
  }

  @Test
  void secondActorLeavesAGap() {
    b.reached = Optional.of(spawn());
    b.issue("1");
    clock.advance(Duration.ofMinutes(1));
    b.reached = a.reached;
    b.issue("2");
    assertListed(List.of("2"), B_LACKS);

    clock.advance(Duration.ofMinutes(4));
    assertListed(List.of("2"));
  }

  @Test
  void actorThatMovesLeavesAGapAndFreesItsRoom() {
    b.issue("1");
    KIT.stop(actor);
    a.reached = Optional.of(spawn());

    assertListed(List.of(), B_LACKS);
    assertEquals(ROOM, room.availablePermits());
  }

  @Test
  void nodeThatHasJustStartedLeavesAGap() {
    nodes.add(new Named("c", new Node().own));

    assertListed(List.of(), "Node c started less than 5 minutes ago.");
  }

  @Test
  void nodeWithTooManyBucketsVouchesForNone() {
    for (int bucket = 0; bucket <= IssuedSessions.BUCKETS_MAX; bucket++) {
      b.own.issued().add("b" + bucket, "record", clock.millis() + 1);
    }

    assertListed(List.of(), B_LACKS);
  }

  @Test
  void sessionsDoNotWaitForTheIndex() {
    rows.gate = new CompletableFuture<>();
    actor.tell(new BucketActor.Find(KIT.<Reply>createTestProbe().ref()));
    a.issue("1");

    assertListed(List.of("1"));
  }

  @Test
  void crowdFillsTheRecordButHidesNobody() {
    a.issue(SampleSession.of("quiet", "bob", clock));
    IntStream.range(0, 3000).forEach(number -> b.issue("s" + number));

    var listing = a.list();
    assertEquals(SessionRecord.SESSIONS_MAX, listing.sessions().size());
    assertEquals(ROOM - SessionRecord.SESSIONS_MAX, room.availablePermits());
    assertEquals("quiet", listing.sessions().getFirst().accessKeyId());
    assertEquals("s2999", listing.sessions().getLast().accessKeyId());
    assertTrue(listing.gaps().getFirst().startsWith("The record is full"));
  }

  @Test
  void usersOfAFormerOwnerAreNotShown() {
    a.issue(SampleSession.of("early", "", BUCKET.account(), "ann", clock));
    a.issue(SampleSession.of("former", "another id", "111111111111", "ann", clock));
    a.issue(SampleSession.of("guest", BUCKET.id(), "111111111111", "ann", clock));

    assertListed(
        List.of("early", "guest"),
        "Sessions of other accounts that are older than the bucket are not shown.");
  }

  @Test
  void nodeConfirmsOnlyWhatItHasAppliedAndFlushed() {
    b.flush = CompletableFuture.failedStage(new IllegalStateException("the disk is full"));
    var behind = new RevocationRows(new MemoryKeyRing(), clock, Optional::empty);
    var cutOff = new LocalSessions(a, behind, () -> a.flush, clock);
    nodes.add(new Named("c", cutOff));

    assertEquals(List.of("b", "c"), a.end());

    var waiting = cutOff.obeys(clock.millis()).toCompletableFuture();
    assertFalse(waiting.isDone());
    behind.add(SCOPE);
    assertTrue(waiting.join());
  }
}
