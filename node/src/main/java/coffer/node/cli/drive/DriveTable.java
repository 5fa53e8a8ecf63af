package coffer.node.cli.drive;

import static coffer.node.cluster.status.ActivityText.size;

import coffer.node.admin.storage.DriveAnswer.Drive;
import coffer.node.runtime.Count;
import coffer.node.storage.drive.DriveStatus;
import coffer.node.storage.drive.DriveStatus.State;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** The drives of a node as text for a terminal, with what to do about each. Pure. */
public final class DriveTable {
  private static final String ROW = "%-8s  %-9s  %10s  %10s  %10s  %11s  %s\n";

  private DriveTable() {}

  /**
   * @param options that lead a further command to the same node
   */
  public static String of(List<Drive> drives, String options) {
    var text =
        new StringBuilder(
            ROW.formatted("DRIVE", "STATE", "SIZE", "FREE", "STORED", "PIECES", "FOLDER"));
    drives.forEach(drive -> text.append(row(drive)));
    for (var drive : drives) {
      note(drive, options).ifPresent(note -> text.append('\n').append(note).append('\n'));
    }
    return text.toString();
  }

  private static String row(Drive drive) {
    boolean unknown = drive.outOfService();
    return ROW.formatted(
        drive.id(),
        drive.state(),
        drive.bytes() == 0 ? "-" : size(drive.bytes()),
        unknown ? "-" : size(drive.freeBytes()),
        unknown ? "-" : size(drive.storedBytes()),
        unknown ? "-" : String.format(Locale.ROOT, "%,d", drive.pieces()),
        drive.folder() + (drive.dataFolder() ? " (data folder)" : ""));
  }

  private static Optional<String> note(Drive drive, String options) {
    var named = drive.folder() + " " + options;
    if (drive.reason().contains(DriveStatus.OTHER_HISTORY)) {
      return Optional.of(drive.folder() + " must not be erased: " + drive.reason());
    }
    if (drive.outOfService()) {
      var note =
          """
          %s is out of service since %s: %s
            If it can be mounted again, do so. With a new, empty disk in its place: coffer drive replace %s\
          """
              .formatted(drive.folder(), drive.since(), drive.reason(), named);
      return Optional.of(
          drive.dataFolder()
              ? note
              : note + "\n  To go on without it: coffer drive remove " + named);
    }
    if (drive.is(State.FULL) && !drive.reason().isEmpty()) {
      return Optional.of(
          drive.folder() + " has " + drive.reason() + ": delete files on it, or exchange it");
    }
    if (drive.is(State.DRAINED) && !drive.dataFolder()) {
      return Optional.of(drive.folder() + " holds no data: coffer drive remove " + named);
    }
    if (drive.is(State.DRAINING) && !drive.reason().isEmpty()) {
      return Optional.of(
          "The drain of "
              + drive.folder()
              + (drive.stuck() ? " is stuck: " : " waits: ")
              + drive.reason());
    }
    return drive.errors() == 0
        ? Optional.empty()
        : Optional.of(
            "%s had %s since the node started: check the disk"
                .formatted(drive.folder(), Count.of(drive.errors(), "I/O error")));
  }
}
