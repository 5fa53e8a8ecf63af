package coffer.node.cli.doctor;

import coffer.node.cli.doctor.Finding.Level;
import coffer.node.storage.drive.DriveIdentity;
import coffer.stage.Reason;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The checks of the drives beside the data folder. */
final class DriveChecks {
  private static final Duration PATIENCE = Duration.ofSeconds(15);

  private DriveChecks() {}

  /**
   * @param device of its file system; empty if the drive cannot be used
   */
  record Examined(Path folder, Optional<Object> device, List<Finding> findings) {
    static Examined unusable(Path folder, String why) {
      return new Examined(folder, Optional.empty(), List.of(Finding.problem(subject(folder), why)));
    }
  }

  /**
   * Examines each drive on a thread of its own, since one may hang.
   *
   * @param known the drives that the node has used; the others are yet to be made
   */
  static List<Finding> of(Path data, List<Path> configured, List<Path> known) {
    var drives = Stream.concat(configured.stream(), known.stream()).distinct().toList();
    if (drives.isEmpty()) {
      return List.of();
    }
    var examining = drives.stream().map(drive -> begin(drive, known.contains(drive))).toList();
    var all = new ArrayList<>(List.of(new Examined(data, device(data), List.of())));
    examining.forEach(one -> all.add(one.join()));
    return of(all);
  }

  private static CompletableFuture<Examined> begin(Path folder, boolean known) {
    return CompletableFuture.supplyAsync(
            () -> examine(folder, known), task -> Thread.ofPlatform().daemon().start(task))
        .completeOnTimeout(
            Examined.unusable(folder, "no answer within " + PATIENCE.toSeconds() + " s"),
            PATIENCE.toSeconds(),
            TimeUnit.SECONDS);
  }

  private static Examined examine(Path folder, boolean known) {
    if (Files.notExists(folder)) {
      var unmade = Finding.warning(subject(folder), "it does not exist. Is its disk not mounted?");
      return known
          ? Examined.unusable(folder, "it is missing: mount its disk, or replace the drive")
          : new Examined(folder, device(folder), List.of(unmade));
    }
    try {
      if (known && DriveIdentity.in(folder).isEmpty()) {
        return Examined.unusable(folder, "it holds no drive: mount its disk, or replace the drive");
      }
      return new Examined(folder, device(folder), disk(folder, DiskFacts.measure(folder)));
    } catch (IOException failed) {
      return Examined.unusable(folder, "cannot be used: " + Reason.of(failed));
    }
  }

  private static Optional<Object> device(Path folder) {
    try {
      return Optional.of(Files.getAttribute(Doctor.existing(folder), "unix:dev"));
    } catch (IOException | UnsupportedOperationException unknown) {
      return Optional.empty();
    }
  }

  /** One line for a sound drive, since a node may have dozens. */
  static List<Finding> disk(Path folder, DiskFacts facts) {
    var all = DiskChecks.of(facts);
    var flaws =
        all.stream()
            .filter(one -> one.level() != Level.OK)
            .map(
                one -> new Finding(one.level(), subject(folder) + ", " + one.subject(), one.text()))
            .toList();
    var summary = all.stream().map(Finding::text).collect(Collectors.joining(", "));
    return flaws.isEmpty() ? List.of(Finding.ok(subject(folder), summary)) : flaws;
  }

  static List<Finding> of(List<Examined> drives) {
    var findings = new ArrayList<Finding>();
    var byDevice = new LinkedHashMap<Object, List<String>>();
    for (var drive : drives) {
      findings.addAll(drive.findings());
      drive
          .device()
          .ifPresent(
              device ->
                  byDevice
                      .computeIfAbsent(device, first -> new ArrayList<>())
                      .add(drive.folder().toString()));
    }
    for (var folders : byDevice.values()) {
      if (folders.size() > 1) {
        findings.add(
            Finding.warning(
                "drives",
                String.join(", ", folders)
                    + " are on one file system: they fill up and fail together, so the fault"
                    + " tolerance counts them as one drive. Is a disk not mounted?"));
      }
    }
    return findings;
  }

  private static String subject(Path folder) {
    return "drive " + folder;
  }
}
