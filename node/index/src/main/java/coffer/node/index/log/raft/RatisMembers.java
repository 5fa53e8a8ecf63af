package coffer.node.index.log.raft;

import coffer.node.index.log.LogMembers;
import coffer.node.index.log.LogPosition;
import coffer.node.index.log.LogStanding;
import coffer.node.index.log.LogTail;
import coffer.node.index.log.VoterTerm;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;

/** The membership of a group and the state of its members, as known to the local replica. */
final class RatisMembers {
  private final RaftServer server;
  private final RaftGroupId group;

  RatisMembers(RaftServer server, RaftGroupId group) {
    this.server = server;
    this.group = group;
  }

  LogMembers members() {
    try {
      var configuration = server.getDivision(group).getRaftConf();
      return new LogMembers(
          RatisPeers.logPeers(configuration.getCurrentPeers(RaftPeerRole.FOLLOWER)),
          RatisPeers.logPeers(configuration.getCurrentPeers(RaftPeerRole.LISTENER)));
    } catch (IOException e) {
      return new LogMembers(List.of(), List.of());
    }
  }

  /** Whether this is the only voter, so that no other replica can have acknowledged anything. */
  boolean loneVoter() {
    try {
      var configuration = server.getDivision(group).getRaftConf();
      var voters = configuration.getCurrentPeers(RaftPeerRole.FOLLOWER);
      return configuration.getPreviousPeers(RaftPeerRole.FOLLOWER).isEmpty()
          && voters.size() == 1
          && voters.iterator().next().getId().equals(server.getId());
    } catch (IOException e) {
      return false;
    }
  }

  /**
   * The other voters, provided that this replica is a voter in that term and no membership change
   * is in progress.
   */
  Optional<List<String>> otherVoters(long term) {
    try {
      var division = server.getDivision(group);
      var configuration = division.getRaftConf();
      var voters =
          configuration.getCurrentPeers(RaftPeerRole.FOLLOWER).stream()
              .map(peer -> peer.getId().toString())
              .toList();
      var self = server.getId().toString();
      if (division.getInfo().getCurrentTerm() != term
          || !voters.contains(self)
          || !configuration.getPreviousPeers(RaftPeerRole.FOLLOWER).isEmpty()) {
        return Optional.empty();
      }
      return Optional.of(voters.stream().filter(voter -> !voter.equals(self)).toList());
    } catch (IOException e) {
      return Optional.empty();
    }
  }

  Optional<VoterTerm> voterTerm() {
    try {
      var info = server.getDivision(group).getInfo();
      return info.isAlive()
          ? Optional.of(new VoterTerm(server.getId().toString(), info.getCurrentTerm()))
          : Optional.empty();
    } catch (IOException e) {
      return Optional.empty();
    }
  }

  Optional<String> leader() {
    try {
      return Optional.ofNullable(server.getDivision(group).getInfo().getLeaderId())
          .map(RaftPeerId::toString);
    } catch (IOException e) {
      return Optional.empty();
    }
  }

  /** As {@link RatisLog#unapplied}. */
  long unapplied() {
    try {
      var division = server.getDivision(group);
      long applied = division.getInfo().getLastAppliedIndex();
      return Math.max(0, division.getRaftLog().getLastCommittedIndex() - applied);
    } catch (IOException e) {
      return 0;
    }
  }

  /** As {@link RatisLog#committed}. */
  LogPosition committed() {
    try {
      var log = server.getDivision(group).getRaftLog();
      long index = Math.max(0, log.getLastCommittedIndex());
      var entry = log.getTermIndex(index);
      return new LogPosition(entry == null ? 0 : entry.getTerm(), index);
    } catch (IOException e) {
      return LogPosition.NONE;
    }
  }

  /**
   * As {@link RatisLog#tail}.
   *
   * @throws UncheckedIOException while the replica is closed
   */
  LogTail tail(LogPosition applied) {
    try {
      var division = server.getDivision(group);
      var log = division.getRaftLog();
      var ends = new ArrayList<LogPosition>();
      for (long index = applied.index() + 1; index < log.getNextIndex(); index++) {
        var entry = log.getTermIndex(index);
        if (entry == null) {
          // Applied and purged meanwhile.
          continue;
        }
        if (!ends.isEmpty() && ends.getLast().term() == entry.getTerm()) {
          ends.removeLast();
        }
        ends.add(new LogPosition(entry.getTerm(), index));
      }
      var configuration = division.getRaftConf();
      var voters =
          Stream.of(
                  configuration.getCurrentPeers(RaftPeerRole.FOLLOWER),
                  configuration.getPreviousPeers(RaftPeerRole.FOLLOWER))
              .filter(peers -> !peers.isEmpty())
              .map(peers -> peers.stream().map(peer -> peer.getId().toString()).toList())
              .toList();
      return new LogTail(division.getInfo().getCurrentTerm(), applied, ends, voters);
    } catch (IOException closed) {
      throw new UncheckedIOException(closed);
    }
  }

  /** As {@link LogStanding.Source#standing}. */
  Optional<LogStanding> standing(long appliedMax, FollowerProgress followers) {
    try {
      var division = server.getDivision(group);
      var info = division.getInfo();
      var log = division.getRaftLog();
      long term = info.getCurrentTerm();
      boolean led = info.isLeaderReady();
      var last = log.getLastEntryTermIndex();
      long applied = Math.max(0, Math.min(appliedMax, info.getLastAppliedIndex()));
      var entry = log.getTermIndex(applied);
      var held = new HashMap<String, Long>();
      var matched = new HashMap<String, Long>();
      for (var commit : division.getCommitInfos()) {
        var peer = RaftPeerId.valueOf(commit.getServer().getId());
        held.put(peer.toString(), commit.getCommitIndex());
        matched.put(
            peer.toString(),
            Math.min(followers.matchIndex(group, peer), log.getLastCommittedIndex()));
      }
      var voters =
          division.getRaftConf().getAllPeers(RaftPeerRole.FOLLOWER).stream()
              .map(peer -> peer.getId().toString())
              .collect(Collectors.toSet());
      boolean leads = led && info.isLeaderReady() && info.getCurrentTerm() == term;
      if (leads) {
        matched.forEach((peer, index) -> held.merge(peer, index, Math::max));
      }
      return Optional.of(
          new LogStanding(
              term,
              leads,
              last == null ? LogPosition.NONE : new LogPosition(last.getTerm(), last.getIndex()),
              new LogPosition(entry == null ? 0 : entry.getTerm(), applied),
              voters,
              held));
    } catch (IOException | IllegalStateException | IllegalArgumentException closed) {
      return Optional.empty();
    }
  }

  Map<String, Duration> silences() {
    try {
      var role = server.getDivision(group).getInfo().getRoleInfoProto();
      var silences = new HashMap<String, Duration>();
      for (var follower : role.getLeaderInfo().getFollowerInfoList()) {
        silences.put(
            RaftPeerId.valueOf(follower.getId().getId()).toString(),
            Duration.ofMillis(follower.getLastRpcElapsedTimeMs()));
      }
      return Map.copyOf(silences);
    } catch (IOException e) {
      return Map.of();
    }
  }
}
