package coffer.node.folder.mirror;

import coffer.node.config.MirrorPaths;
import coffer.node.config.NodeConfiguration;
import coffer.node.config.StartException;
import coffer.node.folder.part.Part;
import coffer.node.storage.drive.DriveTimeouts;
import coffer.stage.Reason;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * An operator's view of a standalone node's histories, and the choice of one. All methods block.
 */
public final class Histories {
  private Histories() {}

  /**
   * Describes the histories on the drives of a running or stopped node. Changes nothing.
   *
   * @return whether the operator has to choose
   */
  public static boolean show(NodeConfiguration settings, Consumer<String> tell) {
    var search = RosterSearch.run(settings, DriveTimeouts.USUAL);
    var found = new ArrayList<Sighting>();
    for (var each : search.isMember() ? List.<RosterSearch.Found>of() : search.drives()) {
      var path = each.drive().path();
      try {
        found.add(
            each.drive()
                .ask(() -> Sighting.of(path, each.file(), settings.rootKey()))
                .within(DriveTimeouts.USUAL.spinUp()));
      } catch (IOException failed) {
        found.add(Sighting.absent(path, each.file(), Reason.of(failed)));
      }
    }
    return describe(found, settings, tell);
  }

  /**
   * Keeps the history of a stopped node that has this drive, and gives up the others.
   *
   * @param consent throws unless the operator agrees to what was told
   */
  public static void keep(
      NodeConfiguration settings, Path drive, Consumer<String> tell, Runnable consent) {
    try (var drives = LockedDrives.of(settings, Set.of(), DriveTimeouts.USUAL)) {
      if (!describe(drives.sightings(), settings, tell)) {
        throw new StartException("these drives have only one history; nothing was changed");
      }
      var chosen =
          Choice.histories(drives.sightings()).stream()
              .filter(history -> history.stream().anyMatch(each -> each.drive().equals(drive)))
              .findFirst()
              .orElseThrow(
                  () ->
                      new StartException(drive + " is none of these drives; nothing was changed"));
      var home =
          index(chosen)
              .orElseThrow(
                  () ->
                      new StartException(
                          "that history has no usable index here: mount its other drives; nothing"
                              + " was changed"));
      tell.accept("The node will go on with the index in " + home.folder() + ".");
      tell.accept("What only another history has written, deleted or revoked is undone for good.");
      consent.run();
      drives.keep(home);
      tell.accept("coffer: kept. Start the node, and run coffer check --deep");
    } catch (IOException failed) {
      throw new StartException("cannot record the choice on the drives: " + Reason.of(failed));
    }
  }

  private static boolean describe(
      List<Sighting> found, NodeConfiguration settings, Consumer<String> tell) {
    if (found.isEmpty()) {
      throw new StartException(
          "found no standalone node with several drives in %s: give its --data and --drive options"
              .formatted(settings.data()));
    }
    var histories = Choice.histories(found);
    for (int at = 0; at < histories.size(); at++) {
      var history = histories.get(at);
      var roster = Choice.newest(history);
      var present = found.stream().map(Sighting::id).toList();
      var missing =
          Choice.names(
              roster.drives().entrySet().stream()
                  .filter(drive -> !present.contains(drive.getKey()))
                  .map(Map.Entry::getValue));
      tell.accept("history " + (at + 1));
      tell.accept("  drives        " + Choice.names(history.stream().map(Sighting::drive)));
      if (!missing.isEmpty()) {
        tell.accept("  missing       " + missing);
      }
      tell.accept(
          "  index         "
              + index(history).map(home -> home.folder().toString()).orElse("missing or damaged"));
      tell.accept(
          "  last started  "
              + Instant.ofEpochMilli(roster.epoch()).truncatedTo(ChronoUnit.SECONDS));
      if (histories.size() > 1) {
        tell.accept("  writes        " + writes(history, histories.get(at == 0 ? 1 : 0)));
      }
    }
    if (histories.size() > 1) {
      return true;
    }
    var rival = recordedRival(found, DriveTimeouts.USUAL);
    rival.ifPresent(
        path -> tell.accept("history 2 was on " + path + ": mount that drive to see it"));
    return rival.isPresent();
  }

  private static String writes(List<Sighting> history, List<Sighting> other) {
    long reached = history.stream().mapToLong(Sighting::reached).max().orElseThrow();
    var shared = Choice.newest(history).lineage().sharedWith(Choice.newest(other).lineage());
    return Math.max(0, reached - shared.orElse(0))
        + (shared.isPresent() ? " since the histories parted" : " in all");
  }

  private static Optional<Sighting> index(List<Sighting> history) {
    return Choice.ofPresent(history) instanceof Choice.Run run && run.home().flaw().isEmpty()
        ? Optional.of(run.home())
        : Optional.empty();
  }

  /** The drive that froze the node, unless an operator has given it up by deleting its roster. */
  static Optional<Path> recordedRival(List<Sighting> found, DriveTimeouts timeouts) {
    return Choice.newest(found).lineage().rival().filter(drive -> !lacksRoster(drive, timeouts));
  }

  private static boolean lacksRoster(Path drive, DriveTimeouts timeouts) {
    try {
      return new DriveThread(drive)
          .ask(
              () ->
                  Files.isDirectory(Part.CHUNKS.in(drive))
                      && Files.notExists(MirrorPaths.roster(drive)))
          .within(timeouts.spinUp());
    } catch (IOException hangs) {
      return false;
    }
  }
}
