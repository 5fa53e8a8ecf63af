package coffer.node.storage.write;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.node.peer.FakePeerCalls;
import coffer.node.peer.Member;
import coffer.node.peer.PeerException;
import coffer.node.peer.PeerRefusal;
import coffer.node.peer.PeerStream;
import coffer.node.storage.MemoryLocalBlobs;
import coffer.node.storage.TimeLimits;
import coffer.node.storage.piece.ChunkCalls;
import coffer.node.storage.piece.PieceOpener;
import coffer.node.storage.piece.PieceWriter;
import coffer.node.storage.piece.PlacedPiece;
import coffer.node.storage.quorum.Quorum;
import coffer.node.storage.quorum.Quorum.Domain;
import coffer.node.storage.quorum.RestartPolicy;
import coffer.node.storage.quorum.Transition;
import coffer.node.storage.quorum.WriteState;
import coffer.store.Failure;
import coffer.store.StoreException;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests of a blob whose third copy answers only when the test lets it, by the test's clock. */
final class QuorumWriterTest {
  private static final int CHUNK_BYTES = 10;
  private static final int BACKLOG_CHUNKS = 5;
  private static final int LAGGING_CHUNKS = 12;
  private static final List<Member> NODES =
      Stream.of("a", "b", "c").map(QuorumWriterTest::node).toList();
  private static final String BLOB = "04" + "5".repeat(30);

  private record Alarm(CompletableFuture<?> end, long dueNanos, Runnable otherwise) {}

  private long now;
  private final List<Alarm> alarms = new ArrayList<>();
  private final Deque<CompletableFuture<byte[]>> unanswered = new ArrayDeque<>();
  private final List<String> lateCalls = new ArrayList<>();
  private final List<byte[]> reused = new ArrayList<>();
  private final TimeLimits timer =
      (end, nanos, otherwise) -> alarms.add(new Alarm(end, now + nanos, otherwise));
  private final ChunkCalls calls =
      new ChunkCalls(new Calls(), () -> now, timer, 4 * BACKLOG_CHUNKS * CHUNK_BYTES);
  private final Stragglers stragglers =
      new Stragglers(() -> now, timer, LAGGING_CHUNKS * CHUNK_BYTES);

  private final class Calls implements FakePeerCalls {
    @Override
    public PeerStream stream(Member to) {
      return (path, body, timeout, _) -> call(to, path, body, timeout);
    }

    @Override
    public CompletionStage<byte[]> call(Member to, String path, byte[] body, Duration timeout) {
      if (!to.equals(NODES.getLast())) {
        return CompletableFuture.completedFuture(new byte[0]);
      }
      lateCalls.add(path.split("/")[2]);
      unanswered.add(new CompletableFuture<>());
      return unanswered.getLast();
    }
  }

  private final PieceOpener opener =
      new PieceOpener(
          new MemoryLocalBlobs(Clock.systemUTC()), calls, node("d"), /* restoring= */ false);
  private final List<Member> silent = new ArrayList<>();
  private Consumer<FlushedPieces> check = _ -> {};

  private final class Nodes implements QuorumWriter.Surroundings {
    @Override
    public PieceWriter open(PlacedPiece piece) {
      if (piece.isOn(node("f"))) {
        throw new IllegalStateException("a bug");
      }
      return opener.open(piece.node(), piece.piece(), OptionalLong.empty());
    }

    @Override
    public boolean reachable(Member node) {
      return !silent.contains(node);
    }

    @Override
    public void acknowledging(FlushedPieces flushed, CompletionStage<FlushedPieces> ended) {
      check.accept(flushed);
    }
  }

  private static Member node(String id) {
    return new Member(id.repeat(32), "zone", "h", 1, "r", Member.State.ACTIVE, "");
  }

  private QuorumWriter blob(int chunks) {
    return blob(chunks, NODES, List.of(), Domain.NODE);
  }

  private QuorumWriter blob(int chunks, List<Member> targets, List<Member> spares, Domain domain) {
    var quorum = new Quorum(1, domain, 0, targets.size());
    var pieces = new CopyPlan(targets, spares, quorum).pieces(BLOB);
    var restart = chunks > 1 ? RestartPolicy.ALWAYS : RestartPolicy.NEVER;
    return new QuorumWriter(
        new WritePlan(BLOB, pieces, spares, quorum, restart),
        writer -> new CopyStriping(writer, OptionalLong.of((long) chunks * CHUNK_BYTES)),
        new Nodes(),
        new QuorumWriter.Shared(() -> now, timer, stragglers, new AvoidedNodes(() -> now)));
  }

  private CompletableFuture<Void> append(QuorumWriter blob) {
    return blob.append(new byte[CHUNK_BYTES], CHUNK_BYTES, reused::add).toCompletableFuture();
  }

  /** A long blob, whose third replica is as far behind as it may be. */
  private QuorumWriter lagging() {
    var blob = blob(1_000);
    for (int chunk = 0; chunk < Transition.COPY_LAG_MAX; chunk++) {
      assertTrue(append(blob).isDone());
    }
    return blob;
  }

  private void answer() {
    unanswered.remove().complete(new byte[0]);
  }

  private void answerAll() {
    while (!unanswered.isEmpty()) {
      answer();
    }
  }

  private void pass(Duration time) {
    now += time.toNanos();
    var due = alarms.stream().filter(alarm -> alarm.dueNanos <= now).toList();
    alarms.removeAll(due);
    due.stream().filter(alarm -> !alarm.end.isDone()).forEach(alarm -> alarm.otherwise.run());
  }

  @Test
  void idleBlobOffersItsRemainsBeforeAllItsNodesHaveRestarted() {
    var blob = blob(3);

    append(blob).join();
    answerAll();
    for (var node : List.of(NODES.getLast(), NODES.getFirst())) {
      assertFalse(blob.remains().toCompletableFuture().isDone());
      silent.add(node);
      pass(QuorumWriter.POLL_INTERVAL);
      silent.clear();
    }
    assertEquals(Future.State.SUCCESS, blob.remains().toCompletableFuture().state());
  }

  @Test
  void idleBlobKeepsItsReplicasWhileTooFewNodesAnswerForANewOne() {
    var blob = blob(2);
    silent.addAll(NODES.subList(1, 3));
    append(blob).join();
    answerAll();
    pass(QuorumWriter.POLL_INTERVAL);
    assertEquals(Future.State.SUCCESS, append(blob).state());
    pass(QuorumWriter.POLL_INTERVAL);
    assertEquals(List.of(), alarms.stream().filter(alarm -> alarm.dueNanos - now < 1e9).toList());
  }

  @Test
  void blobWaitsForAReplicaThatCatchesUp() {
    var next = append(lagging());
    pass(Stragglers.PATIENCE.minusMillis(1));
    assertFalse(next.isDone());
    answer();
    assertTrue(next.isDone());
    answerAll();
    assertEquals(List.of("write", "write", "write", "write", "write"), lateCalls);
  }

  @Test
  void chunksFollowEachOtherWithoutAnswersUntilTheNodeHasABacklog() {
    lagging();
    assertEquals(Transition.COPY_LAG_MAX, unanswered.size());
    lagging();
    assertEquals(BACKLOG_CHUNKS, unanswered.size());
  }

  @Test
  void chunksBehindOneThatFoundNoRoomAreSentAgainInTurn() {
    var blob = blob(4);
    Stream.generate(() -> append(blob)).limit(3).forEach(CompletableFuture::join);
    List.of(PeerRefusal.BUSY, PeerRefusal.CONFLICT, PeerRefusal.CONFLICT).forEach(this::refuse);
    append(blob);
    pass(Duration.ofSeconds(1));
    for (int chunk = 0; chunk < 4; chunk++) {
      assertEquals(1, unanswered.size());
      answer();
    }
    assertEquals(Collections.nCopies(3 + 4, "write"), lateCalls);
    assertEquals(4, reused.size());
  }

  @Test
  void nodeThatWasSlowGetsOneChunkAtATimeForAWhile() {
    append(blob(1));
    pass(ChunkCalls.PROMPT.plusMillis(1));
    answer();
    lagging();
    assertEquals(1, unanswered.size());
    answerAll();
    pass(ChunkCalls.TIMEOUT);
    lagging();
    assertEquals(Transition.COPY_LAG_MAX, unanswered.size());
  }

  @Test
  void answersThatOvertakeEachOtherCountInOrder() {
    var blob = blob(3);
    var chunks = Stream.generate(() -> new byte[CHUNK_BYTES]).limit(3).toList();
    chunks.forEach(chunk -> blob.append(chunk, CHUNK_BYTES, reused::add));
    unanswered.reversed().forEach(call -> call.complete(new byte[0]));
    assertEquals(chunks, reused);
  }

  @Test
  void chunksBehindOneThatFailedDoNotCount() {
    lagging();
    refuse(PeerRefusal.UNAVAILABLE);
    answerAll();
    assertEquals("abandon", lateCalls.getLast());
    assertEquals(List.of(), reused);
  }

  @Test
  void hangingNodeIsDroppedAndThenNotWaitedFor() {
    var next = append(lagging());
    pass(Stragglers.PATIENCE);
    assertTrue(next.isDone() && !next.isCompletedExceptionally());
    lateCalls.clear();
    answer();
    assertEquals(List.of(), lateCalls, "a chunk on its way could begin the replica again");
    answerAll();
    assertEquals(List.of("abandon"), lateCalls);
    assertTrue(append(lagging()).isDone());
    pass(Stragglers.IMPATIENCE);
    assertFalse(append(lagging()).isDone());
  }

  @Test
  void stragglersOfAllBlobsShareOneBudget() {
    for (int round = 0; round < 2; round++) {
      for (int chunk = 0; chunk < LAGGING_CHUNKS; chunk++) {
        assertTrue(append(blob(1_000)).isDone());
      }
      var next = append(blob(1_000));
      assertFalse(next.isDone());
      answerAll();
      assertTrue(next.isDone());
    }
  }

  @Test
  void replicasThatFailOrAreDroppedGiveTheirMemoryBack() {
    lagging();
    unanswered.remove().completeExceptionally(new IllegalStateException());
    answerAll();
    append(lagging());
    pass(Stragglers.PATIENCE);
    assertTrue(stragglers.hasRoomFor((long) (LAGGING_CHUNKS - BACKLOG_CHUNKS) * CHUNK_BYTES));
    assertFalse(stragglers.hasRoomFor(LAGGING_CHUNKS * CHUNK_BYTES));
    answerAll();
    assertTrue(stragglers.hasRoomFor(LAGGING_CHUNKS * CHUNK_BYTES));
    assertFalse(stragglers.hasRoomFor(LAGGING_CHUNKS * CHUNK_BYTES + 1));
  }

  @Test
  void slowNodeDoesNotSetThePace() {
    var blob = lagging();
    int waits = 0;
    for (; waits < 100 && !append(blob).isDone(); waits++) {
      pass(Duration.ofMillis(100));
      answer();
    }
    assertTrue(waits > 5 && waits <= 10, waits + " waits");
  }

  @Test
  void shortBlobsWaitOnlyForANodeWithABacklog() {
    // The chunk of the blob that asks counts for the backlog too.
    for (int blob = 1; blob < BACKLOG_CHUNKS; blob++) {
      assertTrue(append(blob(1)).isDone());
    }
    var held = append(blob(1));
    assertFalse(held.isDone());
    answerAll();
    assertTrue(held.isDone());
  }

  @Test
  void finishedBlobKeepsAReplicaThatComesTooLate() {
    var blobs = Stream.generate(() -> append(blob(1))).limit(BACKLOG_CHUNKS + 1).toList();
    assertFalse(blobs.getLast().isDone());
    pass(Stragglers.PATIENCE);
    assertTrue(blobs.getLast().isDone() && !blobs.getLast().isCompletedExceptionally());
    answerAll();
    assertFalse(lateCalls.contains("abandon"));
  }

  @Test
  void replicasThatCannotFormAQuorumFailTheBlobAlthoughNoneOfThemFails() {
    var written = append(blob(1, NODES, List.of(), Domain.ZONE));
    assertTrue(written.isCompletedExceptionally());
  }

  /** Three copies on one node, whose drives answer when the test lets them. */
  private CompletableFuture<Void> onOneNode() {
    var node = NODES.getLast();
    return append(blob(1, List.of(node, node, node), List.of(), Domain.DRIVE));
  }

  private void refuse(PeerRefusal refusal) {
    unanswered.remove().completeExceptionally(PeerException.of(refusal, ""));
  }

  @Test
  void copiesOnOneNodeNeedTwoDrivesAndWaitForTheThirdWithPatience() {
    var written = onOneNode();
    answer();
    pass(Duration.ofMinutes(1));
    assertFalse(written.isDone());
    answer();
    assertFalse(written.isDone());
    pass(Stragglers.WAIT_MAX);
    assertTrue(written.isDone() && !written.isCompletedExceptionally());
  }

  /** A node that is starting, or does not know the writer yet, may have all its drives. */
  @ParameterizedTest
  @EnumSource(PeerRefusal.class)
  void oneCopySufficesOnlyIfTheNodeHasNoOtherDrive(PeerRefusal refusal) {
    var written = onOneNode();
    pass(ChunkCalls.BUSY_TIMEOUT);
    refuse(refusal);
    refuse(refusal);
    answer();
    assertTrue(written.isDone());
    assertEquals(refusal != PeerRefusal.UNAVAILABLE, written.isCompletedExceptionally());
  }

  @Test
  void arraysAreReusedOnceWhenEveryReplicaHasThem() {
    var blob = blob(3, NODES, List.of(node("e")), Domain.NODE);
    append(blob);
    answer();
    assertEquals(0, reused.size(), "another node may yet have to get the first chunk");
    append(blob);
    append(blob);
    assertEquals(1, reused.size());
    answerAll();
    assertEquals(3, reused.size());
    assertEquals(3, reused.stream().distinct().count());
  }

  @Test
  void arrayOfACallThatTimedOutIsNotReused() {
    append(blob(1));
    unanswered.remove().completeExceptionally(new PeerException.Unanswered(""));
    assertEquals(List.of(), reused);
  }

  @Test
  void spareThatIsNotNeededLetsGoOfTheChunk() {
    append(blob(1, NODES, List.of(node("e")), Domain.NODE));
    assertEquals(0, reused.size());
    answer();
    assertEquals(1, reused.size());
  }

  @Test
  void blobThatFailsTheLastCheckLeavesNoPieceAndNoRemains() {
    check =
        _ -> {
          throw new StoreException(Failure.INTERNAL);
        };
    var blob = blob(2);
    var upload = new RestartingBlob(blob, () -> blob(2), _ -> {}, timer);
    upload.append(new byte[CHUNK_BYTES], CHUNK_BYTES);
    upload.append(new byte[CHUNK_BYTES], CHUNK_BYTES);
    answerAll();
    assertTrue(upload.finish().toCompletableFuture().isCompletedExceptionally());
    assertTrue(blob.remains().toCompletableFuture().isCompletedExceptionally());
    assertEquals(List.of("write", "write", "abandon"), lateCalls);
  }

  @Test
  void blobIsCheckedOnceAndOnlyWhenItsCallerFinishes() {
    var checked = new ArrayList<FlushedPieces>();
    check = checked::add;
    var blob = blob(1);
    append(blob).join();
    answer();
    assertEquals(List.of(), checked);
    blob.finish();
    assertEquals(Future.State.SUCCESS, blob.finish().toCompletableFuture().state());
    assertEquals(List.of(new FlushedPieces(NODES, 1)), checked);
  }

  @Test
  void bugAfterTheAcknowledgementDeletesNothing() {
    var blob = blob(1, NODES, List.of(node("f")), Domain.NODE);
    append(blob).join();
    blob.finish().toCompletableFuture().join();
    refuse(PeerRefusal.FULL);
    assertEquals(new WriteState.Durable(), blob.progress().state());
  }
}
