package coffer.node.cli.doctor;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.node.cli.doctor.Finding.Level;
import coffer.node.cluster.status.HealthCondition;
import coffer.node.config.NodeConfiguration;
import coffer.node.config.NodeOptions;
import coffer.node.runtime.machine.Machine;
import coffer.node.start.Node;
import coffer.node.storage.file.Inodes;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class DoctorTest {
  private static final long GIB = 1L << 30;

  @TempDir private Path folder = Path.of("");

  private static List<Level> levels(List<Finding> findings) {
    return findings.stream().map(Finding::level).toList();
  }

  private static void assertEmptyFolder(List<Finding> findings) {
    var last = findings.getLast().toString();
    assertTrue(
        last.startsWith("warning  data folder: it is empty") && last.endsWith("--drive"), last);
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
  void swapCountsUnlessTheContainerMayUseNone() {
    var swaps = List.of("Filename Type Size Used Priority", "/swap file 1024 0 -2");
    assertTrue(MachineFacts.swap(swaps, List.of()));
    assertTrue(MachineFacts.swap(swaps, List.of("max")));
    assertTrue(MachineFacts.swap(swaps, List.of("1048576")));
    assertFalse(MachineFacts.swap(swaps, List.of("0")));
    assertFalse(MachineFacts.swap(swaps.subList(0, 1), List.of("max")));
  }

  @Test
  void diskThatFlushesNothingIsAProblem() {
    var fine = Duration.ofNanos(300_000);
    assertEquals(
        List.of(Level.OK, Level.OK, Level.OK),
        levels(DiskChecks.of(new DiskFacts("ext4", 100 * GIB, 50 * GIB, Optional.empty(), fine))));
    assertEquals(
        List.of(Level.PROBLEM, Level.PROBLEM, Level.WARNING),
        levels(
            DiskChecks.of(
                new DiskFacts("tmpfs", 100 * GIB, GIB, Optional.empty(), Duration.ofNanos(2000)))));
    assertEquals(
        Level.WARNING,
        DiskChecks.of(
                new DiskFacts("xfs", 100 * GIB, 50 * GIB, Optional.empty(), Duration.ofMillis(30)))
            .get(1)
            .level());
  }

  @Test
  void freeBytesDoNotHideALackOfInodes() {
    var inodes = Optional.of(new Inodes(65_536, 557));
    var disk = new DiskFacts("ext4", 100 * GIB, 50 * GIB, inodes, Duration.ofMillis(1));
    var space = DiskChecks.of(disk).getLast().toString();
    assertTrue(space.startsWith("warning  space: 50.0 GiB free, but only 557 inodes"), space);
  }

  @Test
  void noticeThatAsksForActionIsNotOk() {
    var conditions =
        Stream.of("DRIVES_FULL", "KEYS_STILL_NEEDED", "BLOBS_MOVING")
            .map(name -> new HealthCondition(name, HealthCondition.Severity.INFO, 1, "So.", "Act."))
            .toList();
    assertEquals(
        List.of(Level.WARNING, Level.WARNING, Level.OK), levels(HealthChecks.of(conditions)));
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
    var settings = NodeConfiguration.of(NodeOptions.ofFolder(data.toString(), null), Map.of());
    assertTrue(Doctor.examine(settings).getLast().text().endsWith("is created at the first start"));
    assertTrue(Files.notExists(data));
    Files.createDirectory(data);
    assertEmptyFolder(Doctor.examine(settings));
    assertEquals(0, data.toFile().list().length);
    Files.createFile(data.resolve("something"));
    assertEquals(Level.PROBLEM, Doctor.examine(settings).getLast().level());
  }

  @Test
  void newFileSystemsCountAsEmpty() throws Exception {
    Files.createDirectories(folder.resolve("lost+found"));
    Files.createDirectories(folder.resolve("chunks/lost+found"));
    var settings = NodeConfiguration.of(NodeOptions.ofFolder(folder.toString(), null), Map.of());
    var findings = Doctor.examine(settings);
    assertEmptyFolder(findings);
    assertTrue(findings.stream().noneMatch(one -> one.subject().equals("health")));
  }

  @Test
  void emptyMountPointsOfAStoreAreProblems() throws Exception {
    var data = folder.resolve("data");
    var drive = Files.createDirectory(folder.resolve("drive"));
    var options = NodeOptions.parse("--data=" + data, "--drive=" + drive, "--port=0");
    var settings = NodeConfiguration.of(options, Map.of());
    Node.start(settings, Clock.systemUTC(), () -> {}).node().close();
    var stopped = Doctor.examine(settings).toString();
    assertTrue(stopped.contains("warning  health: unknown"), stopped);
    assertFalse(stopped.contains("holds no drive"), stopped);

    var unmounted = Files.move(drive, folder.resolve("unmounted"));
    Files.createDirectory(drive);
    var withoutDrive = Doctor.examine(settings).toString();
    assertTrue(withoutDrive.contains("problem  drive " + drive + ": it holds no"), withoutDrive);

    Files.move(unmounted.resolve("drive"), drive.resolve("drive"));
    Files.move(data, folder.resolve("unmounted-data"));
    Files.createDirectory(data);
    var withoutData = Doctor.examine(settings).toString();
    assertTrue(withoutData.contains("problem  data folder: the data folder"), withoutData);
  }
}
