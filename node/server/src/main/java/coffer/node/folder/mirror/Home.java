package coffer.node.folder.mirror;

import coffer.kms.rootkey.RootKeyException;
import coffer.node.config.ClusterSettings;
import coffer.node.config.DataFolder;
import coffer.node.config.MirrorPaths;
import coffer.node.config.NodeConfiguration;
import coffer.node.config.StartException;
import coffer.node.folder.part.Part;
import coffer.node.index.log.DamagedLogException;
import coffer.node.index.log.standalone.LogExtent;
import coffer.node.peer.tls.TlsException;
import coffer.node.storage.drive.DriveGuard;
import coffer.node.storage.drive.DriveIdentity;
import coffer.node.storage.drive.DriveTimeouts;
import coffer.stage.Reason;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The folder that a node runs from: its data folder, or a mirror if that is missing, damaged or
 * outdated. While this is open, no other process can use any folder of the node.
 */
public final class Home implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(Home.class);

  private final NodeConfiguration configured;
  private final LockedDrives drives;
  final HistoryGuard guard;
  private final Optional<Choice.Run> run;

  private Home(NodeConfiguration configured, LockedDrives drives, Optional<Choice.Run> run) {
    this.configured = configured;
    this.drives = drives;
    this.run = run;
    guard = new HistoryGuard(drives.search().origin().fork(), drives.rosters());
  }

  /**
   * Locks the node's drives, and chooses. Writes only mended files and the marks of a copy. Blocks.
   *
   * @param failed folders in which this start has failed
   * @throws StartException when no folder is known to have all acknowledged writes
   */
  public static Home choose(NodeConfiguration settings, Set<Path> failed) {
    return choose(settings, failed, DriveTimeouts.USUAL);
  }

  static Home choose(NodeConfiguration given, Set<Path> failed, DriveTimeouts timeouts) {
    return among(LockedDrives.of(given, failed, timeouts), given);
  }

  /** As {@link #choose}, but takes a folder on a read-only file system if no other is current. */
  public static Home chooseEvenIfReadOnly(NodeConfiguration settings, Set<Path> failed) {
    var drives = LockedDrives.of(settings, failed, DriveTimeouts.USUAL);
    if (drives.mayOnlyBeRead()) {
      drives.close();
      drives = LockedDrives.of(settings, failed, DriveTimeouts.USUAL, true);
    }
    return among(drives, settings);
  }

  private static Home among(LockedDrives drives, NodeConfiguration given) {
    try {
      var settings = drives.search().placed(given);
      var run = drives.choice().map(choice -> runOf(choice, settings));
      if (run.isEmpty()) {
        requireWholeOrNew(settings);
      }
      drives.markCopies();
      return new Home(settings, drives, run);
    } catch (RuntimeException refused) {
      drives.close();
      throw refused;
    }
  }

  static Choice.Run runOf(Choice choice, NodeConfiguration settings) {
    return switch (choice) {
      case Choice.Run run -> run;
      case Choice.Outdated(var reason) ->
          throw new StartException(
              ("%s. Mount the drives and start again; nothing was written. If they are permanently"
                      + " lost, restore a backup, or run coffer recover --data %s with the same"
                      + " drives and host folder to go on with what is left")
                  .formatted(reason, settings.data()));
      case Choice.Split(var reason) ->
          throw new StartException(
              reason
                  + ". Run coffer history with the same --data and --drive options to see both and"
                  + " keep one; nothing was written");
    };
  }

  /** Refuses a folder that lacks its store, unless the node is new or joins a cluster. Blocks. */
  public static void requireWholeOrNew(NodeConfiguration settings) {
    if (settings.cluster().flatMap(ClusterSettings::join).isPresent()) {
      return;
    }
    if (MirrorFolder.isIncomplete(settings.data())) {
      throw new StartException(
          "the data folder %s is an incomplete copy: give the node's other drives with --drive"
              .formatted(settings.data()));
    }
    if (DataFolder.exists(settings.data())) {
      return;
    }
    for (var drive : settings.drives()) {
      var store = storeOf(drive);
      if (store.isPresent()) {
        throw new StartException(
            ("the data folder %s is empty, but the drive %s belongs to store %s, and no drive has a"
                 + " mirror. Mount the data folder and start again; nothing was written. If it is"
                 + " lost, a node of a cluster keeps its drives and starts with --join; a"
                 + " standalone node needs empty drives and a backup")
                .formatted(settings.data(), drive, store.get()));
      }
    }
  }

  private static Optional<String> storeOf(Path drive) {
    try {
      return DriveIdentity.in(drive).map(DriveIdentity::store);
    } catch (IOException failed) {
      throw new StartException("cannot read the drive " + drive + ": " + Reason.of(failed));
    }
  }

  /**
   * Returns the settings for a command, with the folder that the node runs from, or ran from last.
   * Locks nothing. Blocks.
   */
  public static NodeConfiguration find(NodeConfiguration settings) {
    RosterSearch.Result found;
    try {
      found = RosterSearch.run(settings, DriveTimeouts.USUAL);
    } catch (StartException unclear) {
      // Such as for a user who may not read the drives; the command says what it misses.
      return settings;
    }
    return lastHome(settings, found);
  }

  private static NodeConfiguration lastHome(NodeConfiguration settings, RosterSearch.Result found) {
    if (found.drives().isEmpty() || found.isMember()) {
      return found.placed(settings);
    }
    var newest = found.newest().orElseThrow();
    return found.drives().stream()
        .filter(drive -> newest.current().contains(drive.file().drive()))
        .max(Comparator.comparing(drive -> drive.file().drive().equals(newest.home())))
        .map(drive -> settings.runningFrom(drive.folder()))
        .orElse(settings);
  }

  /** The settings with this folder in place of the data folder. */
  public NodeConfiguration settings() {
    return run.map(chosen -> configured.runningFrom(chosen.home().folder())).orElse(configured);
  }

  /** The settings with the data folder, whatever the node runs from. */
  public NodeConfiguration configured() {
    return configured;
  }

  /** The data folder of the settings, which is a drive whatever the node runs from. */
  public Path dataFolder() {
    return configured.data();
  }

  /** What keeps the node from the drives of other copies and histories. */
  public DriveGuard guard() {
    return guard;
  }

  /** Keeps the node from writing, moving or deleting a piece on any drive. */
  public void freeze() {
    guard.freeze();
  }

  /** The folder that {@link #find} names as long as no start is recorded on the drives. */
  public Path folderOfCommands() {
    return lastHome(configured, drives.search()).data();
  }

  LockedDrives drives() {
    return drives;
  }

  Optional<Choice.Run> run() {
    return run;
  }

  /**
   * Records on all drives that the node runs from this folder, and which mirrors stay current. Call
   * before log or index are opened. Blocks.
   *
   * @param keepsMirrors false if the folder will be changed in ways that its log does not record
   */
  public void begin(boolean keepsMirrors) {
    if (run.isEmpty()) {
      return;
    }
    var home = run.get().home();
    var current = new HashSet<>(Set.of(home.id()));
    for (var mirror : keepsMirrors ? run.get().mirrors() : List.<Sighting>of()) {
      if (cut(mirror, home)) {
        current.add(mirror.id());
      }
    }
    if (!home.file().isDataFolder()) {
      LOG.error(
          "RUNNING FROM THE MIRROR {}, because the data folder {} cannot be used: {}",
          home.folder(),
          dataFolder(),
          drives.dataFolderFlaw());
    }
    try {
      var lineage = Choice.newest(drives.sightings()).lineage();
      // A log that an operator has given up is shorter than its index.
      long position = Math.max(home.entries(), lineage.reached());
      drives.rosters().begin(home.id(), current, lineage.startedAt(position));
    } catch (HostRoster.Unrecorded failed) {
      throw new StartException(Reason.of(failed));
    } catch (IOException failed) {
      throw new UncheckedIOException(
          "cannot write " + MirrorPaths.roster(home.drive()) + ": " + Reason.of(failed), failed);
    }
  }

  private boolean cut(Sighting mirror, Sighting home) {
    try {
      return drives.on(
          mirror,
          () -> {
            LogExtent.cut(Part.LOG.in(mirror.folder()), home.logs());
            return true;
          });
    } catch (IOException failed) {
      LOG.warn("the mirror {} must be rebuilt: {}", mirror.folder(), Reason.of(failed));
      return false;
    }
  }

  /**
   * Gives up the mirrors of a node that is or becomes part of a cluster, whose other nodes take
   * their place. The rosters stay, so that no mirror that is away now passes for current. Blocks.
   */
  public void endMirrors() {
    if (run.filter(chosen -> !chosen.home().file().isDataFolder()).isPresent()) {
      throw new StartException(
          ("only a data folder can become a node of a cluster, and %s cannot be used: %s. Start the"
                  + " node standalone until coffer status shows that it has its content back")
              .formatted(dataFolder(), drives.dataFolderFlaw()));
    }
    begin(false);
    try {
      // The new data folder of a replaced node joins its drives.
      guard.adopt(dataFolder());
    } catch (IOException failed) {
      throw new StartException("cannot write to " + dataFolder() + ": " + Reason.of(failed));
    }
    for (var seat : drives.rosters().seats()) {
      try {
        if (!seat.isDataFolder()) {
          seat.drive().ask(seat.folder()::remove).within(drives.timeouts().home());
        }
      } catch (IOException failed) {
        LOG.warn("cannot remove the mirror on {}: {}", seat.path(), Reason.of(failed));
      }
    }
  }

  /** A change of one of the node's other folders. */
  public interface FolderChange {
    void in(Path folder) throws IOException;
  }

  /**
   * Changes the folder on each other drive that answers, current or not. Only logs a failure.
   * Blocks.
   */
  public void changeOthers(FolderChange change) {
    for (var seat : drives.rosters().seats()) {
      var folder = seat.folder().path();
      try {
        if (!folder.equals(settings().data().normalize())) {
          seat.drive()
              .ask(
                  () -> {
                    change.in(folder);
                    return true;
                  })
              .within(drives.timeouts().answer());
        }
      } catch (IOException failed) {
        LOG.warn("cannot change {}: {}", folder, Reason.of(failed));
      }
    }
  }

  /** Whether another folder is current too. */
  public boolean hasMirror() {
    return run.filter(chosen -> !chosen.mirrors().isEmpty()).isPresent();
  }

  /** Whether a start that has failed in this way may succeed from another folder. */
  public boolean isToBlame(RuntimeException failure) {
    if (run.isEmpty()) {
      return false;
    }
    var home = run.get().home();
    var mirrors = run.get().mirrors();
    return switch (failure) {
      case DamagedLogException _ -> !mirrors.isEmpty();
      case UncheckedIOException _ ->
          !mirrors.isEmpty()
              && List.of(
                      Part.LOG.in(home.folder()),
                      Part.INDEX.in(home.folder()),
                      MirrorPaths.roster(home.drive()))
                  .stream()
                  .anyMatch(part -> String.valueOf(failure.getMessage()).contains(part.toString()));
      // With equal files, the passphrase or the key outside is at fault.
      case RootKeyException _, TlsException _ ->
          mirrors.stream().anyMatch(mirror -> !mirror.secrets().equals(home.secrets()));
      default -> false;
    };
  }

  @Override
  public void close() {
    drives.close();
  }
}
