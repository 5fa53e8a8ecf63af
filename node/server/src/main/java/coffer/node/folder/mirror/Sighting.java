package coffer.node.folder.mirror;

import coffer.kms.rootkey.RootKeySource;
import coffer.node.config.DataFolder;
import coffer.node.config.RootCredentials;
import coffer.node.config.SecretLinks;
import coffer.node.config.StartException;
import coffer.node.folder.part.Part;
import coffer.node.folder.part.StoreParts;
import coffer.node.index.log.standalone.LogExtent;
import coffer.stage.Reason;
import java.io.IOException;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;

/**
 * What a start has found on one drive.
 *
 * @param exists whether its folder has the identity of the node, and was completed
 * @param flaw why no node can run from its folder, as a clause
 * @param logs by group; empty with a flaw
 * @param secrets equal for folders with equal key files
 */
record Sighting(
    Path drive,
    RosterFile file,
    boolean exists,
    Optional<String> flaw,
    Map<String, LogExtent> logs,
    String secrets) {

  static Sighting absent(Path drive, RosterFile file, String flaw) {
    return new Sighting(drive, file, false, Optional.of(flaw), Map.of(), "");
  }

  static Sighting flawed(Path drive, RosterFile file, String flaw) {
    return new Sighting(drive, file, true, Optional.of(flaw), Map.of(), "");
  }

  /** Looks at the folder of a locked drive; changes nothing. Blocks. */
  static Sighting of(Path drive, RosterFile file, RootKeySource rootKey) {
    var path = file.folderOn(drive);
    if (MirrorFolder.isIncomplete(path)) {
      return absent(drive, file, path + " is incomplete");
    }
    DataFolder folder;
    try {
      folder = DataFolder.openUnlocked(path);
    } catch (StartException failed) {
      return absent(drive, file, Reason.of(failed));
    }
    if (!file.roster().owner().equals(new Roster.Owner(folder.clusterId(), folder.nodeId()))) {
      return absent(drive, file, path + " belongs to another node");
    }
    try {
      var parts = StoreParts.of(folder, rootKey, InstantSource.system());
      if (!parts.flaws().isEmpty()) {
        return flawed(drive, file, parts.text(parts.flaws()));
      }
      // A start renews the file in the host folder; only a damaged one on the drive is a flaw.
      if (SecretLinks.isStored(RootCredentials.file(path))) {
        RootCredentials.saved(path);
      }
      var logs = LogExtent.in(Part.LOG.in(path));
      return logs.values().stream().anyMatch(log -> log.last() < log.mark())
          ? flawed(drive, file, "the log in " + path + " has lost acknowledged entries")
          : new Sighting(drive, file, true, Optional.empty(), logs, KeyFiles.in(path).secrets());
    } catch (IOException | StartException failed) {
      return flawed(drive, file, Reason.of(failed));
    }
  }

  String id() {
    return file.drive();
  }

  Path folder() {
    return file.folderOn(drive);
  }

  long epoch() {
    return file.roster().epoch();
  }

  /** Whether the other folder has an acknowledged entry that this one lacks. */
  boolean isBehind(Sighting other) {
    return other.logs.entrySet().stream()
        .anyMatch(
            log ->
                !logs.containsKey(log.getKey()) || logs.get(log.getKey()).isBehind(log.getValue()));
  }

  long entries() {
    return logs.values().stream().mapToLong(LogExtent::last).sum();
  }

  Lineage lineage() {
    return file.roster().lineage();
  }

  /** The position that this drive knows to be acknowledged. */
  long reached() {
    return file.reached(logs.values().stream().mapToLong(log -> Math.max(0, log.mark())).sum());
  }
}
