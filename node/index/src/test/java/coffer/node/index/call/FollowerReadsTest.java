package coffer.node.index.call;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import coffer.node.index.log.VoterTerm;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;

/** Tests of when a follower asks its leader before it answers a read. */
final class FollowerReadsTest {
  private static final IndexCall.Read CALL = new IndexCall.FindBucket("b");
  private static final IndexReply REPLY = new IndexReply.OneBucket(Optional.empty());

  private final List<CompletableFuture<Long>> questions = new ArrayList<>();
  private long now = 1;
  private final Rows rows = new Rows();
  private final FollowerReads reads = new FollowerReads(rows, this::ask, () -> now);

  private CompletionStage<Long> ask() {
    var question = new CompletableFuture<Long>();
    questions.add(question);
    return question;
  }

  private CompletableFuture<Optional<IndexReply>> read() {
    return reads.read(CALL).toCompletableFuture();
  }

  /** A replica that has applied the entries up to {@code applied}. */
  private static final class Rows implements GroupReplica {
    final List<CompletableFuture<Boolean>> waits = new ArrayList<>();
    long applied = 5;

    @Override
    public CompletionStage<Boolean> awaitApplied(long position) {
      if (position <= applied) {
        return CompletableFuture.completedStage(true);
      }
      waits.add(new CompletableFuture<>());
      return waits.getLast();
    }

    @Override
    public CompletionStage<IndexReply> carryOut(IndexCall call, Optional<CallId> id) {
      throw new AssertionError("it does not lead");
    }

    @Override
    public boolean leads() {
      return false;
    }

    @Override
    public boolean follows() {
      return true;
    }

    @Override
    public Optional<VoterTerm> voterTerm() {
      return Optional.empty();
    }

    @Override
    public CompletionStage<Optional<IndexReply>> readFollowing(IndexCall.Read call, long position) {
      assertEquals(CALL, call);
      return CompletableFuture.completedStage(
          position <= applied ? Optional.of(REPLY) : Optional.empty());
    }

    @Override
    public Optional<String> leader() {
      return Optional.empty();
    }
  }

  @Test
  void waitingReadsShareLaterBarrier() {
    var first = read();
    var second = read();
    var third = read();
    assertEquals(1, questions.size());
    questions.get(0).complete(5L);
    assertEquals(Optional.of(REPLY), first.join());
    assertFalse(second.isDone() || third.isDone());
    assertEquals(2, questions.size());
    questions.get(1).complete(4L);
    assertEquals(Optional.of(REPLY), second.join());
    assertEquals(Optional.of(REPLY), third.join());
    assertEquals(2, questions.size());
  }

  @Test
  void laggingReplicaIsSkippedTemporarily() {
    var first = read();
    questions.get(0).complete(6L);
    now += Duration.ofMillis(10).toNanos();
    rows.waits.getFirst().complete(false);
    assertEquals(Optional.empty(), first.join());
    rows.applied = 6;
    now += Duration.ofMillis(19).toNanos();
    assertEquals(Optional.empty(), read().join());
    assertEquals(1, questions.size());
    now += Duration.ofMillis(1).toNanos();
    var later = read();
    questions.get(1).complete(6L);
    assertEquals(Optional.of(REPLY), later.join());
    read();
    assertEquals(3, questions.size());
  }

  @Test
  void readWaitsForTheLeadersPositionWithoutDelayingTheNextQuestion() {
    var first = read();
    var second = read();
    questions.get(0).complete(6L);
    assertFalse(first.isDone());
    questions.get(1).complete(7L);
    rows.applied = 6;
    rows.waits.get(0).complete(true);
    assertEquals(Optional.of(REPLY), first.join());
    assertFalse(second.isDone());
    rows.applied = 7;
    rows.waits.get(1).complete(true);
    assertEquals(Optional.of(REPLY), second.join());
  }

  @Test
  void replicaThatStaysBehindIsSkippedEverLonger() {
    for (int millis : List.of(1, 2, 4, 8, 16, 32, 64, 128, 256, 512, 1000, 1000)) {
      missAndExpectPause(millis);
    }
    var caughtUp = read();
    questions.getLast().complete(5L);
    assertEquals(Optional.of(REPLY), caughtUp.join());
    missAndExpectPause(1);
    missAndExpectPause(2);
  }

  /** Lets two waits run out together. */
  private void missAndExpectPause(int millis) {
    int asked = questions.size();
    var missed = List.of(read(), read());
    questions.get(asked).complete(6L);
    questions.get(asked + 1).complete(7L);
    rows.waits.forEach(wait -> wait.complete(false));
    missed.forEach(read -> assertEquals(Optional.empty(), read.join()));
    now += Duration.ofMillis(millis - 1).toNanos();
    assertEquals(Optional.empty(), read().getNow(Optional.of(REPLY)));
    assertEquals(asked + 2, questions.size());
    now += Duration.ofMillis(1).toNanos();
  }

  @Test
  void leaderWithoutPositionAnswersItself() {
    var unanswered = read();
    questions.get(0).completeExceptionally(new IllegalStateException("no leader"));
    assertEquals(Optional.empty(), unanswered.join());
    now += Duration.ofMillis(20).toNanos();
    var next = read();
    questions.get(1).complete(5L);
    assertEquals(Optional.of(REPLY), next.join());
  }
}
