package coffer.node.index.log.raft;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.fixture.FreePorts;
import coffer.node.index.log.LogDisk;
import coffer.node.index.log.ReplicatedLogs;
import coffer.node.index.log.TestCluster;
import coffer.node.runtime.LiveFolder;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto.AppendResult;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.apache.ratis.proto.RaftProtos.RaftGroupIdProto;
import org.apache.ratis.proto.RaftProtos.RaftPeerProto;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.StateMachineLogEntryProto;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Plays the leaders of a real Ratis follower, and compares each acknowledgement with its files. */
@Timeout(60)
final class FlushedAppendsTest {
  private static final RaftGroupId GROUP = RaftFolder.groupId("g");

  /** More than any test writes; segments are preallocated. */
  private static final int SEGMENT_BYTES = 32 << 10;

  @TempDir private Path folder;
  private ReplicatedLogs logs;
  private LogDisk disk;
  private GatedServer gates;
  private RaftServer follower;

  /** The log of the present leader, as the term of each entry. */
  private final List<Long> terms = new ArrayList<>();

  private final AtomicLong leaderTerm = new AtomicLong(1);

  @BeforeEach
  void start() throws Exception {
    var newcomer = TestCluster.newcomer(folder);
    logs = newcomer.logs();
    disk = LogDisk.under(logs);
    var addresses = new PeerAddresses(newcomer.transport());
    gates = new GatedServer(Map.of("g", newcomer.group()), addresses);
    follower = gates.around(disk.server());
  }

  @AfterEach
  void stop() {
    disk.thaw();
    logs.close();
  }

  @Test
  void replacementsAreNeitherAcknowledgedNorCommittedBeforeTheirTruncationHasRun()
      throws Exception {
    queueTruncation();
    var repeated = send(2, 3);
    var heartbeat = request(4, 3).setLeaderCommit(3).build();

    assertEquals(1, follower.appendEntriesAsync(heartbeat).join().getFollowerCommit());
    assertThrows(TimeoutException.class, () -> repeated.get(200, TimeUnit.MILLISECONDS));

    assertTrue(gates.awaitsTruncation(follower.getDivision(GROUP)));
    disk.thaw();
    assertTrue(repeated.join());
    assertFalse(gates.awaitsTruncation(follower.getDivision(GROUP)));
    assertEquals(3, follower.appendEntriesAsync(heartbeat).join().getFollowerCommit());
  }

  /** If this fails with a later Ratis, the workaround may no longer be needed. */
  @Test
  void ratisAloneAcknowledgesThemAndItsFlushIndexAgrees() throws Exception {
    follower = disk.server();
    queueTruncation();

    assertFalse(send(2, 3).join());
    assertEquals(5, follower.getDivision(GROUP).getRaftLog().getFlushIndex());
  }

  @Test
  void entriesBehindALostFlushAreNeverAcknowledged() throws Exception {
    var first = queueTruncation();
    disk.loseFlushes();
    assertThrows(ExecutionException.class, first::get);

    // The request is refused or left unanswered, depending on whether the replica is closed yet.
    assertThrows(Exception.class, () -> send(2, 3).get(200, TimeUnit.MILLISECONDS));
  }

  @Test
  void randomDelaysRepeatedBatchesAndNewLeadersCauseNoEarlyAcknowledgement() throws Exception {
    var random = new Random(1);
    var delays = new Random(2);
    disk.delayFlushes(() -> delays.nextInt(15));
    send(0, 9).join();
    var replies = new ArrayList<CompletableFuture<Boolean>>();
    for (int round = 0; round < 80; round++) {
      if (random.nextInt(3) == 0) {
        elect(Math.max(1, terms.size() - random.nextInt(9)));
      }
      int first = terms.size();
      for (int repeats = random.nextInt(4); repeats >= 0; repeats--) {
        replies.add(send(first, first + random.nextInt(3)));
      }
      if (random.nextBoolean()) {
        replies.getLast().join();
      }
    }
    // Replies to deposed leaders wait for the log to grow to their length again.
    send(terms.size(), terms.size() + 50).join();
    assertEquals(0, replies.stream().filter(reply -> !reply.join()).count());
  }

  @Test
  void repeatedBatchLeavesLaterVotersAndIsAcknowledged() throws Exception {
    assertEquals(2, votersAfterRepeatedBatch());

    elect(1);
    assertTrue(send(1, 1).join());
    assertEquals(-1, follower.getDivision(GROUP).getRaftConf().getLogEntryIndex());
  }

  /** If this fails with a later Ratis, {@link RepeatedAppend} may no longer be needed. */
  @Test
  void ratisAloneForgetsTheVotersAfterARepeatedBatch() throws Exception {
    follower = disk.server();
    assertEquals(-1, votersAfterRepeatedBatch());
  }

  /** Changes the voters in entry 2, repeats entry 1, and returns the entry of the voters. */
  private long votersAfterRepeatedBatch() throws Exception {
    assertTrue(send(0, 1).join());
    terms.add(1L);
    var voter =
        RaftPeerProto.newBuilder()
            .setId(ByteString.copyFromUtf8("leader1"))
            .setAddress("127.0.0.1:" + FreePorts.one())
            .setStartupRole(RaftPeerRole.FOLLOWER);
    var change = request(2, 2);
    change
        .getEntriesBuilder(0)
        .setConfigurationEntry(RaftConfigurationProto.newBuilder().addPeers(voter));
    follower.appendEntriesAsync(change.build()).join();

    var reply = follower.appendEntriesAsync(request(1, 1).setLeaderCommit(0).build()).join();
    assertEquals(AppendResult.SUCCESS, reply.getResult());
    assertEquals(List.of(1L, 2L), List.of(reply.getMatchIndex(), reply.getNextIndex()));
    assertFalse(reply.getIsHearbeat());
    return follower.getDivision(GROUP).getRaftConf().getLogEntryIndex();
  }

  /** Flushes entries 0 to 5, hangs in the flush of 6, and has a new leader replace 2 and 3. */
  private CompletableFuture<Boolean> queueTruncation() throws Exception {
    assertTrue(send(0, 5).join());
    disk.freeze();
    var _ = send(6, 6);
    disk.awaitStalledFlush();
    elect(2);
    return send(2, 3);
  }

  private void elect(int entriesKept) {
    leaderTerm.incrementAndGet();
    terms.subList(entriesKept, terms.size()).clear();
  }

  /** Completes with whether a power cut at the acknowledgement would have kept the entries. */
  private CompletableFuture<Boolean> send(int first, int last) throws IOException {
    long term = leaderTerm.get();
    while (terms.size() <= last) {
      terms.add(term);
    }
    var text = text(last);
    return follower
        .appendEntriesAsync(request(first, last).build())
        .thenApply(
            reply -> {
              assertEquals(AppendResult.SUCCESS, reply.getResult());
              assertEquals(last, reply.getMatchIndex());
              // A later leader may have removed them since, as is its right.
              return isOnDisk(text) || leaderTerm.get() > term;
            });
  }

  private boolean isOnDisk(String text) {
    try (var files = LiveFolder.walk(folder)) {
      for (var file : files.filter(one -> one.toFile().getName().startsWith("log_")).toList()) {
        try (var segment = Files.newInputStream(file)) {
          if (new String(segment.readNBytes(SEGMENT_BYTES), StandardCharsets.ISO_8859_1)
              .contains(text)) {
            return true;
          }
        }
      }
      return false;
    } catch (IOException | UncheckedIOException renamed) {
      return Files.exists(folder) && isOnDisk(text);
    }
  }

  private String text(int index) {
    return "<entry " + index + " of term " + terms.get(index) + ">";
  }

  private AppendEntriesRequestProto.Builder request(int first, int last) {
    var request =
        AppendEntriesRequestProto.newBuilder()
            .setServerRequest(
                RaftRpcRequestProto.newBuilder()
                    .setRequestorId(ByteString.copyFromUtf8("leader" + leaderTerm))
                    .setReplyId(follower.getId().toByteString())
                    .setRaftGroupId(RaftGroupIdProto.newBuilder().setId(GROUP.toByteString())))
            .setLeaderTerm(leaderTerm.get())
            .setLeaderCommit(-1)
            .setInitializing(true);
    if (first > 0) {
      request.setPreviousLog(TermIndex.valueOf(terms.get(first - 1), first - 1L).toProto());
    }
    for (int index = first; index <= last; index++) {
      long term = terms.get(index);
      var change =
          StateMachineLogEntryProto.newBuilder()
              .setClientId(ClientId.randomId().toByteString())
              .setLogData(
                  new RatisEntry(term, text(index).getBytes(StandardCharsets.UTF_8)).bytes());
      request.addEntries(
          LogEntryProto.newBuilder().setTerm(term).setIndex(index).setStateMachineLogEntry(change));
    }
    return request;
  }
}
