package coffer.node.start;

import coffer.kms.rootkey.RootKey;
import coffer.kms.rootkey.RootKeySource;
import coffer.kms.rootkey.RootKeys;
import coffer.node.backup.GarbageHold;
import coffer.node.blob.disk.Disk;
import coffer.node.blob.disk.FreeSpace;
import coffer.node.blob.disk.LocalBlobs;
import coffer.node.blob.disk.StandaloneBlobStore;
import coffer.node.bucket.StandaloneBuckets;
import coffer.node.clock.NodeClock;
import coffer.node.cluster.ZoneCluster;
import coffer.node.config.ClusterSettings;
import coffer.node.config.DataFolder;
import coffer.node.config.NodeSettings;
import coffer.node.config.RootCredentials;
import coffer.node.config.StartException;
import coffer.node.config.UserPolicyReview;
import coffer.node.index.IndexClocks;
import coffer.node.index.IndexNode;
import coffer.node.join.JoinReply;
import coffer.node.join.JoinServer;
import coffer.node.join.RootKeyShare;
import coffer.node.part.Part;
import coffer.node.part.PartRounds;
import coffer.node.part.StoreParts;
import coffer.node.peer.Member;
import coffer.node.peer.Members;
import coffer.node.recover.Fence;
import coffer.node.recover.FenceWatch;
import coffer.node.recover.RecoveryHandler;
import coffer.node.tls.ClusterAuthority;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.ActorSystem;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A running node: starts all parts, and stops them in reverse order. */
public final class Node implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(Node.class);

  /** The JVM's common pool has a single thread on two cores, which tasks would have to wait for. */
  private static final Executor ASIDE =
      task -> Thread.ofPlatform().daemon().name("coffer-start").start(task);

  private final Deque<Running> running = new ArrayDeque<>();
  private final NodeSettings settings;
  private final Clock clock;
  private volatile boolean ready;

  /** A started part that must be stopped. */
  private record Running(String name, AutoCloseable stop) {}

  private final Runnable restart;

  private Node(NodeSettings settings, Clock clock, Runnable restart) {
    this.settings = settings;
    this.clock = clock;
    this.restart = restart;
  }

  /**
   * The result of a start, for the operator.
   *
   * @param rootCredentials present if Coffer generated them, now or at an earlier start
   * @param authority path of the certificate that clients of an HTTPS endpoint need
   */
  public record Started(
      Node node, int port, Optional<RootCredentials> rootCredentials, Optional<String> authority) {}

  /**
   * Starts a node. Blocks until it serves requests.
   *
   * @param restart called, on any thread, when the node must be closed and started again
   * @throws RuntimeException when a part cannot start; started parts are stopped again
   */
  public static Started start(NodeSettings settings, Clock clock, Runnable restart) {
    var node = new Node(settings, clock, restart);
    try {
      return node.start();
    } catch (RuntimeException failed) {
      node.close();
      throw failed;
    }
  }

  private Started start() {
    // Runs in the background, since it is needed only later.
    CompletableFuture.runAsync(Disk::loadLibrary, ASIDE);
    var joining = settings.cluster().flatMap(ClusterSettings::join);
    StoreParts.requireStoreOrNew(settings.data(), settings.store().filter(id -> joining.isEmpty()));
    var folder =
        DataFolder.open(
            settings.data(),
            settings.zone(),
            joining.map(ClusterSettings.Join::clusterId).or(settings::store));
    stopWith("data folder", folder);
    var fence = new Fence(folder);
    fence.requireAdmitted();
    var parts = checkedParts(folder);
    var taken =
        joining
            .filter(join -> folder.place().isEmpty())
            .map(join -> ClusterFolder.join(folder, join, settings.rootKey(), clock));
    var rootKey = RootKeys.open(settings.rootKey(), folder.path());
    stopWith("root key", rootKey);
    parts.require(rootKey);
    UserPolicyReview.run(settings.accounts(), folder.path());
    var time = NodeClock.start(folder.path(), clock);
    stopWith("clock", time);
    var kept =
        settings.rootCredentials().isPresent()
            ? Optional.<RootCredentials>empty()
            : Optional.of(folder.rootCredentials());
    var credentials =
        settings.rootCredentials().or(() -> kept.map(RootCredentials::credentials)).orElseThrow();
    if (settings.rootKey() instanceof RootKeySource.Outside(var seal)) {
      stopWith("watch of the root key's seal", new SealWatch(seal));
    }
    var several = settings.cluster().isPresent() || folder.place().isPresent();
    var base =
        several
            ? clustered(folder, parts, fence, rootKey, taken, time)
            : standalone(folder, parts, rootKey, time);
    parts.opened(Part.LOG, Part.INDEX);
    stopWith("records of the parts", PartRounds.start(parts, base.index()::appliedEntries));
    var port =
        new ClientServices(settings, clock, base, () -> ready, this::stopWith)
            .serve(
                folder,
                rootKey,
                credentials,
                settings.newBucketsUnblocked().orElse(!folder.blocksPublicAccess()));
    base.others().ifPresent(others -> others.listensAt(port));
    stopWith("backups", NodeBackups.start(settings, folder, base, rootKey, kept));
    base.others().ifPresent(others -> stopWith("leadership", others::transferLeadership));
    stopWith("readiness", () -> ready = false);
    ready = true;
    // Started late, since both cores are busy until then.
    if (settings.s3()) {
      ASIDE.execute(JitWarmup::run);
    }
    base.others().ifPresent(ClusterServices::awaitLeader);
    return new Started(
        this,
        port,
        kept,
        settings.tls()
            ? base.authority().map(authority -> authority.certificateFile().toString())
            : Optional.empty());
  }

  private StoreParts checkedParts(DataFolder folder) {
    var parts = StoreParts.of(folder, settings.rootKey(), clock);
    if (!parts.flaws().stream()
        .allMatch(flaw -> MemberStart.canRefill(flaw, folder, settings.zone()))) {
      throw parts.refusal(parts.flaws());
    }
    return parts;
  }

  /**
   * Starts a standalone node, without a port for other nodes, a Pekko cluster or node certificates.
   */
  private NodeComponents standalone(
      DataFolder folder, StoreParts parts, RootKey rootKey, NodeClock time) {
    var certifying =
        CompletableFuture.supplyAsync(
            () ->
                settings.tls()
                    ? Optional.of(authority(folder, rootKey))
                    : Optional.<ClusterAuthority>empty(),
            ASIDE);
    var system = StandaloneActorSystem.start(settings.zone());
    stopWith("actor system", () -> StandaloneActorSystem.stop(system));
    Supplier<Disk> chunks =
        () -> {
          var disk = Disk.open(Part.CHUNKS.in(folder.path()), clock, system);
          parts.opened(Part.CHUNKS);
          return disk;
        };
    if (!settings.s3() || parts.mayLackChunks()) {
      var index = index(folder, rootKey, system, Optional.empty(), time);
      stopWith("index", index);
      Supplier<Disk> checked =
          () -> {
            if (parts.mayLackChunks()) {
              index
                  .index()
                  .forEachBlob(
                      (group, blob) -> {
                        throw parts.refusal(List.of(StoreParts.NO_CHUNKS));
                      });
            }
            return chunks.get();
          };
      if (settings.s3()) {
        var disk = checked.get();
        stopWith("chunk store", disk);
        return standalone(system, index, disk, certifying, time);
      }
      var disk = new DeferredDisk(checked);
      stopWith("chunk store", disk);
      return standalone(system, index, disk, certifying, time);
    }
    var opening = CompletableFuture.supplyAsync(chunks, ASIDE);
    IndexNode index;
    Disk disk;
    try {
      index = index(folder, rootKey, system, Optional.empty(), time);
      stopWith("index", index);
    } finally {
      // Registered, and thus closed, even if the index failed to open.
      disk = opened(opening);
    }
    return standalone(system, index, disk, certifying, time);
  }

  private NodeComponents standalone(
      ActorSystem<?> system,
      IndexNode index,
      LocalBlobs disk,
      CompletableFuture<Optional<ClusterAuthority>> certifying,
      NodeClock time) {
    return new NodeComponents(
        system,
        StandaloneBuckets.start(system, index.index(), clock),
        index,
        disk,
        new StandaloneBlobStore(disk),
        StartupFutures.on(certifying),
        Optional.empty(),
        new GarbageHold(),
        time);
  }

  private ClusterAuthority authority(DataFolder folder, RootKey rootKey) {
    return ClusterAuthority.open(ClusterFolder.tls(folder.path()), rootKey, clock);
  }

  private IndexNode index(
      DataFolder folder,
      RootKey rootKey,
      ActorSystem<?> system,
      Optional<IndexNode.Cluster> others,
      NodeClock time) {
    return IndexNode.start(
        system,
        folder.path(),
        settings.zone(),
        settings.indexCache(),
        Optional.of(new FolderBinding(rootKey, folder.path())),
        others,
        new IndexClocks(time.dates(), time::agreed),
        new IndexNode.Room(freeSpace(folder.path())::forChanges, restart));
  }

  private NodeComponents clustered(
      DataFolder folder,
      StoreParts parts,
      Fence fence,
      RootKey rootKey,
      Optional<List<Member>> taken,
      NodeClock time) {
    // Ratis needs the platform beans during the start, so load them in the background.
    CompletableFuture.runAsync(ManagementFactory::getPlatformMBeanServer, ASIDE);
    var authority = authority(folder, rootKey);
    var peering = PeerEndpoint.start(settings, folder, fence, authority, taken);
    stopWith("actor system", peering.cluster());
    stopWith("calls between nodes", peering);
    peering.requireAdmitted();
    var system = peering.cluster().system();
    var index =
        new MemberStart(parts, peering)
            .index(
                () -> index(folder, rootKey, system, Optional.of(peering.indexSettings()), time));
    stopWith("index", index);
    var disk = Disk.openOrReplace(Part.CHUNKS.in(folder.path()), clock, system);
    stopWith("chunk store", disk);
    parts.opened(Part.CHUNKS);
    var others = ClusterServices.start(peering, index, disk, settings, clock, time, new Ended());
    stopWith("membership", others);
    stopWith("fence", new FenceWatch(fence, index, peering.calls(), restart));
    peering
        .server()
        .register(
            RecoveryHandler.PATH,
            new RecoveryHandler(index, Part.LOG.in(folder.path()), fence, restart));
    var hold = new GarbageHold();
    others.keepGarbage(hold::inForce);
    peering
        .server()
        .registerUnauthenticated(
            JoinServer.PATH,
            new JoinServer(
                folder.clusterId(),
                rootKey,
                () -> joinReply(folder, rootKey, authority, index),
                clock));
    peering.cluster().startBuckets(index.index(), clock);
    return new NodeComponents(
        system,
        peering.cluster(),
        index,
        disk,
        others.blobs(),
        Optional.of(authority),
        Optional.of(others),
        hold,
        time);
  }

  private JoinReply joinReply(
      DataFolder folder, RootKey rootKey, ClusterAuthority authority, IndexNode index) {
    return new JoinReply(
        authority.certificate(),
        authority.exportKey(),
        RootKeyShare.of(settings.rootKey(), folder.path()).forAnyRelease(rootKey),
        settings.rootCredentials().isPresent()
            ? Optional.empty()
            : Optional.of(folder.rootCredentials().credentials()),
        index.members().map(Members::all).orElse(List.of()));
  }

  /** Restarts the node, since its actors cannot return after the other nodes declared it dead. */
  private final class Ended implements ZoneCluster.Ending {
    @Override
    public void downed() {
      restart.run();
    }

    @Override
    public void secondCluster() {
      restart.run();
    }
  }

  private static FreeSpace freeSpace(Path folder) {
    try {
      return FreeSpace.of(folder);
    } catch (IOException failed) {
      throw new StartException(
          "cannot determine the size of the disk of " + folder + ": " + failed);
    }
  }

  private Disk opened(CompletableFuture<Disk> opening) {
    var disk = StartupFutures.on(opening);
    stopWith("chunk store", disk);
    return disk;
  }

  private void stopWith(String name, AutoCloseable stop) {
    running.push(new Running(name, stop));
  }

  /** Waits for requests in progress, then stops all parts in reverse order. */
  @Override
  public synchronized void close() {
    while (!running.isEmpty()) {
      var part = running.pop();
      try {
        part.stop.close();
      } catch (Exception failed) {
        LOG.warn("{} did not stop cleanly: {}", part.name, failed.toString());
      }
    }
  }
}
