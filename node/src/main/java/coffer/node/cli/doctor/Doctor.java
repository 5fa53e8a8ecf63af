package coffer.node.cli.doctor;

import coffer.node.cluster.status.ClusterStatus;
import coffer.node.config.DataFolder;
import coffer.node.config.NodeConfiguration;
import coffer.node.config.StartException;
import coffer.node.folder.mirror.Home;
import coffer.node.runtime.machine.Machine;
import coffer.node.storage.drive.KnownDrives;
import coffer.stage.Reason;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/**
 * All checks of a machine, of a node's data folder, which need not exist yet, of its drives and of
 * its store.
 */
public final class Doctor {
  private Doctor() {}

  /** Runs the checks; takes a few seconds. */
  public static List<Finding> examine(NodeConfiguration configured) {
    var exposure = configured.endpoint().exposure();
    var settings = Home.find(configured);
    var findings = new ArrayList<>(MachineChecks.of(MachineFacts.read()));
    findings.add(Finding.ok("sizes", "for " + Machine.here().describe(settings.indexCache())));
    settings
        .clients()
        .certificate()
        .ifPresent(one -> findings.add(CertificateChecks.of(one, Instant.now())));
    findings.add(MonitoringChecks.of(settings, exposure));
    try {
      exposure.requireSameProtocol(settings.data(), settings.host());
    } catch (StartException unstated) {
      findings.add(Finding.problem("tls", Reason.of(unstated)));
    }
    findings.add(FolderChecks.hostFolder(configured, settings.data()));
    var data = settings.data().toAbsolutePath();
    try {
      findings.addAll(DiskChecks.of(DiskFacts.measure(existing(data))));
      if (DataFolder.exists(data)) {
        findings.addAll(HealthChecks.of(data));
      }
      if (Files.exists(data)) {
        findings.addAll(FolderChecks.of(settings, System.getProperty("user.name")));
      } else {
        findings.add(
            FolderChecks.withoutStore(
                settings, Finding.ok("data folder", data + " is created at the first start")));
      }
    } catch (IOException failed) {
      findings.add(Finding.problem("data folder", "cannot be used: " + Reason.of(failed)));
    }
    if (!settings.data().equals(configured.data())) {
      findings.add(
          Finding.warning(
              "data folder",
              "the lines above are about the mirror %s, which the node last ran from instead of %s"
                  .formatted(data, configured.data())));
    }
    List<Path> known = List.of();
    try {
      known = Files.isDirectory(data) ? KnownDrives.paths(data) : known;
    } catch (IOException failed) {
      findings.add(Finding.problem("drives", "cannot read their list: " + Reason.of(failed)));
    }
    findings.addAll(DriveChecks.of(configured.data(), configured.drives(), known));
    return findings;
  }

  /** Checks what the status of a store shows, for a command that is not on the node's machine. */
  public static List<Finding> examine(ClusterStatus status) {
    var findings = new ArrayList<>(HealthChecks.of(status.conditions()));
    findings.add(
        Finding.warning(
            "machine",
            "its limits, drives and root key are not checked: run coffer doctor on the node"));
    return findings;
  }

  /** The folder itself, or the closest one above it that exists. */
  static Path existing(Path folder) {
    var found = folder;
    while (found.getParent() != null && !Files.exists(found)) {
      found = found.getParent();
    }
    return found;
  }
}
