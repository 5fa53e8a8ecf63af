package coffer.lab.cluster;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.lang.foreign.Arena;
import java.lang.foreign.ValueLayout;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * The disk of a node: a plain folder, or an ext4 image of limited size, if the rig may mount one.
 * Images can be filled and can lose power.
 */
public final class NodeDisk implements AutoCloseable {
  /** {@code EXT4_IOC_SHUTDOWN}; XFS uses the same number. */
  private static final long SHUTDOWN = 0x8004587dL;

  /** Does not flush the journal: data that was not synced is lost. */
  private static final int SHUTDOWN_NO_LOG_FLUSH = 2;

  private static final int MIB = 1 << 20;

  private static final int FILL_ATTEMPTS = 5;

  /** Free space that remains on a full disk, less than any single write of a node. */
  private static final long REMAINING_BYTES = 64 << 10;

  private final Path image;
  private final Path mount;
  private final boolean mounted;
  private volatile boolean frozen;

  private NodeDisk(Path image, Path mount, boolean mounted) {
    this.image = image;
    this.mount = mount;
    this.mounted = mounted;
  }

  /** Returns the reason why disk images cannot be mounted; empty if they can. */
  static String obstacle(Path folder) {
    var probe = folder.resolve("probe");
    try (var disk = mounted(probe, 16)) {
      Files.writeString(disk.data(), "writable");
      return "";
    } catch (IOException failed) {
      var message = String.valueOf(failed.getMessage());
      return "cannot mount a disk image: " + message.lines().findFirst().orElse("");
    } finally {
      try {
        Files.deleteIfExists(probe);
        Files.deleteIfExists(folder.resolve("probe.image"));
      } catch (IOException left) {
        // An empty folder remains in the run's folder.
      }
    }
  }

  static NodeDisk folder(Path path) throws IOException {
    Files.createDirectories(path);
    return new NodeDisk(path, path, false);
  }

  static NodeDisk mounted(Path mount, int mebibytes) throws IOException {
    Files.createDirectories(mount);
    var image = mount.resolveSibling(mount.getFileName() + ".image");
    try (var file = new RandomAccessFile(image.toFile(), "rw")) {
      file.setLength((long) mebibytes * MIB);
    }
    SystemCommand.run("mkfs.ext4", "-q", "-F", "-m", "0", image.toString());
    var disk = new NodeDisk(image, mount, true);
    disk.mount();
    return disk;
  }

  private void mount() throws IOException {
    SystemCommand.run("mount", "-o", "loop,noatime", image.toString(), mount.toString());
  }

  private void unmount() throws IOException {
    SystemCommand.run("umount", mount.toString());
  }

  public Path data() {
    return mount.resolve("data");
  }

  /** Whether the disk is an image, which {@link #fill} and {@link #losePower} need. */
  public boolean bounded() {
    return mounted;
  }

  /** Fills the disk; if that fails, the space is freed again. */
  public NodeNetwork.Undo fill() throws IOException {
    var ballast = mount.resolve("ballast");
    for (int attempt = 1; ; attempt++) {
      var free = Files.getFileStore(mount).getUsableSpace() - REMAINING_BYTES;
      try {
        if (free > 0) {
          SystemCommand.run("fallocate", "-l", Long.toString(free), ballast.toString());
        }
        return () -> Files.deleteIfExists(ballast);
      } catch (IOException overtaken) {
        // The node writes meanwhile, and space allocated before the failure would remain.
        Files.deleteIfExists(ballast);
        if (attempt == FILL_ATTEMPTS) {
          throw overtaken;
        }
      }
    }
  }

  /** Lets all writes wait until that is undone. A process that waits cannot be killed. */
  public NodeNetwork.Undo freeze() throws IOException {
    frozen = true;
    SystemCommand.run("fsfreeze", "--freeze", mount.toString());
    return this::thaw;
  }

  /** Lets a frozen disk go on, so that its node can be killed. */
  void thaw() {
    if (frozen) {
      SystemCommand.succeeds("fsfreeze", "--unfreeze", mount.toString());
      frozen = false;
    }
  }

  /** Fails all further writes; data that was not synced is lost after {@link #powerOn}. */
  public void losePower() throws IOException {
    int file = SystemCalls.open(mount.toString(), SystemCalls.O_RDONLY);
    try (var arena = Arena.ofConfined()) {
      var flags = arena.allocateFrom(ValueLayout.JAVA_INT, SHUTDOWN_NO_LOG_FLUSH);
      SystemCalls.ioctl(file, SHUTDOWN, flags);
    } finally {
      SystemCalls.close(file);
    }
  }

  /** Mounts the disk again; no process may have files open on it. */
  public void powerOn() throws IOException {
    unmount();
    // A mount namespace that was made meanwhile, as for a container, would keep the dead file
    // system, and the next mount would get that again. Deleting the mount point ends all its
    // mounts.
    Files.delete(mount);
    Files.createDirectory(mount);
    mount();
  }

  /** Deletes the node's data, as if the disk had been replaced. */
  public void wipe() throws IOException {
    FolderTree.delete(data());
  }

  @Override
  public void close() {
    if (mounted && !SystemCommand.succeeds("umount", mount.toString())) {
      SystemCommand.succeeds("umount", "-l", mount.toString());
    }
  }
}
