package coffer.node.start;

import coffer.kms.rootkey.RootKeySource;
import coffer.kms.rootkey.RootKeys;
import coffer.kms.rootkey.Rotation.Stage;
import coffer.node.cluster.join.ClusterKey;
import coffer.node.cluster.recover.Fence;
import coffer.node.config.ClusterSettings;
import coffer.node.config.DataFolder;
import coffer.node.config.NodeConfiguration;
import coffer.node.config.RememberedStore;
import coffer.node.config.RootCredentials;
import coffer.node.config.StartException;
import coffer.node.config.UserPolicyReview;
import coffer.node.config.VitalFiles;
import coffer.node.folder.Ballast;
import coffer.node.folder.FolderSpace;
import coffer.node.folder.MemberDisk;
import coffer.node.folder.Overlay;
import coffer.node.folder.VitalFileWatch;
import coffer.node.folder.host.HostSecrets;
import coffer.node.folder.mirror.Home;
import coffer.node.folder.mirror.LateMounts;
import coffer.node.folder.mirror.Mirrors;
import coffer.node.folder.part.Part;
import coffer.node.folder.part.PartRounds;
import coffer.node.folder.part.StoreParts;
import coffer.node.runtime.DiskErrors;
import coffer.node.runtime.clock.NodeClock;
import coffer.node.runtime.dispatch.CarrierWatch;
import coffer.node.runtime.machine.Machine;
import coffer.node.runtime.pace.Pacing;
import coffer.node.storage.disk.Disk;
import coffer.node.storage.drive.DriveStatus;
import coffer.node.storage.drive.Drives;
import coffer.node.storage.write.MinRedundancy;
import coffer.node.upgrade.FolderUpgrade;
import coffer.stage.Reason;
import coffer.worker.Worker;
import coffer.worker.WorkerStatus;
import coffer.worker.Workers;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A running node: starts all parts, and stops them in reverse order. */
public final class Node implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(Node.class);

  private static final Duration SLOW_STOP = Duration.ofSeconds(5);
  private static final Duration ROOM_INTERVAL = Duration.ofSeconds(1);

  private final Deque<Running> running = new ArrayDeque<>();
  private final AbandonedParts abandoned = new AbandonedParts();
  private final Workers workers = new Workers();
  private final Home home;
  private final NodeConfiguration configuration;

  private final Clock clock;
  private final Drain drain;
  private volatile boolean ready;
  private volatile boolean restarting;
  private volatile boolean leavingHome;
  private boolean several;
  private Optional<MemberDisk> memberDisk = Optional.empty();
  private Optional<FolderWatch> watch = Optional.empty();
  private Optional<NodeDeclarations> declarations = Optional.empty();
  private Optional<String> store = Optional.empty();

  /** The drives by which the next start finds the mirrors, if the data folder has gone. */
  private volatile List<Path> lastDrives = List.of();

  /** A started part that must be stopped. */
  private record Running(String name, AutoCloseable stop) {
    boolean holdsDrives() {
      return stop instanceof Drives || stop instanceof Home;
    }
  }

  private final Runnable restart;
  private final Runnable displaced;
  private final BooleanSupplier stopRequested;

  private Node(
      Home home, Clock clock, Runnable restart, Runnable displaced, BooleanSupplier stopRequested) {
    this.stopRequested = stopRequested;
    this.displaced = displaced;
    this.home = home;

    this.configuration = home.settings();
    this.clock = clock;
    this.restart = restart;
    this.drain = new Drain(configuration.endpoint().drain());
  }

  /**
   * The result of a start, for the operator.
   *
   * @param rootCredentials present if Coffer generated them, now or at an earlier start
   * @param authority path of the certificate that clients of an HTTPS endpoint need; empty with the
   *     operator's own
   */
  public record Started(
      Node node, int port, Optional<RootCredentials> rootCredentials, Optional<String> authority) {}

  /**
   * Starts a node. Blocks until it serves requests.
   *
   * @param restart called, on any thread, when the node must be closed and started again
   * @throws RuntimeException when a part cannot start; started parts are stopped again
   */
  public static Started start(NodeConfiguration configuration, Clock clock, Runnable restart) {
    var remembered = new RememberedStore(configuration);
    var expected = remembered.configuration();
    return remembered.open(
        () -> start(expected, clock, restart, () -> {}, () -> true), with -> with.node().folder());
  }

  /** Starts the node through which a restore fills its folder. */
  public static Node startToRestore(NodeConfiguration configuration, Clock clock) {
    return start(
            configuration.forRestore(),
            Optional.empty(),
            () -> true,
            home -> new Node(home, clock, () -> {}, () -> {}, () -> false))
        .node();
  }

  /**
   * @param displaced ends the process; see {@link FolderWatch}
   * @param giveUp ends the wait of a cluster's node for a disk that takes no writes
   */
  static Started start(
      NodeConfiguration configuration,
      Clock clock,
      Runnable restart,
      Runnable displaced,
      BooleanSupplier giveUp) {
    LateMounts.await(configuration);
    DataFolder.requireNoRestore(configuration.data());
    var exposure = configuration.endpoint().exposure();
    if (exposure.tlsByDefault()) {
      exposure.requireSameProtocol(Home.find(configuration).data(), configuration.host());
    }
    return start(
        configuration,
        Optional.empty(),
        giveUp,
        home -> new Node(home, clock, restart, displaced, () -> false));
  }

  /**
   * Starts the successor of this node, once that is closed. It does not wait for late mounts, knows
   * the drives that were added meanwhile, and never creates a store.
   *
   * @param stopRequested ends the wait for the disk or for a leader, which would hold up the stop
   */
  Started startAgain(NodeConfiguration given, BooleanSupplier stopRequested) {
    var added = lastDrives.stream().filter(path -> !path.equals(given.data().normalize()));
    var all = Stream.concat(given.drives().stream(), added).distinct().toList();
    return start(
        given.withDrives(all),
        store,
        stopRequested,
        next -> new Node(next, clock, restart, displaced, stopRequested));
  }

  private static Started start(
      NodeConfiguration settings,
      Optional<String> earlier,
      BooleanSupplier giveUp,
      Function<Home, Node> create) {
    // Runs in the background, since it is needed only later.
    CompletableFuture.runAsync(Disk::loadLibrary, StartupFutures.ASIDE);
    var damaged = new HashSet<Path>();
    boolean ranOutOfRoom = false;
    while (true) {
      var node = create.apply(Home.chooseEvenIfReadOnly(settings, damaged));
      try {
        return node.start(earlier, ranOutOfRoom);
      } catch (RuntimeException failed) {
        node.drain.hurry();
        node.close();
        if (node.several) {
          FencedFolder.eraseSecrets(node.configuration);
        }
        if (node.memberDisk.filter(disk -> disk.awaitAfter(failed, giveUp)).isPresent()) {
          continue;
        }
        if (!ranOutOfRoom && node.lacksRoom(failed)) {
          LOG.warn("cannot start for writing: {}", Reason.of(failed));
          ranOutOfRoom = true;
          continue;
        }
        if (!node.home.isToBlame(failed) || !damaged.add(node.folder())) {
          throw failed;
        }
        LOG.error("cannot start from {}, trying a mirror: {}", node.folder(), Reason.of(failed));
      }
    }
  }

  /** Whether the start has failed on a full disk, where a start for reading can succeed. */
  private boolean lacksRoom(RuntimeException failure) {
    return DiskErrors.isFull(failure)
        && Overlay.isPossibleFor(home.settings())
        && !FolderSpace.allowsWrites(folder());
  }

  /** The folder with its keys, log and index: the data folder, or a mirror of it. */
  public Path folder() {
    return configuration.data();
  }

  /** The workers that have not ended. Never blocks. */
  List<WorkerStatus> workers() {
    return workers.status();
  }

  NodeDeclarations declarations() {
    return declarations.orElseThrow();
  }

  boolean isStandalone() {
    return !several;
  }

  private void requireStore(String id) {
    if (!DataFolder.exists(folder()) || !DataFolder.clusterIdOf(folder()).equals(id)) {
      throw new StartException(
          "%s no longer has store %s, which this process has served. Mount its disks again"
              .formatted(folder(), id));
    }
  }

  private Started start(Optional<String> earlier, boolean ranOutOfRoom) {
    stopWith("locks of the drives", home);
    stopWith(
        "watch of virtual threads",
        workers.every(
            CarrierWatch.INTERVAL, "watch of virtual threads", new CarrierWatch()::check));
    earlier.ifPresent(this::requireStore);
    boolean mayBeReadOnly = Overlay.isPossibleFor(home.settings());
    if (!mayBeReadOnly && DataFolder.exists(folder())) {
      memberDisk = Optional.of(new MemberDisk(folder()));
      memberDisk.get().prepare();
    }
    boolean full = mayBeReadOnly && (ranOutOfRoom || FolderSpace.isExhausted(folder()));
    var settings = writableSettings(full);
    settings.clients().certificate().ifPresent(certificate -> certificate.open(clock.instant()));
    var joining = settings.cluster().flatMap(ClusterSettings::join);
    if (joining
        .flatMap(join -> StoreParts.ownerOfLoneChunks(settings.data(), join.clusterId()))
        .isEmpty()) {
      StoreParts.requireStoreOrNew(
          settings.data(), settings.store().filter(id -> joining.isEmpty()));
    }
    joining.ifPresent(join -> Joining.chooseId(settings, join));
    var folder =
        DataFolder.open(
            settings.data(),
            settings.zone(),
            joining.map(ClusterSettings.Join::clusterId).or(settings::store));
    // The lock keeps a new mirror out of the folder while old parts may still write there.
    stopWith("data folder", () -> abandoned.afterAll(folder::close));
    several = settings.cluster().isPresent() || folder.place().isPresent();
    watch = Optional.of(new FolderWatch(folder.path(), several, displaced, workers));
    stopWith("watch of the data folder", watch.get());
    store = Optional.of(folder.clusterId());

    if (several) {
      ClusterFolder.requireReachableBuckets(folder, settings.zone());
      home.endMirrors();
    }
    var secrets = new HostSecrets(home.configured(), folder, !folder.path().equals(folder()));
    var fence = new Fence(folder);
    fence.requireAdmitted();
    secrets.findKey(() -> joining.flatMap(ClusterKey::fetch));
    var parts = checkedParts(folder);
    var taken =
        joining
            .filter(join -> folder.place().isEmpty())
            .map(join -> ClusterFolder.join(folder, secrets, join, settings.rootKey(), clock));
    var rootKey = RootKeys.open(settings.rootKey(), folder.path());
    stopWith("root key", rootKey);
    parts.require(rootKey);
    UserPolicyReview.run(settings.accounts(), folder.path());
    secrets.requireUsable();
    var clusterAddress =
        several
            ? Optional.of(PeerEndpoint.address(settings, folder.place()))
            : Optional.<InetSocketAddress>empty();
    new FolderUpgrade(folder, rootKey, settings.zone(), clusterAddress, clock)
        .run(() -> SettingsTrial.run(settings, folder, clusterAddress, clock));
    secrets.moveOffDrive(rootKey);
    if (folder.path().equals(folder())) {
      home.changeOthers(other -> secrets.clear(other, rootKey));
    }
    LOG.info("sized for {}", Machine.here().describe(settings.indexCache()));
    var time = NodeClock.start(folder.path(), clock, LabAccess.lead(), workers);
    stopWith("clock", time);
    var kept = secrets.credentials(rootKey);
    var credentials =
        settings.rootCredentials().or(() -> kept.map(RootCredentials::credentials)).orElseThrow();
    var pacing = new Pacing(settings.upkeep().pace());
    var opened =
        new OpenedFolder(
            settings,
            home.dataFolder(),
            folder(),
            home.guard(),
            folder,
            parts,
            rootKey,
            secrets,
            clock,
            time,
            pacing,
            workers,
            this::restart);
    if (!several && !opened.isReadOnly()) {
      home.begin(rootKey.rotation().stage() == Stage.DONE);
    }
    opened.rotation().moveFiles();
    var base =
        several
            ? MemberStart.start(opened, fence, taken, this::stopWith)
            : new StandaloneStart(opened, this::stopWith).start();
    if (!opened.isReadOnly()) {
      startUpkeep(opened, base);
    }
    var mirrors =
        several || opened.isReadOnly()
            ? Optional.<Mirrors>empty()
            : Optional.of(
                NodeMirrors.start(home, base.index(), base.disk(), workers, this::leaveHome));
    if (mirrors.isPresent()) {
      stopWith("mirrors", mirrors.get());
      stopWith("list of the drives", () -> lastDrives = inService(base.disk()));
    }
    if (settings.rootKey() instanceof RootKeySource.Outside(var seal)) {
      stopWith(
          "watch of the root key's seal", new SealWatch(seal, opened, mirrors, () -> !restarting));
    }
    base.others().ifPresent(others -> stopWith("new leadership", () -> resignAgain(others)));
    var services = new ClientServices(settings, clock, base, pacing, () -> ready, this::stopWith);
    declarations = Optional.of(services.declarations());
    var port = services.serve(folder, rootKey, secrets, credentials, mirrors, drain);
    base.others().ifPresent(others -> others.listensAt(port));
    var backups = NodeBackups.start(settings, folder, base, rootKey, kept);
    stopWith("backups", backups);
    stopWith("cleanup of backups", backups.startCleanup(workers)::stop);
    base.others().ifPresent(others -> stopWith("leadership", others::transferLeadership));
    stopWith("drain delay", drain::begin);
    stopWith("readiness", () -> ready = false);
    base.others()
        .ifPresent(others -> stopWith("notice of the stop", others.health()::announceStop));
    ready = true;
    if (full) {
      stopWith(
          "wait for room",
          workers
                  .add("wait for room", this::restartIfRoom)
                  .retrying(ROOM_INTERVAL)
                  .wakeIn(ROOM_INTERVAL)
              ::stop);
    }
    // Started late, since both cores are busy until then.
    if (settings.s3()) {
      StartupFutures.ASIDE.execute(JitWarmup::run);
    }
    BooleanSupplier giveUp = () -> restarting || stopRequested.getAsBoolean();
    base.others().ifPresent(others -> others.awaitLeader(giveUp));
    if (several) {
      declarations().await(giveUp);
    }
    // Unlike a restart after a fault, this one has the time to drain.
    base.others()
        .ifPresent(
            others ->
                stopWith("role of an index node", others.keepRole(folder.path(), restart)::stop));
    return new Started(
        this,
        port,
        kept,
        settings.tls() && settings.clients().certificate().isEmpty()
            ? base.authority()
                .map(authority -> lastingPath(authority.certificateFile(), folder).toString())
            : Optional.empty());
  }

  /** Prefers the original of a file in an overlay, since the overlay ends with the next restart. */
  private Path lastingPath(Path file, DataFolder opened) {
    var original = folder().resolve(opened.path().relativize(file));
    return Files.exists(original) ? original : file;
  }

  private Duration restartIfRoom() {
    if (!FolderSpace.allowsWrites(folder())) {
      return ROOM_INTERVAL;
    }
    LOG.warn("the disk of {} has room again", folder());
    restart();
    return Worker.DONE;
  }

  /** The settings with a folder that can be written: the node's own, or an overlay of it. */
  private NodeConfiguration writableSettings(boolean full) {
    boolean readOnly = Overlay.isNeededFor(folder());
    if (!readOnly && !full) {
      VitalFiles.mendSecretsInUse(home.settings());
      return home.settings();
    }
    if (!readOnly) {
      // The drives are opened in place, and get new files as soon as they have room.
      DataFolder.requireOwner(folder());
    }
    var overlay = Overlay.of(home.settings(), home.folderOfCommands());
    stopWith("overlay of the data folder", overlay);
    home.freeze();
    LOG.error(
        "STARTING FOR READING ONLY, because {} is on a {} file system. Temporary files and"
            + " the audit log are in {}",
        folder(),
        readOnly ? "read-only" : "full",
        overlay.settings().data());
    return overlay.settings();
  }

  private void startUpkeep(OpenedFolder opened, NodeComponents base) {
    var parts = opened.parts();
    parts.opened(Part.LOG, Part.INDEX);
    stopWith(
        "records of the parts", PartRounds.start(parts, base.index()::appliedEntries, workers));
    if (several) {
      stopWith("ballast", new Ballast(folder()).keep(workers)::stop);
    }
    var drives = base.disk();
    VitalFiles.protectOpened(home.settings(), base.authority().isPresent());
    stopWith(
        "check of the vital files",
        VitalFileWatch.start(
                folder(), drives, () -> opened.secrets().replaceLost(opened.rootKey()), workers)
            ::stop);
    base.index()
        .reclaimSpaceWhile(
            () -> drives.isFull() || MinRedundancy.lacksRoom(drives, base.index().view().map()));
  }

  /** The node may have been elected again while it waited for long transfers. */
  private void resignAgain(ClusterServices others) {
    if (drain.tookLong()) {
      others.transferLeadership();
    }
  }

  private static List<Path> inService(Drives drives) {
    return drives.status().stream()
        .filter(drive -> drive.state().inService())
        .map(DriveStatus::path)
        .toList();
  }

  private StoreParts checkedParts(DataFolder folder) {
    var parts = StoreParts.of(folder, configuration.rootKey(), clock);
    if (!parts.flaws().stream()
        .allMatch(flaw -> Refill.canRefill(flaw, folder, configuration.zone()))) {
      throw parts.refusal(parts.flaws());
    }
    return parts;
  }

  /** Ends the wait for a leader first, since a restart waits for the start. */
  private void restart() {
    restarting = true;
    drain.hurry();
    restart.run();
  }

  private void leaveHome(Mirrors.Departure why) {
    if (why == Mirrors.Departure.HUNG) {
      abandoned.expectHangs();
    }
    leavingHome = true;
    restart();
  }

  private void stopWith(String name, AutoCloseable stop) {
    running.push(new Running(name, stop));
  }

  /** Drains the node as its settings say, and stops all parts in reverse order. */
  @Override
  public synchronized void close() {
    watch.ifPresent(FolderWatch::lookNow);
    try (var slowStop = new SlowStopLog(SLOW_STOP, LOG::info)) {
      while (!running.isEmpty()) {
        var part = running.pop();
        slowStop.begin(part.name);
        if (!leavingHome) {
          stop(part);
        } else if (!abandoned.stop(() -> stop(part), part.holdsDrives())) {
          LOG.warn("{} does not stop; going on without it", part.name);
        }
      }
    }
  }

  private static void stop(Running part) {
    try {
      part.stop.close();
    } catch (Exception failed) {
      LOG.warn("{} did not stop cleanly: {}", part.name, Reason.of(failed));
    }
  }
}
