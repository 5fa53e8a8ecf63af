package coffer.node.index.log.raft;

import coffer.node.index.log.DamagedLogException;
import coffer.node.index.log.LogGroup;
import coffer.node.index.log.LogPeer;
import coffer.node.index.log.RaftTransport;
import coffer.node.index.log.ReplicatedLog;
import coffer.node.index.log.ReplicatedLogs;
import coffer.node.index.log.file.LogFiles;
import coffer.node.index.log.file.LogWatermark;
import coffer.node.runtime.DiskAccess;
import coffer.stage.Reason;
import coffer.worker.Workers;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.GroupManagementRequest;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.storage.RaftStorage;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The Ratis server of a node in a cluster, with one log and one state machine per Raft group. For
 * its files see {@link RaftFolder}.
 */
public final class RatisServer implements ReplicatedLogs {
  private static final Logger LOG = LoggerFactory.getLogger(RatisServer.class);
  private static final long LEADER_WAIT_MS = 20_000;

  private final RaftServer server;
  private final List<Replica> replicas;
  private final RaftRoleMonitor keeper;

  /** The local replica of a group. */
  private record Replica(
      String name,
      RaftGroupId id,
      LogGroup group,
      RatisLog log,
      LogWatermark mark,
      SnapshotInstall snapshots,
      DiskAccess disks) {

    RatisStateMachine machine() {
      return new RatisStateMachine(group, mark, log, snapshots, disks);
    }

    void attach(RaftServer server, RaftFolder folder, GatedServer inbound) {
      replayAcknowledged(folder);
      log.attach(server, group.gate(), group.catchUp(), inbound);
    }

    /** Ratis would wait for a leader's word, and let one with another history replace them. */
    private void replayAcknowledged(RaftFolder folder) {
      var applier = group.applier();
      try {
        new KeptLog(folder.directory(), name, 0)
            .read(applier.applied().index(), mark.position(), applier::apply);
      } catch (IOException | RuntimeException failed) {
        LOG.warn("cannot replay the log of {} yet: {}", name, Reason.of(failed));
      }
    }
  }

  private RatisServer(RaftServer server, List<Replica> replicas, RaftRoleMonitor keeper) {
    this.server = server;
    this.replicas = replicas;
    this.keeper = keeper;
  }

  /**
   * Starts the groups and replays the entries that their state machines lack; waits until groups
   * whose only voter is here have a leader. Other groups find a leader later.
   *
   * @param directory on the data disk; created if missing
   * @param groups by the name of the group, which never changes
   * @throws UncheckedIOException when the logs cannot be opened
   * @throws DamagedLogException when one has lost acknowledged entries
   */
  public static RatisServer start(
      Path directory,
      Map<String, LogGroup> groups,
      RaftTransport transport,
      DiskAccess disks,
      Workers workers) {
    return start(directory, groups, transport, disks, workers, properties -> {});
  }

  /** Allows tests to change the settings, for smaller logs. */
  public static RatisServer start(
      Path directory,
      Map<String, LogGroup> groups,
      RaftTransport transport,
      DiskAccess disks,
      Workers workers,
      Consumer<RaftProperties> settings) {
    try {
      return open(RaftFolder.made(directory), groups, transport, disks, workers, settings);
    } catch (IOException e) {
      throw new UncheckedIOException("cannot start the replicated log in " + directory, e);
    } catch (CompletionException e) {
      // Ratis does not say which file is wrong.
      throw new DamagedLogException("the log in " + directory + " cannot be read: " + Reason.of(e));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("interrupted while the replicated log started", e);
    }
  }

  private static RatisServer open(
      RaftFolder folder,
      Map<String, LogGroup> groups,
      RaftTransport transport,
      DiskAccess disks,
      Workers workers,
      Consumer<RaftProperties> settings)
      throws IOException, InterruptedException {
    var followers = new FollowerProgress();
    var addresses = new PeerAddresses(transport);
    var replicas = new LinkedHashMap<RaftGroupId, Replica>();
    try {
      for (var entry : groups.entrySet()) {
        var id = RaftFolder.groupId(entry.getKey());
        FailedWrites.repair(
            folder.group(id), folder.peer().toString(), entry.getValue().applier().durable());
        var mark = folder.checkedMark(id, entry.getValue().applier());
        replicas.put(
            id,
            new Replica(
                entry.getKey(),
                id,
                entry.getValue(),
                new RatisLog(
                    id, followers, voter -> entry.getValue().terms().ask(entry.getKey(), voter)),
                mark,
                new SnapshotInstall(entry.getKey(), entry.getValue()),
                disks));
        new VotedTerm(folder.group(id)).restore(folder.peer().toString());
        ForcedQuorum.applyIfRequested(folder, entry.getKey(), entry.getValue().applier().durable());
        LogFiles.requireVoters(folder.log(id));
      }
      var properties = RatisSettings.properties(folder.directory(), transport);
      settings.accept(properties);
      var parameters = RatisSettings.parameters(transport, followers, addresses);
      var inbound = new GatedServer(groups, addresses);
      parameters.put(GatedServer.KEY, inbound, GatedServer.class);
      var server =
          RaftServer.newBuilder()
              .setServerId(folder.peer())
              .setProperties(properties)
              .setParameters(parameters)
              .setOption(RaftStorage.StartupOption.RECOVER)
              .setStateMachineRegistry(
                  id -> {
                    var replica = replicas.get(id);
                    if (replica == null) {
                      throw new IllegalStateException("a group that does not belong here: " + id);
                    }
                    return replica.machine();
                  })
              .build();
      var logs = replicas.values().stream().map(Replica::log).toList();
      replicas.values().forEach(replica -> replica.attach(server, folder, inbound));
      var opened =
          new RatisServer(
              server,
              List.copyOf(replicas.values()),
              new RaftRoleMonitor(server, logs, addresses, followers, workers));
      try {
        server.start();
        opened.form(folder, peer(folder.peer(), transport));
        opened.keeper.start();
        return opened;
      } catch (IOException | InterruptedException | RuntimeException e) {
        opened.close();
        throw e;
      }
    } catch (IOException | InterruptedException | RuntimeException e) {
      for (var replica : replicas.values()) {
        replica.mark.close();
      }
      throw e;
    }
  }

  private void form(RaftFolder folder, RaftPeer peer) throws IOException, InterruptedException {
    var present = new HashSet<RaftGroupId>();
    server.getGroupIds().forEach(present::add);
    for (var replica : replicas) {
      if (!present.contains(replica.id)) {
        if (folder.formed(replica.id)) {
          // Adding the group would recreate it, empty.
          throw new DamagedLogException(
              "the log in " + folder.group(replica.id) + " cannot be read");
        }
        if (!replica.group.founder()) {
          // From now on the leader may add this replica, which then acknowledges entries.
          folder.setFormed(replica.id);
        }
        add(replica, peer);
        folder.force(replica.id);
      }
    }
    for (var replica : replicas) {
      if (!replica.log.loneVoter()) {
        continue;
      }
      if (!replica.log.awaitLeadOrOtherVoters(LEADER_WAIT_MS)) {
        throw new IOException(
            "no leader of the group "
                + replica.name
                + " in time: the disk is too slow, or peer or raft-meta.conf is damaged");
      }
      folder.setFormed(replica.id);
    }
  }

  private void add(Replica replica, RaftPeer peer) throws IOException {
    var group =
        replica.group.founder()
            ? RaftGroup.valueOf(replica.id, peer)
            : RaftGroup.valueOf(replica.id);
    server.groupManagement(
        GroupManagementRequest.newAdd(ClientId.randomId(), peer.getId(), 0, group, true));
  }

  @Override
  public ReplicatedLog replicatedLog(String group) {
    return replicas.stream()
        .filter(replica -> replica.name.equals(group))
        .findFirst()
        .orElseThrow(() -> new IllegalArgumentException("no group " + group))
        .log;
  }

  @Override
  public void close() {
    try {
      keeper.close();
      for (var replica : replicas) {
        replica.snapshots.close();
      }
      server.close();
      for (var replica : replicas) {
        replica.log.stopped();
        replica.mark.close();
      }
    } catch (IOException e) {
      throw new UncheckedIOException("the replicated log did not close cleanly", e);
    }
  }

  /**
   * The Raft peer id of this folder's replicas, created at the first call.
   *
   * @param directory created if missing
   */
  public static String peerId(Path directory) throws IOException {
    return RaftFolder.made(directory).peer().toString();
  }

  /**
   * Deletes all logs and votes, so that the next start uses a new peer id and waits to be added by
   * the leaders; for a replica with a damaged log, whose groups have other replicas. The caller
   * must delete the state machines. Must not be called while a server is open.
   */
  public static void forget(Path directory) throws IOException {
    new RaftFolder(directory).forget();
  }

  private static RaftPeer peer(RaftPeerId id, RaftTransport transport) {
    var listening = transport.address();
    var self = new LogPeer(id.toString(), listening.getHostString(), listening.getPort());
    return RaftPeer.newBuilder().setId(id).setAddress(RatisPeers.address(self)).build();
  }
}
