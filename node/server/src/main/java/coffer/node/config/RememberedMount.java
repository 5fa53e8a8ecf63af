package coffer.node.config;

import coffer.durable.DurableFile;
import coffer.durable.FolderOwner;
import coffer.stage.Reason;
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
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The {@link Mount} that a data folder, or a folder with backups, was last seen on. The host folder
 * keeps it. That tells a disk which is not mounted from a folder which somebody has deleted to
 * begin anew. Methods block.
 */
public final class RememberedMount {
  private static final Logger LOG = LoggerFactory.getLogger(RememberedMount.class);

  private final Path host;
  private final Path folder;
  private final Path file;
  private final Probe probe;

  interface Probe {
    Mount of(Path folder) throws IOException;
  }

  private RememberedMount(Path host, Path folder, Probe probe) {
    this.host = host;
    this.folder = folder;
    this.probe = probe;
    var hash = Hashes.sha256().digest(folder.toString().getBytes(StandardCharsets.UTF_8));
    file = host.resolve("paths").resolve(HexFormat.of().formatHex(hash, 0, 16)).resolve("mount");
  }

  /** Empty without a host folder apart from this folder. */
  public static Optional<RememberedMount> of(HostFolder host, Path folder) {
    return of(host, folder, Mount::of);
  }

  static Optional<RememberedMount> of(HostFolder host, Path folder, Probe probe) {
    var absolute = folder.toAbsolutePath().normalize();
    return host.location()
        .filter(location -> !location.startsWith(absolute))
        .map(location -> new RememberedMount(location, absolute, probe));
  }

  /** The file in the host folder that names the store at this path. */
  Path clusterIdFile() {
    return file.resolveSibling("cluster-id");
  }

  /**
   * For a backup, which may fill a new disk, but not the mount point of a missing one.
   *
   * @throws StartException with the way out
   */
  public void requireForBackup() {
    requireMounted("the backups in " + folder + " were", file);
  }

  /**
   * @param subject how the refusal begins
   * @param decisive the file whose deletion ends the refusal
   */
  void requireMounted(String subject, Path decisive) {
    if (isUnmounted()) {
      throw new StartException(
          ("%s on a disk that was mounted at %s, and none is mounted there now. Mount it or a new"
                  + " one, and try again; nothing was written. To go on without a disk there,"
                  + " delete %s")
              .formatted(subject, recorded().orElseThrow().point(), decisive));
    }
  }

  boolean isUnmounted() {
    return recorded().filter(now()::isBeneath).isPresent();
  }

  /** An empty mount point may be that of another disk, or of a volume that was made anew. */
  boolean wasDeleted() {
    var mount = now();
    return recorded().equals(Optional.of(mount))
        && !mount.point().equals(HostFolder.resolved(folder));
  }

  private Mount now() {
    try {
      return probe.of(folder);
    } catch (IOException failed) {
      // Like a missing disk, so that a mirror can take over, and no new store is made.
      return new Mount(Path.of("/"), "unreadable");
    }
  }

  private Optional<Mount> recorded() {
    try {
      var lines = Files.readAllLines(file);
      return lines.size() < 2
          ? Optional.empty()
          : Optional.of(new Mount(Path.of(lines.get(1)), lines.getFirst()));
    } catch (IOException | InvalidPathException missingOrDamaged) {
      return Optional.empty();
    }
  }

  /** Records the mount of a folder with backups, if the host folder can be written. */
  public void remember() {
    try {
      keepMount();
      var parent = file.resolveSibling("");
      for (var made : List.of(parent.resolveSibling(""), parent, file)) {
        FolderOwner.giveToOwnerOf(host, made);
      }
    } catch (IOException failed) {
      LOG.debug("cannot write {}: {}", file, Reason.of(failed));
    }
  }

  /** Records the mount of a data folder, and then its store. */
  void rememberWith(String clusterId) throws IOException {
    keepMount();
    keep(clusterIdFile(), clusterId + "\n");
  }

  private void keepMount() throws IOException {
    var mount = probe.of(folder);
    DurableFile.createFolders(file.resolveSibling(""));
    keep(file, String.join("\n", List.of(mount.kind(), mount.point().toString(), folder + "\n")));
  }

  private static void keep(Path file, String text) throws IOException {
    var content = text.getBytes(StandardCharsets.UTF_8);
    if (!Files.exists(file) || !Arrays.equals(Files.readAllBytes(file), content)) {
      DurableFile.replace(file, content);
    }
  }
}
