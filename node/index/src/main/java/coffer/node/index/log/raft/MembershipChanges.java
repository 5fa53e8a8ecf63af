package coffer.node.index.log.raft;

import coffer.node.index.log.LogMembers;
import coffer.node.index.log.LogPeer;
import coffer.node.index.log.ProposalException;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongSupplier;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.protocol.SetConfigurationRequest;
import org.apache.ratis.protocol.TransferLeadershipRequest;
import org.apache.ratis.protocol.exceptions.ReconfigurationInProgressException;
import org.apache.ratis.protocol.exceptions.ReconfigurationTimeoutException;
import org.apache.ratis.protocol.exceptions.SetConfigurationException;
import org.apache.ratis.server.RaftServer;
import org.jspecify.annotations.Nullable;

/**
 * The membership changes and leadership transfers of a group, run by its leader.
 *
 * <p>Voters are added and removed one at a time. A leader that is elected during a change goes
 * straight to the new configuration, which is safe only if each of its majorities shares a voter
 * with each majority of the old one.
 */
final class MembershipChanges {
  private static final long CHANGE_MS = 60_000;

  /** Limit of a transfer, during which the log accepts no entries. */
  private static final long TRANSFER_MS = 1_400;

  private static final long RETRY_MS = 50;

  /** Largest lag, in entries, of a listener that may become a voter. */
  private static final long BEHIND_MAX = 1_000;

  /** Fewer newcomers are added sooner without a step of their own. */
  private static final int TOGETHER_FROM = 3;

  private final RatisMembers members;
  private final RaftServer server;
  private final RaftGroupId group;
  private final FollowerProgress followers;
  private final ClientId client;
  private final LongSupplier calls;
  private final AtomicBoolean changing = new AtomicBoolean();

  /**
   * @param calls generates the client's call ids
   */
  MembershipChanges(
      RatisMembers members,
      RaftServer server,
      RaftGroupId group,
      FollowerProgress followers,
      ClientId client,
      LongSupplier calls) {
    this.members = members;
    this.server = server;
    this.group = group;
    this.followers = followers;
    this.client = client;
    this.calls = calls;
  }

  CompletableFuture<Void> transfer(String peer) {
    var request =
        new TransferLeadershipRequest(
            client,
            server.getId(),
            group,
            calls.getAsLong(),
            RaftPeerId.valueOf(peer),
            TRANSFER_MS);
    try {
      return server
          .transferLeadershipAsync(request)
          .orTimeout(2 * TRANSFER_MS, TimeUnit.MILLISECONDS)
          .handle((reply, failure) -> done("cannot transfer leadership", reply, failure));
    } catch (IOException e) {
      return failed("cannot transfer leadership", false, e);
    }
  }

  private static @Nullable Void done(
      String what, @Nullable RaftClientReply reply, @Nullable Throwable failure) {
    if (reply == null) {
      throw new ProposalException(what, true, failure);
    }
    if (!reply.isSuccess()) {
      throw new ProposalException(what, true, reply.getException());
    }
    return null;
  }

  CompletableFuture<Void> change(LogMembers target) {
    if (target.voters().isEmpty()) {
      throw new IllegalArgumentException("a log needs a voter");
    }
    if (!changing.compareAndSet(false, true)) {
      return failed("another membership change is in progress", false, null);
    }
    var done = new CompletableFuture<Void>();
    Thread.ofVirtual()
        .name("members-" + group)
        .start(
            () -> {
              var failure = changed(target);
              // Reset first, since the caller may request another change at once.
              changing.set(false);
              if (failure.isEmpty()) {
                done.complete(null);
              } else {
                done.completeExceptionally(failure.get());
              }
            });
    return done;
  }

  private Optional<Throwable> changed(LogMembers target) {
    try {
      change(target, System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(CHANGE_MS));
      return Optional.empty();
    } catch (IOException e) {
      return Optional.of(new ProposalException("cannot change the members", true, e));
    } catch (CompletionException e) {
      return Optional.of(Objects.requireNonNullElse(e.getCause(), e));
    } catch (InterruptedException | RuntimeException e) {
      return Optional.of(e);
    }
  }

  private void change(LogMembers target, long deadline) throws IOException, InterruptedException {
    var self = server.getId().toString();
    var voters = byId(members.members().voters());
    // The first step also updates the addresses of known voters.
    target.voters().forEach(voter -> voters.computeIfPresent(voter.id(), (id, old) -> voter));
    admitNewcomers(target, voters, deadline);
    var before = members.members();
    for (var voter : target.voters()) {
      if (!voters.containsKey(voter.id())) {
        voters.put(voter.id(), voter);
        var listeners = byId(before.listeners());
        listeners.keySet().removeAll(voters.keySet());
        if (before.listeners().stream().anyMatch(one -> one.id().equals(voter.id()))) {
          awaitCaughtUp(voter.id(), deadline);
        }
        set(voters.values(), listeners.values(), deadline);
      }
    }
    if (target.voters().stream().noneMatch(voter -> voter.id().equals(self))) {
      var silences = members.silences();
      var heir =
          Collections.min(
              byId(target.voters()).keySet(),
              Comparator.comparing(id -> silences.getOrDefault(id, Duration.ofMillis(CHANGE_MS))));
      try {
        transfer(heir).join();
      } catch (CompletionException slow) {
        // The transfer may still succeed later; the members are unchanged.
        throw new ProposalException("leadership is being transferred to " + heir, false, slow);
      }
      throw new ProposalException(
          "leadership was transferred to " + heir + ", retry there", false, null);
    }
    removeAllButOne(target, voters, deadline);
    set(target.voters(), target.listeners(), deadline);
  }

  /** Begins with the voter that has been silent longest, so that the others keep a quorum. */
  private void removeAllButOne(LogMembers target, Map<String, LogPeer> voters, long deadline)
      throws IOException, InterruptedException {
    var silences = members.silences();
    var leaving = new ArrayList<>(voters.keySet());
    leaving.removeAll(byId(target.voters()).keySet());
    leaving.sort(Comparator.comparing(id -> silences.getOrDefault(id, Duration.ZERO)));
    while (leaving.size() > 1) {
      var id = leaving.removeLast();
      voters.remove(id);
      var listeners = new ArrayList<>(members.members().listeners());
      target.listeners().stream().filter(peer -> peer.id().equals(id)).forEach(listeners::add);
      set(voters.values(), listeners, deadline);
    }
  }

  /**
   * Adds all new listeners in one step, so that they serve while the voters are added one by one.
   */
  private void admitNewcomers(LogMembers target, Map<String, LogPeer> voters, long deadline)
      throws IOException, InterruptedException {
    var listeners = byId(members.members().listeners());
    int known = listeners.size();
    target.listeners().stream()
        .filter(peer -> !voters.containsKey(peer.id()))
        .forEach(peer -> listeners.put(peer.id(), peer));
    if (listeners.size() - known < TOGETHER_FROM) {
      return;
    }
    try {
      set(voters.values(), listeners.values(), deadline);
    } catch (ProposalException failed) {
      // One silent newcomer must not keep the group from getting its other voters.
      if (failed.maybeApplied()) {
        throw failed;
      }
    }
  }

  private void awaitCaughtUp(String id, long deadline) throws IOException, InterruptedException {
    var peer = RaftPeerId.valueOf(id);
    var log = server.getDivision(group).getRaftLog();
    while (followers.matchIndex(group, peer) + BEHIND_MAX < log.getLastCommittedIndex()) {
      if (System.nanoTime() - deadline > 0) {
        throw new ProposalException(id + " has not caught up", false, null);
      }
      Thread.sleep(RETRY_MS);
    }
  }

  /** Sets one configuration; waits while a change by an earlier leader is still in progress. */
  private void set(Collection<LogPeer> voters, Collection<LogPeer> listeners, long deadline)
      throws IOException, InterruptedException {
    while (true) {
      var priority = priority(voters, listeners);
      var request =
          new SetConfigurationRequest(
              client,
              server.getId(),
              group,
              calls.getAsLong(),
              voters.stream()
                  .map(peer -> RatisPeers.of(peer, RaftPeerRole.FOLLOWER, priority))
                  .toList(),
              listeners.stream()
                  .map(peer -> RatisPeers.of(peer, RaftPeerRole.LISTENER, priority))
                  .toList());
      try {
        var reply =
            server
                .setConfigurationAsync(request)
                .get(Math.max(1, deadline - System.nanoTime()), TimeUnit.NANOSECONDS);
        if (reply.isSuccess()) {
          return;
        }
        refuse(reply.getException(), deadline);
      } catch (ExecutionException e) {
        refuse(e.getCause(), deadline);
      } catch (TimeoutException e) {
        throw new ProposalException("timed out while changing the members", true, e);
      }
      Thread.sleep(RETRY_MS);
    }
  }

  private static void refuse(@Nullable Throwable cause, long deadline) {
    for (var each = cause; each != null; each = each.getCause()) {
      if (each instanceof ReconfigurationInProgressException && System.nanoTime() - deadline < 0) {
        return;
      }
      if (each instanceof ReconfigurationTimeoutException
          || each instanceof SetConfigurationException) {
        throw new ProposalException("a new member is unreachable or lags", false, cause);
      }
    }
    throw new ProposalException("cannot change the members", true, cause);
  }

  /**
   * The priority of all members. Ratis ignores a configuration in which only addresses differ, but
   * not one with other priorities, so the priority changes with an address.
   */
  private int priority(Collection<LogPeer> voters, Collection<LogPeer> listeners)
      throws IOException {
    var configuration = server.getDivision(group).getRaftConf();
    var present =
        configuration.getCurrentPeers(RaftPeerRole.FOLLOWER).stream()
            .mapToInt(RaftPeer::getPriority)
            .max()
            .orElse(0);
    var wanted = new ArrayList<>(voters);
    wanted.addAll(listeners);
    var moved =
        wanted.stream()
            .anyMatch(
                peer -> {
                  var known =
                      configuration.getPeer(
                          RaftPeerId.valueOf(peer.id()),
                          RaftPeerRole.FOLLOWER,
                          RaftPeerRole.LISTENER);
                  return known != null && !RatisPeers.address(peer).equals(known.getAddress());
                });
    return moved ? 1 - Math.min(present, 1) : present;
  }

  private static Map<String, LogPeer> byId(List<LogPeer> peers) {
    var map = new LinkedHashMap<String, LogPeer>();
    peers.forEach(peer -> map.put(peer.id(), peer));
    return map;
  }

  private static <T> CompletableFuture<T> failed(
      String message, boolean maybeApplied, @Nullable Throwable cause) {
    return CompletableFuture.failedFuture(new ProposalException(message, maybeApplied, cause));
  }
}
