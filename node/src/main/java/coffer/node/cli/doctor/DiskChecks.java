package coffer.node.cli.doctor;

import coffer.node.storage.file.Inodes;
import java.time.Duration;
import java.util.List;
import java.util.Set;

/** The checks of the disk. Pure. */
final class DiskChecks {
  private static final Set<String> IN_MEMORY = Set.of("tmpfs", "ramfs");
  private static final Set<String> REMOTE = Set.of("nfs", "nfs4", "cifs", "smb3", "9p", "ceph");
  private static final String LAYERED = "overlay";

  /** Even a drive with a protected cache takes longer for a write and a flush. */
  private static final Duration FLUSH_MIN = Duration.ofNanos(12_000);

  private static final Duration FLUSH_MAX = Duration.ofMillis(20);

  /** With less, or less than half of a small disk, writes are refused soon. */
  private static final long FREE_BYTES = 5L << 30;

  private DiskChecks() {}

  static List<Finding> of(DiskFacts disk) {
    return List.of(fileSystem(disk.fileSystem()), flush(disk), space(disk));
  }

  private static Finding fileSystem(String type) {
    var subject = "file system";
    if (IN_MEMORY.contains(type)) {
      return Finding.problem(subject, type + " is held in memory: all data is lost at a reboot");
    }
    if (REMOTE.contains(type) || type.startsWith("fuse")) {
      return Finding.problem(
          subject, type + " is remote: use a local disk. Coffer replicates data itself");
    }
    return type.equals(LAYERED)
        ? Finding.problem(subject, type + " is lost with the container: use a volume")
        : Finding.ok(subject, type);
  }

  private static Finding flush(DiskFacts disk) {
    var subject = "flushes";
    var time = "%.3f ms".formatted(disk.flush().toNanos() / 1e6);
    if (disk.flush().compareTo(FLUSH_MIN) < 0) {
      return Finding.problem(
          subject,
          "a flush that returns after "
              + time
              + " cannot have reached a disk: a power failure loses acknowledged writes. Look for"
              + " eatmydata, the mount option nobarrier, or a virtual disk with cache=unsafe");
    }
    return disk.flush().compareTo(FLUSH_MAX) > 0
        ? Finding.warning(
            subject,
            time + ": each write waits for one. Use an SSD, best with power-loss protection")
        : Finding.ok(subject, time);
  }

  private static Finding space(DiskFacts disk) {
    var free = "%.1f GiB free".formatted((double) disk.usableBytes() / (1L << 30));
    var scarce = disk.inodes().filter(Inodes::areBelowReserve);
    if (scarce.isPresent()) {
      return Finding.warning(
          "space",
          "%s, but only %d inodes: the disk takes no new objects. Remove files from it"
              .formatted(free, scarce.get().free()));
    }
    return disk.usableBytes() < Math.min(FREE_BYTES, disk.totalBytes() / 2)
        ? Finding.warning(
            "space",
            free + ": writes are refused when only 1 GiB is left, or a quarter of a small disk")
        : Finding.ok("space", free);
  }
}
