package coffer.node.index.log.raft;

import coffer.node.runtime.clock.ConditionTimer;
import java.io.IOException;
import java.time.Duration;
import java.util.Comparator;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.ToLongFunction;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.protocol.TransferLeadershipRequest;
import org.apache.ratis.server.RaftServer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes the leader of one group resign when it cannot flush. Ratis commits nothing that the leader
 * has not flushed, and its heartbeats need no disk, so no follower would ever replace it.
 *
 * <p>The leader resigns only if it has finished no flush at all for {@link #STALL_MAX}, while a
 * majority of the voters had already flushed what it waits for. A load that slows all disks
 * therefore causes no election. Neither the check nor the resignation waits for the disk. For one
 * thread.
 */
final class StalledLeader {
  /** Short enough that a waiting write reaches the next leader within its deadline. */
  static final Duration STALL_MAX = Duration.ofSeconds(4);

  private static final Logger LOG = LoggerFactory.getLogger(StalledLeader.class);
  private static final long TRANSFER_MS = 2_000;

  private final RaftServer server;
  private final FollowerProgress followers;
  private final ConditionTimer stall;
  private long lastFlushIndex;

  /**
   * @param tick the pause between the calls of {@link #check}
   */
  StalledLeader(RaftServer server, FollowerProgress followers, Duration tick) {
    this.server = server;
    this.followers = followers;
    stall = new ConditionTimer(System::nanoTime, tick, STALL_MAX);
  }

  void check(RaftServer.Division division) {
    long flushIndex = division.getRaftLog().getFlushIndex();
    var successor =
        division.getInfo().isLeader() && flushIndex == lastFlushIndex
            ? successor(division, flushIndex)
            : Optional.<RaftPeerId>empty();
    lastFlushIndex = flushIndex;
    if (stall.hasLasted(successor.isPresent())) {
      stall.reset();
      resign(division, successor.orElseThrow());
      LOG.warn(
          "the disk has not flushed the log of {} for {} s; handing the leadership over",
          division.getMemberId().getGroupId(),
          STALL_MAX.toSeconds());
    }
  }

  /** The most advanced voter, if a majority of them is ahead of the leader's disk. */
  private Optional<RaftPeerId> successor(RaftServer.Division division, long flushIndex) {
    var group = division.getMemberId().getGroupId();
    ToLongFunction<RaftPeerId> matchIndex = voter -> followers.matchIndex(group, voter);
    var voters = division.getRaftConf().getCurrentPeers(RaftPeerRole.FOLLOWER);
    var ahead =
        voters.stream()
            .map(RaftPeer::getId)
            .filter(voter -> matchIndex.applyAsLong(voter) > flushIndex)
            .toList();
    return 2 * ahead.size() > voters.size()
        ? ahead.stream().max(Comparator.comparingLong(matchIndex))
        : Optional.empty();
  }

  /**
   * Steps down if the transfer fails. Ratis refuses one while the members change, and before the
   * leader has committed its first entry.
   */
  private void resign(RaftServer.Division division, RaftPeerId successor) {
    long term = division.getInfo().getCurrentTerm();
    var _ =
        transfer(division, successor)
            .whenComplete(
                (_, _) -> {
                  var info = division.getInfo();
                  if (info.isLeader() && info.getCurrentTerm() == term) {
                    var _ = transfer(division, null);
                  }
                });
  }

  /**
   * @param successor null to step down and leave the choice to an election
   */
  private CompletableFuture<?> transfer(
      RaftServer.Division division, @Nullable RaftPeerId successor) {
    var group = division.getMemberId().getGroupId();
    try {
      return server.transferLeadershipAsync(
          new TransferLeadershipRequest(
              ClientId.randomId(), server.getId(), group, 0, successor, TRANSFER_MS));
    } catch (IOException closed) {
      return CompletableFuture.failedFuture(closed);
    }
  }
}
