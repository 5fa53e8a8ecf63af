package coffer.node.cli.doctor;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.node.cli.doctor.Finding.Level;
import coffer.node.config.NodeOptions;
import coffer.node.config.NodeSettings;
import coffer.node.runtime.machine.Machine;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class DoctorTest {
  private static final long GIB = 1L << 30;

  @TempDir private Path folder = Path.of("");

  private static List<Level> levels(List<Finding> findings) {
    return findings.stream().map(Finding::level).toList();
  }

  @Test
  void machineIsJudgedByItsLimits() {
    var good =
        new MachineFacts(
            Optional.of(true),
            OptionalLong.of(65_536),
            OptionalLong.of(0),
            OptionalLong.of(2 * GIB - 100_000_000),
            false);
    var bad =
        new MachineFacts(
            Optional.of(false),
            OptionalLong.of(1024),
            OptionalLong.of(Long.MAX_VALUE),
            OptionalLong.of(GIB),
            true);
    assertEquals(List.of(Level.OK), levels(MachineChecks.of(good)).stream().distinct().toList());
    assertEquals(
        List.of(Level.WARNING), levels(MachineChecks.of(bad)).stream().distinct().toList());
  }

  @Test
  void diskThatFlushesNothingIsAProblem() {
    var fine = Duration.ofNanos(300_000);
    assertEquals(
        List.of(Level.OK, Level.OK, Level.OK),
        levels(DiskChecks.of(new DiskFacts("ext4", 100 * GIB, 50 * GIB, fine))));
    assertEquals(
        List.of(Level.PROBLEM, Level.PROBLEM, Level.WARNING),
        levels(DiskChecks.of(new DiskFacts("tmpfs", 100 * GIB, GIB, Duration.ofNanos(2000)))));
    assertEquals(
        Level.WARNING,
        DiskChecks.of(new DiskFacts("xfs", 100 * GIB, 50 * GIB, Duration.ofMillis(30)))
            .get(1)
            .level());
  }

  @Test
  void limitsAreReadAsTheKernelWritesThem() {
    var lines =
        List.of(
            "Limit                     Soft Limit           Hard Limit           Units     ",
            "Max core file size        unlimited            unlimited            bytes     ",
            "Max open files            1024                 524288               files     ");
    assertEquals(OptionalLong.of(1024), Machine.limit(lines, "Max open files"));
    assertEquals(OptionalLong.of(Long.MAX_VALUE), Machine.limit(lines, "Max core file size"));
    var memory = List.of("MemTotal:       24683732 kB", "MemFree:        9480048 kB");
    assertEquals(OptionalLong.of(24_683_732L * 1024), MachineFacts.memory(memory, List.of("max")));
    assertEquals(OptionalLong.of(GIB), MachineFacts.memory(memory, List.of("" + GIB)));
  }

  @Test
  void folderIsLeftAsItWas() throws Exception {
    var data = folder.resolve("new");
    var settings = NodeSettings.of(NodeOptions.ofFolder(data.toString(), null), Map.of());
    assertTrue(Doctor.examine(settings).getLast().text().endsWith("is created at the first start"));
    assertTrue(Files.notExists(data));
    Files.createDirectory(data);
    assertEquals(
        "empty, initialized at the first start", Doctor.examine(settings).getLast().text());
    assertEquals(0, data.toFile().list().length);
    Files.createFile(data.resolve("something"));
    assertEquals(Level.PROBLEM, Doctor.examine(settings).getLast().level());
  }
}
