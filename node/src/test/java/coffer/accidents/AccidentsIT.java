package coffer.accidents;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs {@link Accidents}; CONTRIBUTING.md has the options for long runs and replays. */
@Tag("slow")
final class AccidentsIT {
  /** Each has lost data or space, or broken a promise. */
  private static final List<String> KNOWN =
      List.of(
          "disks 4, write 4, settle, fill_all_but 3, write 3, write 2, settle, probe",
          "disks 5, write 4, write 9, settle, fill 0, fill 1, fill 2, wait, drain 4, settle",
          "disks 3, write 4, write 9, fill_all_but 0, add, add, add, wait, probe_stopped",
          "disks 3, write 3, write 2, unplug 2, delete 3, wait, return, settle, fill_inodes 2",
          "disks 2, add_folder, add_folder, write 3, probe",
          "disks 2, write 1, unplug 0, settle, drain 1, settle",
          "disks 3, drain 0, settle, restart, settle",
          "disks 3, write 4, fill 0, wait, add, wait, restart, write 0, settle",
          "disks 2, minimum 1, unplug 1, write 0, write 2");

  private static final String TOO_MUCH = "disks 3, write 3, overstep 0";

  @TempDir private Path folder;

  @Test
  void nodeSurvivesWhatItSaysAndNoMore() throws Exception {
    long seconds =
        Long.getLong(
            "coffer.accidents.seconds", System.getProperty("coffer.long") == null ? 0 : 600);
    var steps = System.getProperty("coffer.accidents.steps");
    var histories = new ArrayList<>(steps == null ? KNOWN : List.of(steps));
    if (steps == null) {
      LongStream.of(100, 101).forEach(seed -> histories.add(Step.text(Step.draw(seed))));
    }
    histories.add(TOO_MUCH);

    var results =
        run(
            Long.getLong("coffer.accidents.seed", new SecureRandom().nextInt(1 << 30)),
            seconds,
            histories);

    var all = String.join("\n", results);
    assertEquals(
        List.of("FAILED given: " + TOO_MUCH),
        results.stream().filter(line -> line.startsWith("FAILED")).toList(),
        all);
    assertTrue(all.contains("1 can fail, but not"), all);
    assertTrue(results.getLast().contains(" histories, 1 failed"), all);
  }

  private List<String> run(long seed, long seconds, List<String> histories) throws Exception {
    var command =
        new ArrayList<>(
            List.of(
                "unshare",
                "--user",
                "--map-root-user",
                "--mount",
                ProcessHandle.current().info().command().orElseThrow()));
    // The directives keep the second compiler from work that only a long run pays for.
    ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
        .filter(option -> seconds == 0 || !option.contains("CompilerDirectivesFile"))
        .forEach(command::add);
    command.addAll(
        List.of(
            "-Dcoffer.intervals.divisor=10",
            "-Dcoffer.repair.quiet.ms=200",
            "-Dcoffer.mount.wait.ms=0",
            "-cp",
            System.getProperty("java.class.path"),
            Accidents.class.getName(),
            folder.toString(),
            Long.toString(seed),
            Long.toString(seconds)));
    command.addAll(histories);
    var log = Path.of("target/accidents.log");
    var process =
        new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(log.toFile()).start();
    try {
      assertTrue(
          process.waitFor(seconds + 600, TimeUnit.SECONDS),
          "the histories did not end; see " + log);
    } finally {
      process.destroyForcibly();
    }
    assertEquals(0, process.exitValue(), "this needs user namespaces; see " + log);
    try (var lines = Files.lines(log)) {
      var results =
          lines
              .filter(line -> line.startsWith(Accidents.MARK))
              .map(line -> line.substring(Accidents.MARK.length()))
              .toList();
      results.forEach(System.out::println);
      return results;
    }
  }
}
