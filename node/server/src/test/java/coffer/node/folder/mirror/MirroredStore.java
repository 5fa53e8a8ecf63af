package coffer.node.folder.mirror;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.node.config.DataFolder;
import coffer.node.config.HostFolder;
import coffer.node.config.NodeConfiguration;
import coffer.node.config.NodeOptions;
import coffer.node.config.StartException;
import coffer.node.folder.host.HostSecrets;
import coffer.node.index.checkpoint.MirroredGroup;
import coffer.node.index.database.IndexRows;
import coffer.node.index.log.standalone.StandaloneLogs;
import coffer.node.index.row.RowChanges;
import coffer.node.index.row.RowKeys;
import coffer.node.runtime.DiskAccess;
import coffer.node.runtime.Folders;
import coffer.node.storage.drive.DriveTimeouts;
import coffer.worker.Workers;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/** Keys, log and index of a node with its mirrors, without actors and blobs. */
final class MirroredStore implements AutoCloseable {
  private static final DriveTimeouts USUAL = DriveTimeouts.USUAL;
  private static final DriveTimeouts TIMEOUTS =
      new DriveTimeouts(
          Duration.ofMillis(30),
          USUAL.probe(),
          USUAL.stall(),
          USUAL.answer(),
          USUAL.hung(),
          USUAL.home());

  final Home home;
  final Mirrors mirrors;
  final IndexRows region;
  final AtomicBoolean restarted = new AtomicBoolean();

  /** Drives that are not in it serve. */
  final Map<Path, MirrorDrive.Use> uses = new ConcurrentHashMap<>();

  private final NodeConfiguration settings;
  private final DataFolder folder;
  private final IndexRows zone;
  private final StandaloneLogs logs;

  /** The settings for the folders {@code d0}, the data folder, to {@code d<count - 1>}. */
  static NodeConfiguration settings(Path root, int count) {
    var words = new ArrayList<>(List.of("--data", root.resolve("d0").toString()));
    words.addAll(List.of("--host-folder", host(root).path().toString()));
    for (int drive = 1; drive < count; drive++) {
      words.addAll(List.of("--drive", root.resolve("d" + drive).toString()));
    }
    return NodeConfiguration.of(NodeOptions.parsePlain(words).orElseThrow(), Map.of());
  }

  static HostFolder host(Path root) {
    return HostFolder.at(root.resolveSibling("host"));
  }

  static MirroredStore create(Path root, int count) throws IOException {
    for (int drive = 0; drive < count; drive++) {
      Files.createDirectories(root.resolve("d" + drive).resolve("chunks"));
    }
    return new MirroredStore(settings(root, count));
  }

  /** Drives whose folders do not exist are out of service. */
  MirroredStore(NodeConfiguration settings) {
    this.settings = settings;

    home = Home.choose(settings, Set.of(), TIMEOUTS);
    folder = DataFolder.open(path(), settings.zone());
    new HostSecrets(settings, folder).openKey().close();
    try {
      home.begin(true);
    } catch (StartException refused) {
      folder.close();
      home.close();
      throw refused;
    }
    region = new IndexRows(path().resolve("index/region"));
    zone = new IndexRows(path().resolve("index/zone"));
    var groups = Map.of("region", region, "zone", zone);
    logs = StandaloneLogs.open(path().resolve("raft"), groups, DiskAccess.DIRECT);
    int wanted = settings.drives().size() < 3 ? 1 : 2;
    mirrors =
        Mirrors.start(
            home,
            new Mirrors.Source(
                groups.entrySet().stream()
                    .map(of -> new MirroredGroup(logs.replicatedLog(of.getKey()), of.getValue()))
                    .toList(),
                false,
                this::drives,
                () -> wanted,
                _ -> restarted.set(true)),
            new Workers());
  }

  private List<MirrorDrive> drives() {

    var all = new ArrayList<>(List.of(settings.data()));
    all.addAll(settings.drives());
    return all.stream()
        .map(
            path ->
                new MirrorDrive(
                    path,
                    path.equals(settings.data()),
                    Files.exists(path)
                        ? uses.getOrDefault(path, MirrorDrive.Use.SERVING)
                        : MirrorDrive.Use.OUT))
        .toList();
  }

  /** The folder that it runs from. */
  Path path() {
    return home.settings().data();
  }

  private static byte[] key(String name) {
    return RowKeys.keyRing(name);
  }

  void put(String name) {
    var entry = region.entry(new RowChanges().put(key(name), name.getBytes(UTF_8)));
    logs.replicatedLog("region").propose(1, entry).toCompletableFuture().join();
  }

  boolean has(String name) {
    return region.read(view -> view.get(key(name)).isPresent());
  }

  List<Path> current() {
    return mirrors.status().current();
  }

  static void await(BooleanSupplier condition) {
    long deadline = System.nanoTime() + Duration.ofSeconds(30).toNanos();
    while (!condition.getAsBoolean()) {
      assertTrue(System.nanoTime() - deadline < 0, "timed out");
      LockSupport.parkNanos(5_000_000);
    }
  }

  static void copy(Path from, Path to) throws IOException {
    Folders.delete(to);
    try (var files = Files.walk(from)) {
      for (var file : files.toList()) {
        Files.copy(
            file,
            to.resolve(from.relativize(file)),
            StandardCopyOption.COPY_ATTRIBUTES,
            LinkOption.NOFOLLOW_LINKS);
      }
    }
  }

  /**
   * Leaves the files below {@code root} and in the host folder as a kill of the idle process would.
   */
  void kill(Path root) throws IOException {
    var image = root.resolveSibling("image");
    var hostImage = root.resolveSibling("host-image");
    copy(root, image);
    copy(host(root).path(), hostImage);
    close();
    copy(hostImage, host(root).path());
    Folders.delete(root);
    Files.move(image, root);
  }

  @Override
  public void close() {
    mirrors.close();
    logs.close();
    region.close();
    zone.close();
    folder.close();
    home.close();
  }
}
