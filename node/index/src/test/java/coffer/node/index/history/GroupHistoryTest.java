package coffer.node.index.history;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.node.index.database.IndexRows;
import coffer.node.index.log.Doubts;
import coffer.node.index.log.LogPosition;
import coffer.node.index.log.LogStanding;
import coffer.node.index.row.RowChanges;
import coffer.node.index.row.RowKeys;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Three voters with real rows, which have all applied entry 1 of term 1. */
final class GroupHistoryTest {
  @TempDir Path folder;
  private final Map<String, Voter> voters = new HashMap<>();
  private long now;
  private Voter a;
  private Voter b;
  private Voter c;

  private final class Voter implements Witnesses {
    final String id;
    final Map<String, Long> held = new HashMap<>();
    IndexRows rows;
    GroupHistory history;
    Optional<Reply> absent = Optional.empty();
    LogPosition last = LogPosition.NONE;
    boolean leads;
    int asked;

    Voter(String id) {
      this.id = id;
      voters.put(id, this);
      open();
      write(1, 1, "shared");
    }

    private void open() {
      rows = new IndexRows(folder.resolve(id));
      history =
          new GroupHistory(
              "region",
              id,
              rows,
              new Witnessed(folder.resolve(id + ".witnessed")),
              this,
              () -> now);
      history.attach(
          max ->
              Optional.of(
                  new LogStanding(
                      last.term(),
                      leads,
                      last,
                      last.index() <= max ? last : new LogPosition(0, max),
                      Set.of("a", "b", "c"),
                      held)));
    }

    void restart() {
      history.close();
      rows.close();
      held.clear();
      open();
    }

    void write(long term, long index, String call) {
      last = new LogPosition(term, index);
      var key = RowKeys.calls(Instant.EPOCH, RowKeys.utf8(call));
      rows.apply(last, new RowChanges().put(key, new byte[] {1}).encode());
    }

    Doubts compared() {
      history.round();
      return history.doubts();
    }

    @Override
    public boolean has(String peer) {
      return !peer.equals(id) && voters.containsKey(peer);
    }

    @Override
    public boolean answers(String peer) {
      return voters.get(peer).absent.isEmpty();
    }

    @Override
    public synchronized CompletableFuture<Reply> ask(String peer, Inquiry inquiry) {
      asked++;
      var other = voters.get(peer);
      if (other.absent.isPresent()) {
        now += Duration.ofSeconds(1).toNanos();
        return CompletableFuture.completedFuture(other.absent.get());
      }
      var answer = other.history.testify(Inquiry.decode(inquiry.encode())).orElseThrow();
      return CompletableFuture.completedFuture(new Given(Testimony.decode(answer.encode())));
    }
  }

  @BeforeEach
  void start() {
    a = new Voter("a");
    b = new Voter("b");
    c = new Voter("c");
  }

  @AfterEach
  void stop() {
    voters.values().forEach(voter -> voter.rows.close());
  }

  /** Returns whether {@code a} has asked anybody. */
  private boolean aCompares() {
    a.asked = 0;
    a.history.noteAbsences();
    a.history.roundUnlessQuiet();
    return a.asked > 0;
  }

  @Test
  void quietGroupIsComparedRarely() {
    List.of(a, b, c).forEach(Voter::compared);
    assertTrue(aCompares());
    assertFalse(aCompares());
    now += GroupHistory.QUIET_MAX.toNanos();
    assertTrue(aCompares());
    assertFalse(aCompares());
  }

  @Test
  void writeEndsTheQuietUntilAllHaveIt() {
    List.of(a, b, c).forEach(Voter::compared);
    assertTrue(aCompares());
    List.of(a, b).forEach(voter -> voter.write(1, 2, "new"));
    assertTrue(aCompares());
    assertTrue(aCompares());
    c.write(1, 2, "new");
    assertTrue(aCompares());
    assertFalse(aCompares());
  }

  @Test
  void voterThatWasAwayBetweenTwoRoundsEndsTheQuiet() {
    List.of(a, b, c).forEach(Voter::compared);
    assertTrue(aCompares());
    c.absent = Optional.of(Witnesses.Absent.SILENT);
    a.history.noteAbsences();
    c.absent = Optional.empty();
    assertTrue(aCompares());
  }

  private void cLosesAWrite() {
    a.write(1, 2, "acknowledged");
    a.held.put("c", 2L);
  }

  @Test
  void laggingReplicasVoteWithoutAsking() {
    a.write(1, 2, "new");
    a.held.put("c", 1L);
    List.of(a, b, c).forEach(voter -> assertEquals(Doubts.NONE, voter.compared()));
    c.asked = 0;
    assertTrue(c.history.admitsCandidate("b"));
    assertTrue(c.history.admitsLeader("b", 1, 1));
    assertEquals(0, c.asked);
  }

  @Test
  void rolledBackReplicaElectsOnlyTheMostAdvancedOfAllVoters() {
    cLosesAWrite();
    a.restart();
    assertFalse(c.history.admitsCandidate("b"));
    assertFalse(b.history.admitsCandidate("c"));
    assertTrue(c.history.admitsCandidate("a"));
    b.absent = Optional.of(Witnesses.Absent.SILENT);
    assertFalse(c.history.admitsCandidate("a"));
  }

  @Test
  void rollbackIsRememberedUntilTheLeaderIsReached() {
    cLosesAWrite();
    assertEquals(Set.of("c"), a.compared().rolledBack());
    c.compared();
    a.absent = Optional.of(Witnesses.Absent.SILENT);
    c.restart();
    assertFalse(c.history.admitsCandidate("b"));
    a.absent = Optional.empty();
    assertTrue(c.history.admitsLeader("a", 1, 3));
    c.write(1, 2, "acknowledged");
    assertEquals(Set.of("c"), c.compared().rolledBack());
    c.write(1, 3, "later");
    assertEquals(Doubts.NONE, c.compared());
    assertEquals(Doubts.NONE, a.compared());
  }

  @Test
  void rolledBackReplicaDoesNotFollowALeaderThatItHadHelpedToDepose() {
    b.write(2, 2, "acknowledged in a later term");
    b.held.put("c", 2L);
    assertEquals(Set.of("c"), c.compared().rolledBack());
    b.absent = Optional.of(Witnesses.Absent.SILENT);
    assertFalse(c.history.admitsLeader("a", 1, 1));
    assertEquals(Set.of("c"), c.compared().rolledBack());
    assertTrue(c.history.admitsLeader("b", 2, 2));
  }

  @Test
  void startingWitnessIsWaitedForButNotForEver() {
    a.absent = Optional.of(Witnesses.Absent.STARTING);
    b.compared();
    assertFalse(c.history.admitsCandidate("b"));
    now += GroupHistory.STARTING_MAX.toNanos();
    b.compared();
    assertTrue(c.history.admitsCandidate("b"));
  }

  @Test
  void sendersThatCannotTestifyAreAdmitted() {
    a.absent = Optional.of(Witnesses.Absent.UNABLE);
    b.absent = Optional.of(Witnesses.Absent.SILENT);
    assertTrue(c.history.admitsLeader("a", 1, 1));
    assertEquals(1, c.asked, "an earlier release is not waited for");
    assertTrue(c.history.admitsCandidate("b"));
    assertTrue(c.history.admitsLeader("new", 1, 1));
  }

  @Test
  void senderIsComparedAgainIfItWasDownButNotIfItWasSlow() {
    c.compared();
    a.absent = Optional.of(Witnesses.Absent.SLOW);
    b.absent = Optional.of(Witnesses.Absent.SILENT);
    c.compared();
    b.absent = Optional.empty();
    c.asked = 0;
    assertTrue(c.history.admitsLeader("a", 1, 1));
    assertEquals(0, c.asked);
    assertTrue(c.history.admitsLeader("b", 1, 1));
    assertEquals(1, c.asked);
  }

  @Test
  void inquiryOfACloneDoesNotDiscreditTheOriginal() {
    cLosesAWrite();
    c.write(1, 2, "acknowledged");
    assertEquals(2, a.history.testify(new Inquiry("c", 1, false)).orElseThrow().askerHeld());
    assertEquals(Doubts.NONE, a.history.doubts());
    assertEquals(Doubts.NONE, c.compared());
  }

  @Test
  void witnessRefusesTheOtherHistoryAndTheRestRemembersIt() {
    a.write(2, 3, "acknowledged");
    for (var voter : List.of(b, c)) {
      for (int term = 2; term < 30; term++) {
        voter.write(term, 2L * term - 1, "other" + term);
      }
    }
    assertFalse(a.history.admitsLeader("b", 1, 57));
    assertFalse(a.history.admitsLeader("new", 1, 57));
    assertTrue(a.compared().outvoted());
    assertFalse(b.history.admitsCandidate("a"));
    a.absent = Optional.of(Witnesses.Absent.SILENT);
    b.restart();
    c.restart();
    assertEquals(new Doubts(Set.of("a"), Set.of(), false), b.compared());
    b.absent = a.absent;
    c.absent = a.absent;
    assertFalse(a.compared().outvoted(), "it runs alone, for coffer recover");
  }

  @ParameterizedTest
  @ValueSource(ints = {2, 3})
  void leaderWithoutWritesCannotUndoAWrite(int term) {
    a.write(2, 3, "acknowledged");
    b.last = new LogPosition(term, 2);
    b.leads = true;
    assertFalse(a.history.admitsLeader("b", 1, 2));
    assertTrue(a.history.doubts().outvoted());
    assertEquals(new Doubts(Set.of("a"), Set.of(), false), b.compared());
  }

  @Test
  void hashGoesOnAfterARestart() {
    c.restart();
    a.write(1, 2, "one");
    c.write(1, 2, "other");
    assertEquals(Set.of("c"), a.compared().diverged());
  }

  @Test
  void damagedFileIsIgnored() throws IOException {
    Files.writeString(folder.resolve("c.witnessed"), "rolled-back=true");
    c.restart();
    assertEquals(Doubts.NONE, c.compared());
  }
}
