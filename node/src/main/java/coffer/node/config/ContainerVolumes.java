package coffer.node.config;

import coffer.kms.stage.Reason;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** The mount table, which tells whether a folder outlives the container of this process. */
final class ContainerVolumes {
  /** The image sets this property. */
  private static final String IN_CONTAINER = "coffer.container";

  private static final Path TABLE = Path.of("/proc/self/mountinfo");
  private static final Pattern ESCAPE = Pattern.compile("\\\\([0-7]{3})");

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

  /**
   * @param root the folder of the file system that is mounted
   * @param point where it is mounted
   */
  private record Mount(String device, Path root, Path point, String type) {
    /** Parses a line as proc_pid_mountinfo(5) describes it. */
    static Mount of(String line) {
      var fields = List.of(line.split(" "));
      var type = fields.get(fields.indexOf("-") + 1);
      return new Mount(fields.get(2), path(fields.get(3)), path(fields.get(4)), type);
    }

    private static Path path(String field) {
      return Path.of(
          ESCAPE
              .matcher(field)
              .replaceAll(code -> "\\" + Character.toString(Integer.parseInt(code.group(1), 8))));
    }

    boolean isOverlay() {
      return type.contains("overlay");
    }

    boolean isMemory() {
      return type.equals("tmpfs") || type.equals("ramfs");
    }

    /** What makes it end with the container or its pod, if anything does. */
    Optional<String> transience() {
      if (isOverlay()) {
        return Optional.of("on an overlay file system");
      }
      if (isMemory()) {
        return Optional.of("only in memory");
      }
      if (root.toString().contains("/kubernetes.io~empty-dir/")) {
        return Optional.of("on an emptyDir");
      }
      return ANONYMOUS.matcher(root.toString()).find()
          ? Optional.of("on a volume without a name")
          : Optional.empty();
    }

    /** Whether whoever has this volume has the other one too. */
    boolean includes(Mount other) {
      return device.equals(other.device) && other.root.startsWith(root);
    }
  }

  private final List<Mount> mounts;

  ContainerVolumes(List<String> table) {
    mounts = table.stream().map(Mount::of).toList();
  }

  /** Does as {@link #requireLasting}, if this process runs in Coffer's image. */
  static void requireOfThisProcess(Path host, List<Path> drives, String content) {
    if (Boolean.getBoolean(IN_CONTAINER)) {
      new ContainerVolumes(table())
          .requireLasting(
              HostFolder.resolved(host),
              drives.stream().map(HostFolder::resolved).toList(),
              content);
    }
  }

  /**
   * Does as {@link #requireOutlasting} where there is a mount table. Coffer's image has the
   * stricter check.
   */
  static void requireOfDefault(Path host, Path data) {
    if (Files.isReadable(TABLE)) {
      new ContainerVolumes(table())
          .requireOutlasting(HostFolder.resolved(host), HostFolder.resolved(data));
    }
  }

  /**
   * For any container or machine. Both paths are absolute, and without links.
   *
   * @throws StartException if the data would outlive the key in the host folder
   */
  void requireOutlasting(Path host, Path data) {
    var transience = mountOf(host).transience();
    var ofData = mountOf(data);
    // An engine gives a volume without a name, or an emptyDir, to the container's successor.
    boolean endsToo =
        ofData.isOverlay() || ofData.isMemory() || ofData.transience().equals(transience);
    if (transience.isPresent() && !endsToo) {
      throw new StartException(
          ("the root key would end with this container or boot, and the data in %s would not: the"
                  + " host folder %s is %s. Name a folder that lasts, apart from the data, with"
                  + " --host-folder, COFFER_HOST_FOLDER or the setting host-folder. If this one"
                  + " does last, name it")
              .formatted(data, host, transience.get()));
    }
  }

  private static List<String> table() {
    try {
      // The JVM of the image has no locale, and then takes only ASCII for paths.
      return Files.readString(TABLE, StandardCharsets.ISO_8859_1)
          .replaceAll("\\P{ASCII}", "_")
          .lines()
          .toList();
    } catch (IOException failed) {
      throw new StartException(
          "cannot tell whether the host folder outlives the container: " + Reason.of(failed));
    }
  }

  /**
   * All paths are absolute, and without links.
   *
   * @param content what the host folder must keep, for the message
   * @throws StartException unless the host folder is on a lasting volume that has no drive
   */
  void requireLasting(Path host, List<Path> drives, String content) {
    var volume = mountOf(host);
    var transience =
        volume.point().getParent() == null ? Optional.of("on no volume") : volume.transience();
    if (transience.isPresent()) {
      throw new StartException(
          "%s would end with this container, since the host folder %s is %s. %s"
              .formatted(content, host, transience.get(), WAY_OUT));
    }
    for (var drive : drives) {
      if (mountOf(drive).includes(volume)) {
        throw new StartException(
            "the host folder %s is on the same volume as %s, and would leave the machine with it. %s"
                .formatted(host, drive, WAY_OUT));
      }
    }
  }

  /** Does as {@link #boundAt} where the mount table can be read. */
  static Optional<Path> bindPointOf(Path folder) {
    try {
      return new ContainerVolumes(table()).boundAt(folder);
    } catch (StartException noTable) {
      return Optional.empty();
    }
  }

  /**
   * Returns the nearest point at or above a folder at which another folder of the same file system
   * is mounted. A folder that is bound to itself, as systemd does for a service, hides nothing and
   * does not count. The path is absolute, and without links.
   */
  Optional<Path> boundAt(Path folder) {
    var mount = mountOf(folder);
    var parent = mount.point().getParent();
    if (parent == null) {
      return Optional.empty();
    }
    var outer = mountOf(parent);
    if (!outer.device().equals(mount.device())) {
      return Optional.empty();
    }
    var hidden = outer.root().resolve(outer.point().relativize(mount.point()));
    return hidden.equals(mount.root()) ? boundAt(parent) : Optional.of(mount.point());
  }

  /** Of several mounts at one point, the last hides the others. */
  private Mount mountOf(Path folder) {
    return mounts.reversed().stream()
        .filter(mount -> folder.startsWith(mount.point()))
        .max(Comparator.comparingInt(mount -> mount.point().getNameCount()))
        // The table of a process in a chroot may lack its root.
        .orElseGet(() -> new Mount("", Path.of("/"), Path.of("/"), ""));
  }
}
