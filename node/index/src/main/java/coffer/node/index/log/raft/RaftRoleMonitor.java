package coffer.node.index.log.raft;

import coffer.stage.Backoff;
import coffer.worker.Worker;
import coffer.worker.Workers;
import java.io.IOException;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.GroupManagementRequest;
import org.apache.ratis.protocol.LeaderElectionManagementRequest;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.server.RaftConfiguration;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.util.LifeCycle;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The monitor that keeps replicas in the roles of their Raft configurations, which Ratis 3.3
 * applies only at start:
 *
 * <ul>
 *   <li>a listener that joined while running, or a voter that became a listener, would stand for
 *       election like a voter, notice that it is none, and close: so its elections are paused;
 *   <li>a replica that closed because it is no longer a member is reopened, and waits to be added;
 *   <li>a replica whose log has failed is closed, since it would otherwise continue to lead or to
 *       receive entries;
 *   <li>a leader whose disk has stalled resigns ({@link StalledLeader});
 *   <li>a voter stands again after a {@link FailedElection};
 *   <li>a leader connects anew to {@link SilentFollowers};
 *   <li>for a member that moved, connections use its new address ({@link PeerAddresses}).
 * </ul>
 */
final class RaftRoleMonitor implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(RaftRoleMonitor.class);

  /** Shorter than the shortest election timeout, after which a replica stands for election. */
  private static final Duration PAUSE = Duration.ofMillis(200);

  /** Connections are reviewed in one of so many runs, and at once in a new configuration. */
  private static final int CONNECTION_RUNS = 5;

  /** A replica that closes repeatedly is reopened at growing intervals. */
  private static final Backoff REOPEN = new Backoff(Duration.ofMillis(500), Duration.ofSeconds(10));

  private final RaftServer server;
  private final Collection<RatisLog> logs;
  private final PeerAddresses addresses;
  private final ClientId client = ClientId.randomId();
  private final Map<RaftGroupId, Reopening> reopenings = new HashMap<>();

  /** The divisions whose elections are paused; a reopened replica is a new division. */
  private final Map<RaftGroupId, RaftServer.Division> paused = new HashMap<>();

  private final Map<RaftGroupId, StalledLeader> stalls = new HashMap<>();
  private final Map<RaftGroupId, FailedElection> elections = new HashMap<>();
  private final SilentFollowers silentFollowers;
  private final Worker worker;
  private final Map<RaftGroupId, Role> roles = new HashMap<>();
  private long runs;

  /** Whether this node is a voter in a configuration, or in the new half of a joint one. */
  private record Role(RaftConfiguration configuration, boolean votes) {}

  private record Reopening(Duration pause, long notBefore) {}

  RaftRoleMonitor(
      RaftServer server,
      Collection<RatisLog> logs,
      PeerAddresses addresses,
      FollowerProgress followers,
      Workers workers) {
    this.server = server;
    this.logs = logs;
    this.addresses = addresses;
    logs.forEach(log -> stalls.put(log.group(), new StalledLeader(server, followers, PAUSE)));
    silentFollowers = new SilentFollowers(addresses, PAUSE.multipliedBy(CONNECTION_RUNS));
    worker = workers.add("keeping the roles of replicas", this::keepAll);
  }

  void start() {
    worker.wake();
  }

  private Duration keepAll() {
    if (runs++ % CONNECTION_RUNS == 0) {
      roles.clear();
      Worker.survive(() -> silentFollowers.check(logs));
    }
    logs.forEach(log -> Worker.survive(() -> keep(log)));
    return PAUSE;
  }

  private void keep(RatisLog log) throws IOException {
    if (!log.writable()) {
      // The rows of a single voter can still be read.
      if (isPresent(log.group()) && !log.loneVoter()) {
        LOG.warn("closing the replica of {}: its log has failed", log.group());
        CacheEviction.stop(server, log.group());
        remove(log);
      }
      return;
    }
    RaftServer.Division division;
    try {
      division = server.getDivision(log.group());
    } catch (IOException missing) {
      // Its last reopening failed.
      reopen(log);
      return;
    }
    LeaderTimeouts.update(division);
    var role = review(log.group(), division.getRaftConf());
    log.check(division.getInfo());
    var state = division.getInfo().getLifeCycleState();
    if (state == LifeCycle.State.RUNNING) {
      Objects.requireNonNull(stalls.get(log.group())).check(division);
      pauseElections(log, division, !role.votes());
      if (role.votes()) {
        elections.computeIfAbsent(log.group(), _ -> new FailedElection()).check(division);
      }
    } else if (state == LifeCycle.State.CLOSED) {
      reopen(log);
    }
  }

  @SuppressWarnings("ReferenceEquality") // Ratis replaces the object with each change.
  private Role review(RaftGroupId group, RaftConfiguration configuration) {
    var role = roles.get(group);
    if (role == null || role.configuration() != configuration) {
      var voters = configuration.getCurrentPeers(RaftPeerRole.FOLLOWER);
      addresses.update(configuration.getAllPeers(RaftPeerRole.FOLLOWER));
      addresses.update(configuration.getAllPeers(RaftPeerRole.LISTENER));
      role =
          new Role(
              configuration, voters.stream().map(RaftPeer::getId).anyMatch(server.getId()::equals));
      roles.put(group, role);
    }
    return role;
  }

  private void pauseElections(RatisLog log, RaftServer.Division division, boolean pause)
      throws IOException {
    if (pause == (paused.get(log.group()) == division)) {
      return;
    }
    var request =
        pause
            ? LeaderElectionManagementRequest.newPause(client, server.getId(), log.group(), 0)
            : LeaderElectionManagementRequest.newResume(client, server.getId(), log.group(), 0);
    server.leaderElectionManagement(request);
    if (pause) {
      paused.put(log.group(), division);
    } else {
      paused.remove(log.group());
    }
  }

  private void reopen(RatisLog log) throws IOException {
    var now = System.nanoTime();
    var last = reopenings.get(log.group());
    if (last != null && now - last.notBefore < 0) {
      return;
    }
    var pause = last == null ? REOPEN.first() : REOPEN.after(last.pause);
    reopenings.put(log.group(), new Reopening(pause, now + pause.toNanos()));
    LOG.info("the replica of {} closed itself; reopening it", log.group());
    if (isPresent(log.group())) {
      remove(log);
    }
    server.groupManagement(
        GroupManagementRequest.newAdd(
            client, server.getId(), 0, RaftGroup.valueOf(log.group()), false));
  }

  private void remove(RatisLog log) throws IOException {
    server.groupManagement(
        GroupManagementRequest.newRemove(client, server.getId(), 0, log.group(), false, false));
  }

  private boolean isPresent(RaftGroupId id) {
    for (var group : server.getGroupIds()) {
      if (group.equals(id)) {
        return true;
      }
    }
    return false;
  }

  @Override
  public void close() {
    worker.close();
    worker.awaitEnd(Worker.IDLE);
  }
}
