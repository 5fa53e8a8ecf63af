package coffer.node.config;

import coffer.node.config.MountTable.Entry;
import coffer.stage.Reason;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** The rules that keep a root key out of folders which end with a container. */
final class ContainerVolumes {
  /** The image sets this property. */
  private static final String IN_CONTAINER = "coffer.container";

  /** As Docker and Podman name them, and as containerd and CRI-O do for an image's VOLUME. */
  private static final Pattern ANONYMOUS =
      Pattern.compile("/[0-9a-f]{64}/(_data|volumes/[^/]+|userdata/mounts)(/|$)");

  private static final String WAY_OUT =
      """
      Give the container a second volume with a name, or a folder of the machine, at /keys:
        docker run -v coffer:/data -v coffer-keys:/keys coffer
      An existing store keeps its data, and moves its key there. With COFFER_ROOT_PASSPHRASE, or a \
      secret as root-key-file, a new store needs no such volume\
      """;

  private final MountTable table;

  ContainerVolumes(MountTable table) {
    this.table = table;
  }

  private static ContainerVolumes ofThisProcess() {
    try {
      return new ContainerVolumes(MountTable.read());
    } catch (IOException failed) {
      throw new StartException(
          "cannot tell whether the host folder outlives the container: " + Reason.of(failed));
    }
  }

  private static boolean isOverlay(Entry mount) {
    return mount.type().contains("overlay");
  }

  private static boolean isMemory(Entry mount) {
    return mount.type().equals("tmpfs") || mount.type().equals("ramfs");
  }

  /** What makes a mount end with the container or its pod, if anything does. */
  private static Optional<String> transience(Entry mount) {
    if (isOverlay(mount)) {
      return Optional.of("on an overlay file system");
    }
    if (isMemory(mount)) {
      return Optional.of("only in memory");
    }
    var root = mount.root().toString();
    if (root.contains("/kubernetes.io~empty-dir/")) {
      return Optional.of("on an emptyDir");
    }
    return ANONYMOUS.matcher(root).find()
        ? Optional.of("on a volume without a name")
        : Optional.empty();
  }

  /** Does as {@link #requireLasting}, if this process runs in Coffer's image. */
  static void requireOfThisProcess(Path host, List<Path> drives, String content) {
    if (Boolean.getBoolean(IN_CONTAINER)) {
      ofThisProcess()
          .requireLasting(
              HostFolder.resolved(host),
              drives.stream().map(HostFolder::resolved).toList(),
              content);
    }
  }

  /** Does as {@link #requireOutlasting}. Coffer's image has the stricter check. */
  static void requireOfDefault(Path host, Path data) {
    ofThisProcess().requireOutlasting(HostFolder.resolved(host), HostFolder.resolved(data));
  }

  /**
   * For any container or machine. Both paths are absolute, and without links.
   *
   * @throws StartException if the data would outlive the key in the host folder
   */
  void requireOutlasting(Path host, Path data) {
    var transience = transience(table.entryOf(host));
    var ofData = table.entryOf(data);
    // An engine gives a volume without a name, or an emptyDir, to the container's successor.
    boolean endsToo =
        isOverlay(ofData) || isMemory(ofData) || transience(ofData).equals(transience);
    if (transience.isPresent() && !endsToo) {
      throw new StartException(
          ("the root key would end with this container or boot, and the data in %s would not: the"
                  + " host folder %s is %s. Name a folder that lasts, apart from the data, with"
                  + " --host-folder, COFFER_HOST_FOLDER or the setting host-folder. If this one"
                  + " does last, name it")
              .formatted(data, host, transience.get()));
    }
  }

  /**
   * All paths are absolute, and without links.
   *
   * @param content what the host folder must keep, for the message
   * @throws StartException unless the host folder is on a lasting volume that has no drive
   */
  void requireLasting(Path host, List<Path> drives, String content) {
    var volume = table.entryOf(host);
    var transience =
        volume.point().getParent() == null ? Optional.of("on no volume") : transience(volume);
    if (transience.isPresent()) {
      throw new StartException(
          "%s would end with this container, since the host folder %s is %s. %s"
              .formatted(content, host, transience.get(), WAY_OUT));
    }
    for (var drive : drives) {
      if (table.entryOf(drive).includes(volume)) {
        throw new StartException(
            "the host folder %s is on the same volume as %s, and would leave the machine with it. %s"
                .formatted(host, drive, WAY_OUT));
      }
    }
  }
}
