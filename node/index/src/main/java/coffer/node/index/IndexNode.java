package coffer.node.index;

import coffer.cache.AccountShare;
import coffer.kms.key.KeyStates;
import coffer.kms.ring.KeyRing;
import coffer.kms.ring.RingQuota;
import coffer.node.index.call.IndexCalls;
import coffer.node.index.call.StandaloneCalls;
import coffer.node.index.checkpoint.Installation;
import coffer.node.index.conversion.ConversionProgress;
import coffer.node.index.database.IndexRows;
import coffer.node.index.database.RowCache;
import coffer.node.index.database.RowDamage;
import coffer.node.index.database.RowScrubber;
import coffer.node.index.database.SpaceReclaim;
import coffer.node.index.erasure.ErasedGroup;
import coffer.node.index.erasure.Erasures;
import coffer.node.index.group.IndexGroup;
import coffer.node.index.history.GroupHistories;
import coffer.node.index.layout.ReplicatedView;
import coffer.node.index.log.DamagedLogException;
import coffer.node.index.log.LogApplier;
import coffer.node.index.log.RaftTransport;
import coffer.node.index.log.ReplicatedLog;
import coffer.node.index.log.ReplicatedLogs;
import coffer.node.index.row.RowKeys;
import coffer.node.peer.AddressBook;
import coffer.node.peer.Member;
import coffer.node.peer.Members;
import coffer.node.peer.PeerCalls;
import coffer.node.peer.Responder;
import coffer.node.peer.level.ClusterLevel;
import coffer.node.peer.placement.ChosenGroups;
import coffer.node.peer.placement.GroupDirectory;
import coffer.node.peer.placement.PlacedBlob;
import coffer.node.runtime.rocksdb.BlobCollector;
import coffer.node.runtime.rocksdb.DatabaseState;
import coffer.stage.Reason;
import coffer.store.bucket.BucketUsages;
import coffer.store.job.JobRows;
import coffer.worker.Workers;
import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import org.apache.pekko.actor.typed.ActorSystem;

/**
 * This node's part of the index: its Raft groups with their rows and actors. In the data folder,
 * {@code raft/} holds the logs, {@code index/region} and {@code index/zone} the rows. An index node
 * also has {@code index/objects}.
 */
public final class IndexNode implements AutoCloseable {
  private static final String REGION = BucketGroups.REGION;

  /**
   * The settings of a node in a cluster.
   *
   * @param self this node as configured
   * @param addresses where the others are, also before this node's rows list them
   * @param level follows the rows; the ports between nodes refuse whom it finds outdated
   * @param foundsRegion whether this node forms the region's group if it does not exist yet
   * @param foundsZone the same for its zone's group, as returned by {@link Announcement#send}
   * @param keptLogBytes limit of the log that a group keeps for replicas that catch up
   */
  public record Cluster(
      RaftTransport transport,
      PeerCalls calls,
      Member self,
      AddressBook addresses,
      ClusterLevel level,
      boolean foundsRegion,
      boolean foundsZone,
      long keptLogBytes) {}

  /**
   * The free space of the index's disk.
   *
   * @param forChanges whether there is room for changes; without it they are refused
   * @param restart restarts the node, called when there is room again after a log ran into a full
   *     disk
   */
  public record Room(BooleanSupplier forChanges, Runnable restart) {
    /** A disk that is never full. */
    public static final Room ENOUGH = new Room(() -> true, () -> {});
  }

  /** This node's replica of a group, for status and topology. */
  public record Replica(String group, ReplicatedLog log, LogApplier rows) {}

  private final ReplicatedLogs logs;
  private final RowCache cache;
  private final Map<String, IndexRows> rows;
  private final Map<String, IndexGroup> groups;
  private final Optional<ClusterCalls> cluster;
  private final IndexCalls calls;
  private final ObjectIndex index;
  private final SingleNodeZones singleNodeZones;
  private final ReplicatedKeyRing keyRing;
  private final Workers workers;
  private final BoundRows bound;
  private final CountedBuckets usages;
  private final ReplicatedView view;
  private final boolean readOnly;
  private final Electorates electorates = new Electorates();
  private boolean closed;

  @GuardedBy("this")
  private Optional<RowWorker> encryption = Optional.empty();

  private IndexNode(
      ReplicatedLogs logs,
      RowCache cache,
      Map<String, IndexRows> rows,
      Map<String, IndexGroup> groups,
      Optional<ClusterCalls> cluster,
      ReplicatedKeyRing keyRing,
      BucketGroups buckets,
      IndexSetup setup,
      BoundRows bound,
      ReplicatedView view,
      Workers workers) {
    var room = setup.room();
    this.workers = workers.group();
    this.view = view;
    this.bound = bound;
    this.logs = logs;
    this.cache = cache;
    this.rows = rows;
    this.groups = groups;
    this.cluster = cluster;
    this.keyRing = keyRing;
    calls =
        cluster
            .<IndexCalls>map(others -> others.client(groups))
            .orElseGet(() -> new StandaloneCalls(groups));
    singleNodeZones = buckets.singleNodeZones();
    index = new ReplicatedIndex(calls, groups, buckets);
    keyRing.attach(calls);
    view.attach(calls);
    groups.forEach(
        (name, group) -> {
          group.limitBucketsPerAccount(setup.rules().bucketsPerAccount());
          if (cluster.isPresent() && !name.equals(REGION)) {
            group.refreshKeysWith(() -> RowCatchUp.of(keyRing, calls));
          }
          if (name.equals(GroupDirectory.OBJECTS)) {
            group.takeTargetsFrom(keyRing);
            group.requireRecentKeys(() -> RowCatchUp.of(keyRing, calls));
          }
        });
    cluster.ifPresent(others -> others.start(groups, rows, room.restart()));
    DiskFaultHandler.start(
        logs(),
        rows,
        cluster.map(ClusterCalls::replica).orElse(""),
        room,
        electorates::canElect,
        this.workers);
    this.workers.every(
        BlobCollector.PAUSE,
        "garbage in the index",
        () -> rows.values().forEach(IndexRows::reviewGarbage));
    usages =
        new CountedBuckets(
            rows, () -> !buckets.elsewhere(rows.keySet()).contains(GroupDirectory.OBJECTS));
    usages.start(room.forChanges(), workers);
    var refusal = setup.rules().readOnlyBecause();
    readOnly = refusal.isPresent();
    refusal.ifPresent(reason -> groups.values().forEach(group -> group.refuseWrites(reason)));
  }

  /**
   * Opens the index of a standalone node and replays the log entries that a crash took from the
   * rows. Blocks until the index accepts writes.
   *
   * @param zone the node's zone, for example {@code zone1-az1}; never changes for a data folder
   * @throws java.io.UncheckedIOException when the folder cannot be read or written
   * @throws DamagedLogException when it holds damaged data
   */
  public static IndexNode start(ActorSystem<?> system, Path dataDirectory, String zone) {
    return start(
        system,
        IndexSetup.plain(dataDirectory, zone, IndexSetup.Rules.USUAL),
        Optional.empty(),
        new Workers());
  }

  /**
   * Opens the index and replays the log entries that a crash took from the rows. A standalone node
   * accepts writes when this returns; in a cluster that may take until a quorum is up.
   *
   * @param cluster empty for a standalone node, which then opens no port
   */
  public static IndexNode start(
      ActorSystem<?> system, IndexSetup setup, Optional<Cluster> cluster, Workers workers) {
    var dataDirectory = setup.folder();
    var zone = setup.zone();
    var opened = new LinkedHashMap<String, IndexRows>();
    var cache = new RowCache(setup.cacheBytes());
    var bound = new BoundRows(setup.binding());
    try {
      var objects = new ChosenReplica(dataDirectory, GroupDirectory.OBJECTS);
      objects.discardIfDismissed();
      StoppedIndex.requireEntries(dataDirectory, zone);
      StoppedIndex.folders(dataDirectory, zone)
          .forEach(
              (group, folder) ->
                  opened.put(group, new IndexRows(folder, cache, bound.guard(group))));
      var regionRows = Objects.requireNonNull(opened.get(REGION));
      var keyRing = new ReplicatedKeyRing(regionRows, cluster.isEmpty());
      var raft = dataDirectory.resolve("raft");
      var others =
          cluster.map(
              settings ->
                  new ClusterCalls(
                      settings, opened, bound, raft, system.executionContext(), workers));
      var view =
          others
              .map(ClusterCalls::view)
              .orElseGet(() -> ReplicatedView.alone(setup.nodeId(), zone, regionRows));
      var logs =
          others.isPresent()
              ? others.get().openLogs(raft, opened.keySet(), objects, setup.disks())
              : bound.openAlone(raft, opened, setup.disks());
      var groups = new LinkedHashMap<String, IndexGroup>();
      opened.forEach(
          (group, rows) ->
              groups.put(
                  group,
                  new IndexGroup(
                      system,
                      group.equals(BucketGroups.ofZone(zone)) ? "zone" : group,
                      rows,
                      logs.replicatedLog(group),
                      setup.clocks().dates(),
                      setup.clocks().trusted(),
                      setup.room().forChanges(),
                      cluster.isEmpty(),
                      new KeyStates(keyRing))));
      var buckets =
          new BucketGroups(
              zone, others.map(ClusterCalls::members), setup.rules().singleNodeZones());
      return new IndexNode(
          logs, cache, opened, groups, others, keyRing, buckets, setup, bound, view, workers);
    } catch (RuntimeException e) {
      opened.values().forEach(IndexRows::close);
      cache.close();
      if (RowDamage.in(e)) {
        throw new DamagedLogException("the index is damaged: " + Reason.of(e));
      }
      throw e;
    }
  }

  public ObjectIndex index() {
    return index;
  }

  public KeyRing keyRing() {
    return keyRing;
  }

  /**
   * Completes once this node has the key ring of the time of the call, and no write that it has
   * decided by an older one can still commit.
   */
  public CompletionStage<Void> obeyKeyRing() {
    var obeyed = regionCaughtUp();
    for (var group : groups.keySet()) {
      // A replica that is being filled or closed might never get the entry.
      obeyed =
          obeyed.thenCompose(
              _ ->
                  group.equals(GroupDirectory.OBJECTS) && !holds(group)
                      ? CompletableFuture.completedStage(null)
                      : RowCatchUp.afterNewEntry(group, rows, calls));
    }
    return obeyed;
  }

  /**
   * Starts a worker that encrypts the rows which earlier releases wrote in the clear, also those
   * that arrive later from another replica. It stops before the rows are closed. Call it once.
   *
   * @param name of the worker
   * @param mayWrite the worker pauses while this is false
   * @param done called whenever no group has such a row left
   */
  public synchronized void encryptPlainRows(String name, BooleanSupplier mayWrite, Runnable done) {
    var worker =
        new RowWorker(workers, name, rows.values(), IndexRows::encryptNext, done, mayWrite);
    encryption = Optional.of(worker);
    rows.values().forEach(group -> group.onConversion(worker::repeat));
    // Rows may have arrived before the listener was registered.
    worker.repeat();
  }

  /** How far each replica has converted the rows of earlier releases. Never blocks. */
  public List<ConversionProgress> conversions() {
    return rows.values().stream().map(IndexRows::conversion).toList();
  }

  /** The requests to erase deleted rows from the files of all nodes. */
  public Erasures erasures() {
    return new Erasures(keyRing, view);
  }

  /** This node's replicas, for its {@link coffer.node.index.erasure.Eraser}: the region's first. */
  public List<ErasedGroup> erasedGroups() {
    return rows.entrySet().stream()
        .map(
            group ->
                new ErasedGroup(
                    group.getValue(),
                    logs.replicatedLog(group.getKey()),
                    () -> RowCatchUp.afterNewEntry(group.getKey(), rows, calls)))
        .toList();
  }

  /**
   * An index in the region's log, at or after the last change of keys, users or policies that this
   * node has applied. Never blocks.
   */
  public long lastKeyChange() {
    return keyRing.lastChange();
  }

  /** Opens the rows of batch jobs; call it once. */
  public JobRows jobRows() {
    return new ReplicatedJobRows(Objects.requireNonNull(rows.get(REGION)), calls);
  }

  /** The feature level; a standalone node has that of its release. */
  public ClusterLevel level() {
    return cluster.map(others -> others.members().level()).orElseGet(ClusterLevel::standalone);
  }

  /** The objects and bytes of each bucket. */
  public BucketUsages usages() {
    return usages;
  }

  /** The use of the quotas of memory: of the key ring, and of the buckets of each group. */
  public Map<String, AccountShare.Use> memoryQuotas() {
    var all = new LinkedHashMap<String, AccountShare.Use>();
    all.put("keys-and-identities", RingQuota.use(keyRing));
    groups.forEach(
        (name, group) -> group.bucketMemory().ifPresent(use -> all.put("buckets/" + name, use)));
    return all;
  }

  /** Saves rows for backups, and restores them. */
  public IndexBackup backup() {
    return new IndexBackup(rows, calls, bound);
  }

  /** The events of this node's rows. */
  public IndexEvents events() {
    return new IndexEvents(rows, cluster.map(ClusterCalls::members), bound, view, calls, keyRing);
  }

  /** Whether all logs accept writes; see {@link ReplicatedLog#writable}. */
  public boolean writable() {
    return groups.values().stream().allMatch(IndexGroup::writable);
  }

  /** Whether it refuses all writes, as its setup has asked. */
  public boolean isReadOnly() {
    return readOnly;
  }

  /** Frees the space of deleted rows at once whenever a disk is full; the test must not block. */
  public void reclaimSpaceWhile(BooleanSupplier full) {
    SpaceReclaim.start(List.copyOf(rows.values()), full, workers);
  }

  public SingleNodeZones singleNodeZones() {
    return singleNodeZones;
  }

  /** The members of the cluster; empty for a standalone node. */
  public Optional<Members> members() {
    return cluster.map(ClusterCalls::members);
  }

  /** All groups of the store, as this node's rows list them. Never blocks. */
  public GroupDirectory directory() {
    return cluster.map(others -> others.members().groups()).orElseGet(() -> view.map().directory());
  }

  /** Which groups could elect another leader. */
  public Electorates electorates() {
    return electorates;
  }

  /** The groups on chosen nodes, also those that are not ready yet. Never blocks. */
  public ChosenGroups chosenGroups() {
    return cluster.map(others -> others.members().chosen()).orElse(ChosenGroups.NONE);
  }

  /** The members and the places of blobs; a standalone node is its only member. */
  public ReplicatedView view() {
    return view;
  }

  /** Whether the member rows have been replicated to this node, including its own. */
  public boolean known() {
    return cluster.map(others -> others.members().complete()).orElse(true);
  }

  /**
   * Flushes the applied rows of the region. After a crash, entries past the last flush are applied
   * again only once a leader announces the commit index; a zone that is cut off has no leader for
   * the region, yet needs its members and keys. Blocks.
   */
  public void flushRegion() {
    var region = rows.get(REGION);
    if (region != null && region.applied().index() > region.durable().index()) {
      region.persist();
    }
  }

  /**
   * Completes once the rows here are at least as new as the leaders' were at the call; fails when a
   * group has no leader, or when the rows do not catch up in time. A replica that is being filled
   * or closed is left out: see {@link #holds}.
   */
  public CompletionStage<Void> caughtUp() {
    return caughtUpWithoutObjects()
        .thenCompose(
            _ ->
                holds(GroupDirectory.OBJECTS)
                    ? caughtUp(GroupDirectory.OBJECTS)
                    : CompletableFuture.completedStage(null));
  }

  /** The same for the groups that all nodes of their scope hold. */
  public CompletionStage<Void> caughtUpWithoutObjects() {
    var ofScopes = new LinkedHashMap<>(rows);
    ofScopes.remove(GroupDirectory.OBJECTS);
    return RowCatchUp.of(ofScopes, calls).thenRun(keyRing::caughtUp);
  }

  /**
   * Whether this node has a replica of a listed group, and that has caught up and is kept up. Any
   * other may lack rows for hours, or for good. Never blocks.
   */
  public boolean holds(String group) {
    return rows.containsKey(group)
        && directory().find(group).filter(listed -> listed.isHeldBy(view.self())).isPresent();
  }

  /** The same for the region alone. */
  public CompletionStage<Void> regionCaughtUp() {
    return caughtUp(REGION);
  }

  /** The same for one of this node's replicas. */
  CompletionStage<Void> caughtUp(String group) {
    return RowCatchUp.of(Map.of(group, Objects.requireNonNull(rows.get(group))), calls);
  }

  /** The calls to other nodes. */
  PeerCalls peers() {
    return cluster.map(ClusterCalls::peers).orElse(PeerCalls.NONE);
  }

  /**
   * Whether the node has no member row, by a linearizable read. Fails unless a quorum of the region
   * confirms that the rows here are current.
   */
  public CompletionStage<Boolean> lacksMember(String nodeId) {
    var region = Objects.requireNonNull(rows.get(REGION));
    return regionCaughtUp()
        .thenApplyAsync(
            _ -> region.read(view -> view.get(RowKeys.member(nodeId)).isEmpty()),
            Thread::startVirtualThread);
  }

  /** This node's replicas: the region's, on an index node that of the objects, then its zone's. */
  public List<Replica> replicas() {
    return rows.entrySet().stream()
        .map(of -> new Replica(of.getKey(), logs.replicatedLog(of.getKey()), of.getValue()))
        .toList();
  }

  /** This node's replica of a group, in whatever state. */
  public Optional<Replica> replica(String group) {
    return replicas().stream().filter(replica -> replica.group().equals(group)).findFirst();
  }

  /** The sum of the applied positions of the groups. */
  public long appliedEntries() {
    return rows.values().stream().mapToLong(of -> of.applied().index()).sum();
  }

  /** The answers to other nodes' calls; none for a standalone node. */
  public List<Responder> responders() {
    return cluster.map(others -> others.responders(groups, logs())).orElseGet(List::of);
  }

  /** The groups that take their rows from another node now. Never blocks. */
  public List<Installation> installations() {
    return cluster.map(ClusterCalls::installations).orElseGet(List::of);
  }

  /** The comparisons with other replicas; empty for a standalone node. */
  public Optional<GroupHistories> histories() {
    return cluster.map(ClusterCalls::histories);
  }

  /** As {@link GroupHistories#diverged}. */
  public boolean diverged() {
    return histories().filter(GroupHistories::diverged).isPresent();
  }

  /** The scrubs of the groups' rows; none on a standalone node. */
  public List<RowScrubber> scrubbers() {
    return cluster.map(ClusterCalls::scrubbers).orElse(List.of());
  }

  private Map<String, ReplicatedLog> logs() {
    var logs = new LinkedHashMap<String, ReplicatedLog>();
    groups.forEach((group, of) -> logs.put(group, of.log()));
    return logs;
  }

  /** Adds and removes the members of the cluster. */
  public MemberChanges memberChanges() {
    return new MemberChanges(calls);
  }

  /** Forms and moves the groups on chosen nodes. */
  public GroupChanges groupChanges() {
    return new GroupChanges(rows, calls, this::chosenGroups);
  }

  /** Notes where a new blob was flushed, for the leader to check at its commit. Never blocks. */
  public void placed(PlacedBlob blob) {
    cluster.ifPresent(others -> others.placed(blob));
  }

  /** The databases of the rows by group, without those that are being replaced. */
  public Map<String, DatabaseState> databases() {
    var states = new LinkedHashMap<String, DatabaseState>();
    rows.forEach((group, of) -> of.state().ifPresent(state -> states.put(group, state)));
    return states;
  }

  /** The reads of groups that this node follows, by who answered; none on a standalone node. */
  public Map<String, Long> followerReads() {
    return cluster.map(ClusterCalls::followerReads).orElseGet(Map::of);
  }

  /** Bytes of rows in memory, shared by the databases. */
  public long cachedBytes() {
    return cache.bytes();
  }

  /** Number of damaged rows found since the start. */
  public long damages() {
    return rows.values().stream().mapToLong(of -> of.health().damages()).sum();
  }

  /** Number of times that all rows of a group were replaced because of damage, since the start. */
  public long replacements() {
    return rows.values().stream().mapToLong(of -> of.health().replacements()).sum();
  }

  /** Refuses waiting calls, stops the logs and closes the rows. Blocks. */
  @Override
  public synchronized void close() {
    if (closed) {
      return;
    }
    closed = true;
    try {
      workers.interrupt();
      encryption.ifPresent(RowWorker::close);
      usages.close();
      cluster.ifPresent(ClusterCalls::close);
      List.copyOf(groups.values()).forEach(IndexGroup::close);
    } finally {
      try {
        logs.close();
      } finally {
        rows.values().forEach(IndexRows::close);
        cache.close();
      }
    }
  }
}
