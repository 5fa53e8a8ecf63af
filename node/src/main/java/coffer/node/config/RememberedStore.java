package coffer.node.config;

import coffer.kms.durable.DurableFile;
import coffer.kms.durable.FolderOwner;
import coffer.kms.stage.Reason;
import coffer.store.checksum.Hashes;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The store that was last served at the path of a data folder. The host folder has a {@link
 * ClusterIdFile} for each such path, and beside it the folder's {@link Mount}. That tells a disk
 * which is not mounted from a folder which somebody has deleted to begin anew. For the path of a
 * folder with backups it has only the mount. Methods block.
 */
@NullMarked
public final class RememberedStore {
  private static final Logger LOG = LoggerFactory.getLogger(RememberedStore.class);

  private final Path data;

  /** Empty without a host folder apart from the data. */
  private final Optional<Path> idFile;

  private final NodeConfiguration given;
  private final Optional<ClusterIdFile> named;
  private final Probe probe;
  private Optional<ClusterIdFile> decisive;
  private NodeSettings expected;

  interface Probe {
    Mount of(Path folder) throws IOException;
  }

  public RememberedStore(NodeConfiguration configuration) {
    this(configuration, Optional.empty(), Mount::of);
  }

  /** With the file of {@code --cluster-id-file}, if the options name one. */
  public RememberedStore(NodeConfiguration configuration, NodeOptions options) {
    this(configuration, options.clusterIdFile(), Mount::of);
  }

  RememberedStore(NodeConfiguration configuration, Optional<ClusterIdFile> named, Probe probe) {
    this(configuration, configuration.settings().data(), named, probe);
  }

  /** For a folder with backups, in place of the data folder. */
  public static RememberedStore ofBackups(NodeConfiguration configuration, Path place) {
    return new RememberedStore(configuration, place, Optional.empty(), Mount::of);
  }

  RememberedStore(
      NodeConfiguration configuration, Path folder, Optional<ClusterIdFile> named, Probe probe) {
    given = configuration;
    this.named = named;
    decisive = named;
    expected = configuration.settings();
    this.probe = probe;
    data = folder.toAbsolutePath().normalize();
    var hash = Hashes.sha256().digest(data.toString().getBytes(StandardCharsets.UTF_8));
    var name = HexFormat.of().formatHex(hash, 0, 16);
    idFile =
        configuration
            .hostFolder()
            .location()
            .filter(host -> !host.startsWith(data))
            .map(host -> host.resolve("paths").resolve(name).resolve("cluster-id"));
  }

  /**
   * Returns the configuration with the remembered store as its {@code --cluster-id}, unless the
   * folder may get another.
   *
   * @throws StartException as {@link #requireMounted} does, for a node that joins a cluster
   */
  public NodeConfiguration configuration() {
    var settings = given.settings();
    if (settings.cluster().flatMap(ClusterSettings::join).isPresent()) {
      requireMounted();
    } else if (settings.store().isEmpty() && idFile.filter(Files::exists).isPresent()) {
      // The operator's own file is deleted to get a new store, and that must be enough.
      if (named.isPresent() || DataFolder.exists(data) ? isUnmounted() : !wasDeleted()) {
        decisive = idFile.map(ClusterIdFile::new);
        expected = settings.withStore(decisive.orElseThrow().read(data));
      }
    }
    return given.with(expected);
  }

  /**
   * Opens or creates the store with the {@link #configuration}, and records it. A refusal names the
   * file that has caused it.
   *
   * @param home the folder with the store's identity, which may be a mirror
   */
  public <T> T open(Supplier<T> opening, Function<T, Path> home) {
    T opened;
    try {
      opened = opening.get();
    } catch (StartException refusal) {
      throw decisive.map(file -> file.explained(refusal, expected)).orElse(refusal);
    }
    named.ifPresent(file -> file.remember(home.apply(opened)));
    remember();
    return opened;
  }

  /**
   * For a join or a restore, which may fill a new disk, but not the mount point of a missing one.
   *
   * @throws StartException with the way out
   */
  public void requireMounted() {
    if (!DataFolder.exists(data) && idFile.filter(Files::exists).isPresent() && isUnmounted()) {
      throw new StartException(
          ("the data folder %s was on a disk that was mounted at %s, and none is mounted there now."
                  + " Mount it or a new one, and try again; nothing was written. To go on without"
                  + " a disk there, delete %s")
              .formatted(data, recorded().orElseThrow().point(), idFile.orElseThrow()));
    }
  }

  /**
   * For a backup, which may fill a new disk, but not the mount point of a missing one.
   *
   * @throws StartException with the way out
   */
  public void requireBackupsMounted() {
    if (idFile.isPresent() && isUnmounted()) {
      throw new StartException(
          ("the backups in %s were on a disk that was mounted at %s, and none is mounted there now."
                  + " Mount it or a new one, and try again; nothing was written. To go on without"
                  + " a disk there, delete %s")
              .formatted(data, recorded().orElseThrow().point(), mountFile()));
    }
  }

  /** Records the mount of a folder with backups, if the host folder can be written. */
  public void rememberBackups() {
    if (idFile.isEmpty()) {
      return;
    }
    try {
      keepMount();
      var folder = mountFile().resolveSibling("");
      for (var made : List.of(folder.resolveSibling(""), folder, mountFile())) {
        FolderOwner.giveToOwnerOf(given.hostFolder().path(), made);
      }
    } catch (IOException failed) {
      LOG.debug("cannot write {}: {}", mountFile(), Reason.of(failed));
    }
  }

  private Path mountFile() {
    return idFile.orElseThrow().resolveSibling("mount");
  }

  private boolean isUnmounted() {
    return recorded().filter(now()::isBeneath).isPresent();
  }

  /** An empty mount point may be that of another disk, or of a volume that was made anew. */
  private boolean wasDeleted() {
    var mount = now();
    return recorded().equals(Optional.of(mount))
        && !mount.point().equals(HostFolder.resolved(data));
  }

  private Mount now() {
    try {
      return probe.of(data);
    } catch (IOException failed) {
      // Like a missing disk, so that a mirror can take over, and no new store is made.
      return new Mount(Path.of("/"), "unreadable");
    }
  }

  private Optional<Mount> recorded() {
    try {
      var lines = Files.readAllLines(mountFile());
      return lines.size() < 2
          ? Optional.empty()
          : Optional.of(new Mount(Path.of(lines.get(1)), lines.getFirst()));
    } catch (IOException | InvalidPathException missingOrDamaged) {
      return Optional.empty();
    }
  }

  /** Records the store in the data folder, if that is there. A failure is logged. */
  public void remember() {
    if (idFile.isEmpty() || !DataFolder.exists(data)) {
      return;
    }
    var file = idFile.get();
    try {
      var id = DataFolder.clusterIdOf(data) + "\n";
      keepMount();
      keep(file, id);
    } catch (IOException | StartException failed) {
      LOG.error(
          "cannot write {} ({}): without --cluster-id, a start without the disk of {} would create"
              + " a new store",
          file,
          Reason.of(failed),
          data);
    }
  }

  private void keepMount() throws IOException {
    var mount = probe.of(data);
    DurableFile.createFolders(mountFile().resolveSibling(""));
    keep(
        mountFile(),
        String.join("\n", List.of(mount.kind(), mount.point().toString(), data + "\n")));
  }

  private static void keep(Path file, String text) throws IOException {
    var content = text.getBytes(StandardCharsets.UTF_8);
    if (!Files.exists(file) || !Arrays.equals(Files.readAllBytes(file), content)) {
      DurableFile.replace(file, content);
    }
  }
}
