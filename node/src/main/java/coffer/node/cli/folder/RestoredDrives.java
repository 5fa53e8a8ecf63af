package coffer.node.cli.folder;

import coffer.node.config.DataFolder;
import coffer.node.config.StartException;
import coffer.node.storage.drive.DriveIdentity;
import coffer.node.storage.drive.KnownDrives;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The further drives of a node that is being restored. Only a drive with the id of that node is
 * ever emptied: the id was made by the restore, and another disk may be mounted there by now.
 *
 * @param data empty, or marked as being restored
 */
record RestoredDrives(Path data, List<Path> drives) {
  private static final String IDENTITY = "drive";

  /**
   * @throws StartException unless each drive is empty, or has what an interrupted restore into the
   *     same folder has written
   */
  void requireEmpty() throws IOException {
    for (var drive : drives) {
      if (Files.exists(drive) && !Files.isDirectory(drive)) {
        throw new StartException("the drive " + drive + " is not a folder");
      }
      var files = filesOf(drive);
      if (!files.isEmpty() && !isOwn(drive)) {
        throw new StartException(
            "the drive %s is not empty, it has %s: restore onto empty drives"
                .formatted(drive, files.getFirst().getFileName()));
      }
    }
  }

  /** For the mark, since a restore onto other drives begins anew. */
  String lines() {
    return drives.stream().sorted().map(drive -> drive + "\n").collect(Collectors.joining());
  }

  /** Deletes what this restore has written, also on drives that only an earlier attempt had. */
  void empty() throws IOException {
    for (var drive : Stream.concat(drives.stream(), KnownDrives.paths(data).stream()).toList()) {
      if (isOwn(drive)) {
        filesOf(drive).forEach(DataFolder::delete);
      }
    }
  }

  private boolean isOwn(Path drive) throws IOException {
    return DataFolder.exists(data)
        && DriveIdentity.in(drive)
            .filter(identity -> identity.node().equals(DataFolder.openUnlocked(data).nodeId()))
            .isPresent();
  }

  /** The identity comes last, so that a deletion that is interrupted can be repeated. */
  private static List<Path> filesOf(Path drive) throws IOException {
    if (!Files.isDirectory(drive)) {
      return List.of();
    }
    try (var files = Files.list(drive)) {
      return files
          .filter(file -> !file.endsWith("lost+found"))
          .sorted(Comparator.comparing(file -> file.endsWith(IDENTITY)))
          .toList();
    }
  }
}
