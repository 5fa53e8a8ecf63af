package coffer.node.cli.doctor;

import java.util.ArrayList;
import java.util.List;

/** The checks of the machine. Pure. */
final class MachineChecks {
  private static final long OPEN_FILES = 65_536;
  private static final long MEMORY_BYTES = 2L << 30;

  /** A machine of 2 GiB reports somewhat less. */
  private static final long MEMORY_BYTES_MIN = MEMORY_BYTES * 9 / 10;

  private MachineChecks() {}

  static List<Finding> of(MachineFacts machine) {
    var findings = new ArrayList<Finding>();
    findings.add(clock(machine));
    machine.openFiles().ifPresent(limit -> findings.add(openFiles(limit)));
    machine.memoryBytes().ifPresent(bytes -> findings.add(memory(bytes)));
    findings.add(swap(machine.swap()));
    machine.coreBytes().ifPresent(limit -> findings.add(coreDumps(limit)));
    return findings;
  }

  private static Finding clock(MachineFacts machine) {
    if (machine.clockSynchronized().isEmpty()) {
      return Finding.warning("clock", "the kernel does not report whether it is synchronized");
    }
    return machine.clockSynchronized().get()
        ? Finding.ok("clock", "synchronized")
        : Finding.warning(
            "clock",
            "not synchronized: run chrony or systemd-timesyncd. Requests are refused once it is"
                + " 15 minutes off, and nothing expires while it is wrong");
  }

  private static Finding openFiles(long limit) {
    return limit >= OPEN_FILES
        ? Finding.ok("open files", "enough")
        : Finding.warning(
            "open files",
            "the limit is "
                + limit
                + ": set LimitNOFILE="
                + OPEN_FILES
                + " in the systemd unit, or ulimit -n "
                + OPEN_FILES
                + " in this shell");
  }

  private static Finding memory(long bytes) {
    var size = "%.1f GiB".formatted((double) bytes / (1L << 30));
    return bytes >= MEMORY_BYTES_MIN
        ? Finding.ok("memory", size)
        : Finding.warning(
            "memory",
            size
                + ": 2 GiB is recommended; with less, a node accepts fewer connections and caches"
                + " fewer rows");
  }

  private static Finding swap(boolean swap) {
    return swap
        ? Finding.warning(
            "swap",
            "keys and plaintext in memory may be written to disk, unless the swap space is"
                + " encrypted or the node's systemd unit has MemorySwapMax=0, as the Debian"
                + " package's has. This command checks neither: see systemctl show coffer"
                + " --property MemorySwapMax")
        : Finding.ok("swap", "none");
  }

  private static Finding coreDumps(long limit) {
    return limit == 0
        ? Finding.ok("core dumps", "off")
        : Finding.warning(
            "core dumps",
            "a crash may write keys in memory to disk: set LimitCORE=0 in the systemd unit, or"
                + " ulimit -c 0 in this shell");
  }
}
