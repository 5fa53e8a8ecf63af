package coffer.node.folder.mirror;

import coffer.node.config.NodeConfiguration;
import coffer.node.config.StartException;
import coffer.node.runtime.Count;
import coffer.node.storage.drive.DriveTimeouts;
import coffer.stage.Reason;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/** The part of the mirrors in commands that change a stopped node. All methods block. */
public final class StoppedMirrors {
  /** What a command changes. */
  public enum Change {
    KEYS,
    KEYS_AND_INDEX
  }

  private StoppedMirrors() {}

  /**
   * Runs a command on the current folder, and passes its changes on. Meanwhile no mirror counts as
   * current, so that a crash cannot bring back an old key.
   *
   * @param command gets the settings with that folder
   * @param tell receives sentences for the operator
   */
  public static void change(
      NodeConfiguration settings,
      Change change,
      Consumer<NodeConfiguration> command,
      Consumer<String> tell) {
    try (var home = Home.choose(settings, Set.of())) {
      var run = home.run();
      if (run.isEmpty()) {
        command.accept(home.settings());
        followWithShares(home, tell);
        return;
      }
      var drives = home.drives();
      var before = KeyFiles.in(run.get().home().folder()).secrets();
      home.begin(true);
      var rosters = drives.rosters();
      var mirrors =
          rosters.seats().stream()
              .filter(seat -> rosters.isCurrent(seat) && !seat.equals(rosters.home()))
              .toList();
      rosters.begin(rosters.home().id(), Set.of(rosters.home().id()));
      try {
        command.accept(home.settings());
      } catch (RuntimeException failed) {
        // Nothing is copied from a folder that may be the cause.
        if (KeyFiles.in(run.get().home().folder()).secrets().equals(before)) {
          for (var mirror : mirrors) {
            rosters.set(mirror, true);
          }
        }
        throw failed;
      }
      followWithShares(home, tell);
      passOn(rosters, mirrors, change, tell);
    } catch (IOException | UncheckedIOException failed) {
      throw new StartException("cannot update the mirrors: " + Reason.of(failed));
    }
  }

  private static void followWithShares(Home home, Consumer<String> tell) {
    new StoppedShares(home.configured(), home.settings().data()).follow(tell);
  }

  private static void passOn(
      Rosters rosters, List<Rosters.Seat> mirrors, Change change, Consumer<String> tell)
      throws IOException {
    var home = rosters.home();
    var keys = KeyFiles.withUnmoved(home.folder().path());
    var updated = new ArrayList<Rosters.Seat>();
    for (var seat : rosters.seats()) {
      var folder = seat.folder();
      try {
        if (mirrors.contains(seat)) {
          switch (change) {
            case KEYS -> keys.writeTo(folder.path());
            case KEYS_AND_INDEX -> folder.copy(home.folder(), keys);
          }
          updated.add(seat);
        } else if (!seat.equals(home)) {
          folder.remove();
        }
      } catch (IOException failed) {
        tell.accept(folder.path() + " may still have the old key: " + Reason.of(failed));
      }
    }
    for (var seat : updated) {
      rosters.set(seat, true);
    }
    tell.accept(
        "updated %s; a drive that is away keeps its old key files until it is in service again"
            .formatted(Count.of(updated.size(), "mirror")));
  }

  /**
   * Declares the newest folder that is left to be current, if the node refuses to start for lack of
   * one.
   *
   * @param consent throws unless the operator agrees to what was told
   * @return the settings with the current folder, if there was one already
   */
  public static Optional<NodeConfiguration> recover(
      NodeConfiguration settings, Consumer<String> tell, Runnable consent) {
    try (var drives = LockedDrives.of(settings, Set.of(), DriveTimeouts.USUAL)) {
      var choice = drives.choice();
      if (!(choice.orElse(null) instanceof Choice.Outdated(var reason))) {
        return Optional.of(
            choice
                .map(made -> settings.runningFrom(Home.runOf(made, settings).home().folder()))
                .orElse(drives.search().placed(settings)));
      }
      var best =
          Choice.best(drives.sightings())
              .orElseThrow(
                  () ->
                      new StartException(
                          reason
                              + ". No other drive has keys, log and index: restore a backup;"
                              + " nothing was changed"));
      tell.accept(reason);
      tell.accept("");
      tell.accept("The recovery lets the node start from " + best.folder() + ".");
      tell.accept(
          "Writes that only the missing drives have are lost. If these come back, the node may");
      tell.accept("stop until you choose between the two histories with coffer history.");
      consent.run();
      drives.keep(best);
      tell.accept("coffer: recovered. Start the node, and run coffer check --deep");
      return Optional.empty();
    } catch (IOException failed) {
      throw new StartException("cannot recover the drives: " + Reason.of(failed));
    }
  }
}
