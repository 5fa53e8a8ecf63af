package coffer.node.index;

import coffer.node.index.call.IndexCall;
import coffer.node.index.call.IndexCalls;
import coffer.node.index.call.IndexClient;
import coffer.node.index.call.IndexHandler;
import coffer.node.index.call.SpreadReadHandler;
import coffer.node.index.call.SpreadReads;
import coffer.node.index.call.UncommittedBlobs;
import coffer.node.index.checkpoint.Installation;
import coffer.node.index.checkpoint.RowTransfers;
import coffer.node.index.database.IndexRows;
import coffer.node.index.database.RowScrubber;
import coffer.node.index.group.IndexGroup;
import coffer.node.index.history.GroupHistories;
import coffer.node.index.layout.ReplicatedView;
import coffer.node.index.log.LogGroup;
import coffer.node.index.log.ReplicatedLog;
import coffer.node.index.log.ReplicatedLogs;
import coffer.node.index.log.raft.RatisServer;
import coffer.node.peer.DispatchedPeerCalls;
import coffer.node.peer.Member;
import coffer.node.peer.PeerCalls;
import coffer.node.peer.Responder;
import coffer.node.peer.level.LevelCalls;
import coffer.node.peer.level.LevelKeeper;
import coffer.node.peer.level.Sighting;
import coffer.node.peer.placement.ChosenGroup.Phase;
import coffer.node.peer.placement.GroupDirectory;
import coffer.node.peer.placement.PlacedBlob;
import coffer.node.runtime.DiskAccess;
import coffer.worker.Workers;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * The parts of the index that exist only in a cluster: the calls to other replicas, the transfers
 * and scrubs of rows, and the keeper of the feature level.
 */
final class ClusterCalls {
  private static final Duration SCRUB_PAUSE =
      Duration.ofMillis(Long.getLong("coffer.index.scrub.ms", 600_000));

  private final IndexNode.Cluster settings;
  private final ReplicatedMembers members;
  private final ReplicatedView view;
  private final PeerCalls calls;
  private final UncommittedBlobs uncommitted = new UncommittedBlobs();
  private final RowTransfers transfers;
  private final GroupHistories histories;
  private final List<RowScrubber> scrubbers = new CopyOnWriteArrayList<>();
  private volatile @Nullable IndexClient client;
  private final Workers workers;

  /**
   * @param rows by group
   * @param raft the folder of the logs
   * @param answers runs the continuations of answered calls
   */
  ClusterCalls(
      IndexNode.Cluster settings,
      Map<String, IndexRows> rows,
      BoundRows bound,
      Path raft,
      Executor answers,
      Workers workers) {
    this.workers = workers.group();
    this.settings = settings;
    calls = new DispatchedPeerCalls(settings.calls(), answers);
    var region = Objects.requireNonNull(rows.get(BucketGroups.REGION));
    members =
        new ReplicatedMembers(settings.self(), region, settings.addresses(), settings.level());
    bound.encryptEntries(rows, members.level());
    view = new ReplicatedView(members, members::chosen, region);
    members.onChange(_ -> view.refresh());
    transfers =
        new RowTransfers(
            rows, bound::keyring, raft, settings.keptLogBytes(), calls, this::snapshotSources);
    histories =
        new GroupHistories(
            replica(),
            rows,
            raft,
            settings.calls(),
            this::byRaftPeer,
            this::isClosing,
            workers.group());
  }

  /** Opens the logs of the groups, by Raft. */
  ReplicatedLogs openLogs(Path folder, Set<String> names, ChosenReplica objects, DiskAccess disks) {
    var groups = new LinkedHashMap<String, LogGroup>();
    for (var group : names) {
      boolean founder =
          switch (group) {
            case BucketGroups.REGION -> settings.foundsRegion();
            case GroupDirectory.OBJECTS -> objects.isToBeFounded();
            default -> settings.foundsZone();
          };
      groups.put(
          group, transfers.logGroup(group, founder, this::termOf).behind(histories.gate(group)));
    }
    var logs = RatisServer.start(folder, groups, settings.transport(), disks, workers.group());
    try {
      objects.opened();
    } catch (IOException failed) {
      logs.close();
      throw new UncheckedIOException("cannot note the founding of a group in " + folder, failed);
    }
    transfers.start(logs, workers.group());
    return logs;
  }

  /** The Raft peer id of this node's replicas. */
  String replica() {
    return settings.self().raftPeer();
  }

  PeerCalls peers() {
    return settings.calls();
  }

  GroupHistories histories() {
    return histories;
  }

  ReplicatedView view() {
    return view;
  }

  ReplicatedMembers members() {
    return members;
  }

  /**
   * Creates the client for calls to all groups; those that this node leads are carried out in
   * process.
   */
  IndexCalls client(Map<String, IndexGroup> own) {
    var made =
        new IndexClient(
            new IndexClient.Parts(
                own,
                calls,
                this::byRaftPeer,
                this::candidates,
                IndexClient.Pauses.REAL,
                System::nanoTime));
    client = made;
    return uncommitted.attachedTo(own.containsKey(GroupDirectory.OBJECTS) ? made : spread(made));
  }

  private IndexCalls spread(IndexClient made) {
    var group = GroupDirectory.OBJECTS;
    return new SpreadReads(
        made,
        () ->
            members.groups().holders(group, members.all()).stream()
                .filter(node -> !made.hasAnswered(group, node))
                .toList(),
        calls,
        System::nanoTime);
  }

  /** As {@link IndexClient#followerReads}. */
  Map<String, Long> followerReads() {
    var made = client;
    return made == null ? Map.of() : made.followerReads();
  }

  void placed(PlacedBlob blob) {
    uncommitted.add(blob);
  }

  /** Asks the rosters, since the leader of a zone may be behind with the region's rows. */
  private boolean isRedundant(PlacedBlob blob) {
    return blob.isRedundant(view.map().members(), settings.addresses().rosters()::excludes);
  }

  /** The answers to other nodes' calls. */
  List<Responder> responders(Map<String, IndexGroup> own, Map<String, ReplicatedLog> logs) {
    var made = Objects.requireNonNull(client);
    var all = new ArrayList<>(new IndexHandler(own, this::byRaftPeer, members::lists).responders());
    all.add(
        new SpreadReadHandler(read -> made.readFollowing(GroupDirectory.OBJECTS, read))
            .responder());
    all.add(TermCalls.responder(logs));
    all.addAll(transfers.responders());
    return all;
  }

  /** Another node, by the Raft peer id of its replicas. */
  Optional<Member> byRaftPeer(String peer) {
    return members.byRaftPeer(peer).filter(this::isOther);
  }

  private boolean isOther(Member member) {
    return !member.nodeId().equals(settings.self().nodeId());
  }

  /** Whether the node is about to delete its replica of a group on chosen nodes. */
  private boolean isClosing(String group, Member node) {
    return members
        .chosen()
        .find(group)
        .flatMap(chosen -> chosen.phaseOf(node))
        .equals(Optional.of(Phase.CLOSING));
  }

  private boolean isOnlyMember(String group) {
    if (group.equals(GroupDirectory.OBJECTS)) {
      return candidates(group).isEmpty();
    }
    var others = candidates(group);
    // Among them may be seeds, which the rows do not list yet.
    return GroupDirectory.of(others).holders(group, others).isEmpty();
  }

  /** The other nodes that may know the group's leader. */
  private List<Member> candidates(String group) {
    var all = members.all();
    var known =
        members
            .chosen()
            .find(group)
            .map(
                chosen ->
                    all.stream()
                        .filter(node -> chosen.phaseOf(node).filter(Phase::runs).isPresent())
                        .toList())
            .orElseGet(() -> members.groups().holders(group, all));
    var byId = new LinkedHashMap<String, Member>();
    known.forEach(member -> byId.put(member.nodeId(), member));
    if (!members.complete()) {
      settings.addresses().members().forEach(seed -> byId.putIfAbsent(seed.nodeId(), seed));
    }
    return byId.values().stream().filter(this::isOther).toList();
  }

  /** The term of another node's replica. */
  CompletionStage<Long> termOf(String group, String voter) {
    var member = byRaftPeer(voter);
    if (member.isEmpty()) {
      return CompletableFuture.failedFuture(
          new IllegalStateException("no known node has the voter"));
    }
    return TermCalls.ask(calls, member.get(), group, voter);
  }

  /** Starts the background work: the scrubs of the rows, and the {@link LevelKeeper}. */
  void start(Map<String, IndexGroup> own, Map<String, IndexRows> ownRows, Runnable restart) {

    own.forEach(
        (group, of) ->
            scrubbers.add(scrubber(group, Objects.requireNonNull(ownRows.get(group)), of.log())));
    own.values().forEach(group -> group.requireOfNewBlobs(this::isRedundant));
    ownRows.forEach((group, rows) -> rows.copyVitalRowsWhile(() -> isOnlyMember(group)));
    histories.onOutvoted(restart);
    scrubbers.forEach(RowScrubber::start);
    keepLevel(Objects.requireNonNull(own.get(BucketGroups.REGION)), restart);
  }

  List<RowScrubber> scrubbers() {
    return List.copyOf(scrubbers);
  }

  private void keepLevel(IndexGroup region, Runnable restart) {
    var led =
        new LevelKeeper.Region() {
          @Override
          public boolean leads() {
            return region.leads();
          }

          @Override
          public CompletionStage<Integer> ask(Member member) {
            return LevelCalls.ask(member, calls);
          }

          @Override
          public CompletionStage<?> note(List<Sighting> sightings) {
            // Not through the client, since only this node has seen the answers.
            return region.carryOut(new IndexCall.NoteLevels(sightings), Optional.empty());
          }
        };
    var keeper = new LevelKeeper(members.level(), members, led, restart);
    workers.every(Duration.ofSeconds(1), "keeping the feature level", keeper::check);
  }

  /** The nodes that may hold a replica of the group, the leader first. */
  private List<Member> snapshotSources(String group, Optional<String> leader) {
    var sources = new java.util.LinkedHashSet<Member>();
    leader.flatMap(this::byRaftPeer).ifPresent(sources::add);
    sources.addAll(candidates(group));
    return List.copyOf(sources);
  }

  private RowScrubber scrubber(String group, IndexRows rows, ReplicatedLog log) {
    return new RowScrubber(
        group, rows, log, replica(), transfers.replacements(group), SCRUB_PAUSE, workers);
  }

  List<Installation> installations() {
    return transfers.installations();
  }

  void close() {
    histories.close();
    scrubbers.forEach(RowScrubber::close);
    transfers.close();
    workers.interrupt();
    var made = client;
    if (made != null) {
      made.close();
    }
  }
}
