package coffer.accidents;

import coffer.admin.AdminException;
import coffer.admin.AdminRoute;
import coffer.node.admin.AdminClient;
import coffer.node.admin.StatusRoutes;
import coffer.node.admin.storage.DriveAnswer;
import coffer.node.admin.storage.DriveRoutes;
import coffer.node.admin.storage.LayoutRoutes;
import coffer.node.cli.drive.DriveTable;
import coffer.node.cluster.status.ClusterStatus;
import coffer.node.cluster.status.StatusPage;
import coffer.node.config.NodeConfiguration;
import coffer.node.config.NodeOptions;
import coffer.node.config.StartException;
import coffer.node.peer.FolderSocket;
import coffer.node.peer.placement.PieceId;
import coffer.node.start.Node;
import coffer.node.storage.drive.DriveStatus;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;

/** A standalone node in this JVM, with its disks, as its operator sees it. For one thread. */
final class Server implements AutoCloseable {
  static final String KEY = "AKIDROOTEXAMPLE";
  static final String SECRET = "a-secret-of-the-tests/0123456789+abcdef";
  private static final Duration WAIT_MAX = Duration.ofSeconds(60);

  final List<Disk> disks = new ArrayList<>();
  int minRedundancy;

  private final Path folder;
  private final AtomicBoolean restartWanted = new AtomicBoolean();
  private Node.Started running;
  private int names;

  Server(Path folder) throws IOException {
    this.folder = folder;
    Mounts.tmpfs(folder, "size=1m");
  }

  /** A disk that is not in the server. */
  Disk spareDisk() throws IOException {
    return new Disk(Files.createTempDirectory(folder, "disk"));
  }

  /** The first is the data folder. */
  Path newBay() {
    return folder.resolve("bay" + names++);
  }

  Disk addDisk(Path bay) throws IOException {
    var disk = spareDisk();
    disk.addFolder(bay);
    disks.add(disk);
    return disk;
  }

  Path data() {
    return folder.resolve("bay0");
  }

  NodeConfiguration settings() throws IOException {
    var file =
        Files.writeString(
            folder.resolve("coffer.conf"),
            """
            lifecycle { garbage-grace = 200ms, garbage-interval = 100ms, quarantine = 300ms }
            min-redundancy = %d
            """
                .formatted(minRedundancy));
    var drives =
        disks.stream()
            .flatMap(disk -> disk.bays.stream())
            .filter(bay -> !bay.equals(data()))
            .sorted()
            .map(bay -> "--drive=" + bay);
    var options =
        Stream.concat(Stream.of("--data=" + data(), "--port=0", "--config=" + file), drives);
    return NodeConfiguration.of(
        NodeOptions.parse(options.toArray(String[]::new)),
        Map.of("COFFER_ROOT_ACCESS_KEY_ID", KEY, "COFFER_ROOT_SECRET_ACCESS_KEY", SECRET));
  }

  /** Starts it if it is stopped, or has asked for a restart. */
  private Node.Started node() throws IOException {
    if (restartWanted.get()) {
      stop();
    }
    if (running == null) {
      running = Node.start(settings(), Clock.systemUTC(), () -> restartWanted.set(true));
    }
    return running;
  }

  /** False if the node refuses to start. */
  boolean starts() throws IOException {
    try {
      node();
      return true;
    } catch (StartException refused) {
      return false;
    }
  }

  void stop() {
    if (running != null) {
      running.node().close();
      running = null;
    }
    restartWanted.set(false);
  }

  /** The bay that the node runs from. */
  Path home() throws IOException {
    var home = node().node().folder();
    return home.endsWith("mirror") ? home.getParent() : home;
  }

  URI endpoint() throws IOException {
    return URI.create("http://127.0.0.1:" + node().port());
  }

  AdminClient connect() throws Exception {
    await("the node's socket", () -> FolderSocket.ADMIN.isServed(node().node().folder()));
    return AdminClient.ofFolder(node().node().folder());
  }

  <I, O> O call(AdminRoute<I, O> route, I input) throws Exception {
    try (var node = connect()) {
      return node.call(route, input);
    }
  }

  /** Whether the node carries out an operation, which its state may forbid. */
  <I> boolean accepts(AdminRoute<I, ?> route, I input) throws Exception {
    try {
      call(route, input);
      return true;
    } catch (AdminException refused) {
      if (refused.status() != 409 && refused.status() != 404) {
        throw refused;
      }
      return false;
    }
  }

  ClusterStatus status() throws Exception {
    return call(StatusRoutes.STATUS, AdminRoute.NONE);
  }

  /** Whether a new plan would change nothing. */
  boolean hasPlannedLayout() throws Exception {
    var plan = new LayoutRoutes.Plan(null, List.of(), List.of());
    return !accepts(LayoutRoutes.PLAN, plan) || !call(LayoutRoutes.PLAN, plan).changed();
  }

  List<DriveAnswer.Drive> drives() throws Exception {
    return call(DriveRoutes.LIST, AdminRoute.NONE).drives();
  }

  List<DriveAnswer.Drive> drivesOf(Disk disk) throws Exception {
    return drives().stream().filter(drive -> disk.bays.contains(Path.of(drive.folder()))).toList();
  }

  /** Waits until the node has noticed which disks are plugged in. */
  void awaitDisks() throws Exception {
    var plugged =
        disks.stream().filter(Disk::isPlugged).flatMap(disk -> disk.bays.stream()).toList();
    await(
        "the drives " + plugged,
        () ->
            drives().stream()
                .allMatch(
                    drive ->
                        drive.is(DriveStatus.State.DRAINED)
                            || drive.outOfService() != plugged.contains(Path.of(drive.folder()))));
  }

  /** The first status that knows what can fail. */
  ClusterStatus counted() throws Exception {
    var last = new AtomicReference<ClusterStatus>();
    await(
        "the count of the blobs",
        () -> {
          last.set(status());
          return last.get().canFail().now() != null;
        });
    return last.get();
  }

  static void await(String what, Callable<Boolean> reached) throws Exception {
    long start = System.nanoTime();
    while (!reached.call()) {
      long waited = System.nanoTime() - start;
      if (waited > WAIT_MAX.toNanos()) {
        throw new AssertionError("waited in vain for " + what);
      }
      LockSupport.parkNanos(Math.clamp(waited / 5, 20_000_000, 500_000_000));
    }
  }

  /** For the report of a failure. */
  String describe() {
    try {
      var pieces = new StringBuilder();
      for (var disk : disks) {
        pieces.append(
            "%s has %s\n".formatted(disk, disk.pieces().stream().map(PieceId::text).toList()));
      }
      return pieces
          + (running == null
              ? "the node is stopped"
              : StatusPage.text(status()) + DriveTable.of(drives(), ""));
    } catch (Exception | AssertionError silent) {
      return "no status: " + silent;
    }
  }

  @Override
  public void close() throws IOException {
    stop();
    Mounts.detach(folder);
    Files.delete(folder);
  }
}
