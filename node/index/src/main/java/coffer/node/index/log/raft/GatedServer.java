package coffer.node.index.log.raft;

import coffer.node.index.log.LogGate;
import coffer.node.index.log.LogGroup;
import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcReplyProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.server.RaftServer;

/**
 * A Ratis server as its transport sees it: messages pass their group's {@link LogGate} first, and
 * pre-votes its {@link PausedLeader}. Replies to entries pass {@link FlushedAppends}.
 */
final class GatedServer {
  static final String KEY = "coffer.gates";

  private final Map<RaftGroupId, LogGroup> groups = new HashMap<>();
  private final Map<RaftGroupId, PausedLeader> leaders = new HashMap<>();
  private final Map<RaftGroupId, FlushedAppends> appends = new ConcurrentHashMap<>();
  private final Map<RaftGroupId, LateNotification> notifications = new ConcurrentHashMap<>();
  private final Map<Path, VotedTerm> votedTerms = new ConcurrentHashMap<>();
  private final PeerAddresses addresses;

  GatedServer(Map<String, LogGroup> byName, PeerAddresses addresses) {
    this.addresses = addresses;
    byName.forEach((name, group) -> groups.put(RaftFolder.groupId(name), group));
    groups.keySet().forEach(id -> leaders.put(id, new PausedLeader(System::nanoTime)));
  }

  /** As {@link RatisLog#leaderSilence}, for a follower. */
  Optional<Duration> leaderSilence(RaftGroupId group) {
    return Objects.requireNonNull(leaders.get(group)).silence();
  }

  /** As {@link FlushedAppends#awaitsTruncation}. */
  boolean awaitsTruncation(RaftServer.Division division) {
    var asFollower = appends.get(division.getMemberId().getGroupId());
    return asFollower != null && asFollower.awaitsTruncation(division.getRaftLog());
  }

  /** A proxy, since only three of the server's dozens of methods matter here. */
  RaftServer around(RaftServer server) {
    InvocationHandler handler =
        (_, method, arguments) -> {
          var message = arguments == null ? null : arguments[0];
          if (message instanceof RequestVoteRequestProto vote) {
            return !admits(vote) || waitsForLeader(vote)
                ? denial(vote.getServerRequest())
                : vote(server, vote);
          }
          if ((message instanceof AppendEntriesRequestProto entries && !admits(entries))
              || (message instanceof InstallSnapshotRequestProto snapshot && !admits(snapshot))) {
            throw new IOException("the leader may have another history than this replica");
          }
          if (message instanceof InstallSnapshotRequestProto snapshot) {
            var id = RaftGroupId.valueOf(snapshot.getServerRequest().getRaftGroupId().getId());
            var division = server.getDivision(id);
            return appends(division)
                .exclusively(
                    () ->
                        server.installSnapshot(
                            notifications(id).withoutOldMembers(snapshot, division)));
          }
          try {
            return message instanceof AppendEntriesRequestProto entries
                ? append(server, entries)
                : method.invoke(server, arguments);
          } catch (InvocationTargetException failed) {
            throw failed.getTargetException();
          }
        };
    return (RaftServer)
        Proxy.newProxyInstance(
            RaftServer.class.getClassLoader(), new Class<?>[] {RaftServer.class}, handler);
  }

  private RequestVoteReplyProto vote(RaftServer server, RequestVoteRequestProto request)
      throws IOException {
    var id = RaftGroupId.valueOf(request.getServerRequest().getRaftGroupId().getId());
    var division = server.getDivision(id);
    var reply = ListenerVotes.vote(server, division, request);
    if (!request.getPreVote() && reply.getServerReply().getSuccess()) {
      recordVote(division);
    }
    return reply;
  }

  /** Raises the {@link VotedTerm} of a replica that has granted a vote or won an election. */
  void recordVote(RaftServer.Division division) {
    votedTerms
        .computeIfAbsent(
            division.getRaftStorage().getStorageDir().getRoot().toPath(), VotedTerm::new)
        .raise(division.getInfo().getCurrentTerm());
  }

  /** The transport calls only the asynchronous form. */
  private CompletableFuture<AppendEntriesReplyProto> append(
      RaftServer server, AppendEntriesRequestProto entries) throws IOException {
    var request = entries.getServerRequest();
    var id = RaftGroupId.valueOf(request.getRaftGroupId().getId());
    var division = server.getDivision(id);
    notifications(id).noteChanges(entries);
    var appended = appends(division).append(server, division.getRaftLog(), entries);
    leader(request).heard(sender(request));
    return appended;
  }

  private FlushedAppends appends(RaftServer.Division division) {
    var log = ((RatisStateMachine) division.getStateMachine()).log();
    return appends.computeIfAbsent(
        division.getMemberId().getGroupId(), _ -> new FlushedAppends(log::writable));
  }

  private LateNotification notifications(RaftGroupId group) {
    return notifications.computeIfAbsent(group, _ -> new LateNotification());
  }

  private boolean admits(RequestVoteRequestProto vote) throws IOException {
    var request = vote.getServerRequest();
    return group(request).gate().admitsCandidate(sender(request));
  }

  /** A real vote follows a successful pre-vote, or a transfer that the leader has asked for. */
  private boolean waitsForLeader(RequestVoteRequestProto vote) {
    var request = vote.getServerRequest();
    return vote.getPreVote() && leader(request).denies(sender(request), addresses::listens);
  }

  /** Of a group that exists. */
  private PausedLeader leader(RaftRpcRequestProto request) {
    return Objects.requireNonNull(
        leaders.get(RaftGroupId.valueOf(request.getRaftGroupId().getId())));
  }

  private boolean admits(InstallSnapshotRequestProto snapshot) throws IOException {
    var request = snapshot.getServerRequest();
    return group(request).gate().admitsLeader(sender(request), snapshot.getLeaderTerm(), -1);
  }

  private boolean admits(AppendEntriesRequestProto entries) throws IOException {
    var request = entries.getServerRequest();
    var group = group(request);
    var applied = group.applier().applied();
    for (var entry : entries.getEntriesList()) {
      // It would replace an applied entry. No comparison shows that before the leader commits it.
      if (entry.getIndex() <= applied.index()
          && entry.getTerm() > applied.term()
          && applied.index() > 0) {
        return false;
      }
    }
    return group
        .gate()
        .admitsLeader(sender(request), entries.getLeaderTerm(), entries.getLeaderCommit());
  }

  private LogGroup group(RaftRpcRequestProto request) throws IOException {
    var id = RaftGroupId.valueOf(request.getRaftGroupId().getId());
    var group = groups.get(id);
    if (group == null) {
      throw new IOException("this node has no replica of " + id);
    }
    return group;
  }

  private static String sender(RaftRpcRequestProto request) {
    return request.getRequestorId().toStringUtf8();
  }

  private static RequestVoteReplyProto denial(RaftRpcRequestProto request) {
    var reply =
        RaftRpcReplyProto.newBuilder()
            .setRequestorId(request.getRequestorId())
            .setReplyId(request.getReplyId())
            .setRaftGroupId(request.getRaftGroupId())
            .setSuccess(false);
    return RequestVoteReplyProto.newBuilder().setServerReply(reply).build();
  }
}
