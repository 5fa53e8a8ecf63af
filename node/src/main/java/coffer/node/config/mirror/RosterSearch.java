package coffer.node.config.mirror;

import coffer.kms.stage.Reason;
import coffer.node.config.DataFolder;
import coffer.node.config.MirrorPaths;
import coffer.node.config.NodeSettings;
import coffer.node.config.StartException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The search for a node's rosters: in its data folder, on the drives of its settings, and on those
 * that these rosters name. It writes nothing, and waits for each drive for a limited time.
 */
final class RosterSearch {
  /** A drive with a roster. */
  record Found(DriveThread drive, RosterFile file) {
    Path folder() {
      return file.folderOn(drive.path());
    }
  }

  /**
   * @param drives those of the node, once each; none if it has never had a roster
   * @param isMember whether the data folder is that of a node in a cluster
   */
  record Result(List<Found> drives, boolean isMember) {}

  private final NodeSettings settings;
  private final Patience patience;
  private final Map<Path, DriveThread> asked = new LinkedHashMap<>();
  private final List<Found> all = new ArrayList<>();
  private final Map<Path, String> unreadable = new LinkedHashMap<>();
  private boolean isMember;

  private RosterSearch(NodeSettings settings, Patience patience) {
    this.settings = settings;
    this.patience = patience;
  }

  /**
   * Blocks.
   *
   * @throws StartException when it is unclear whose drives these are
   */
  static Result run(NodeSettings settings, Patience patience) {
    return settings.drives().isEmpty() && !Files.exists(MirrorPaths.roster(settings.data()))
        ? new Result(List.of(), false)
        : new RosterSearch(settings, patience).run();
  }

  private Result run() {
    var data = settings.data().normalize();
    read(Stream.concat(Stream.of(data), settings.drives().stream()).toList());
    var identity = identity(data);
    var owner = identity.or(this::commonOwner);
    var own = owner.map(this::of).orElse(List.of());
    if (own.isEmpty() && !isMember) {
      requireNoneHidden(data, identity.isPresent());
    }
    for (var named = named(own); !named.isEmpty(); named = named(own)) {
      read(named);
      own = of(owner.orElseThrow());
    }
    return new Result(own, isMember);
  }

  private void read(List<Path> drives) {
    var answers = new LinkedHashMap<DriveThread, DriveThread.Answer<Optional<RosterFile>>>();
    for (var path : drives) {
      var drive = new DriveThread(path);
      asked.put(path, drive);
      answers.put(drive, drive.ask(() -> rosterOn(path)));
    }
    answers.forEach(
        (drive, answer) -> {
          try {
            answer.within(patience.start()).ifPresent(file -> all.add(new Found(drive, file)));
          } catch (IOException failed) {
            unreadable.put(drive.path(), Reason.of(failed));
          }
        });
  }

  private static Optional<RosterFile> rosterOn(Path drive) throws IOException {
    var file = RosterFile.in(drive);
    if (file.isEmpty() && DataFolder.exists(MirrorPaths.mirror(drive))) {
      throw new IOException("it has a mirror, but no file roster");
    }
    return file;
  }

  private Optional<Roster.Owner> identity(Path data) {
    var drive = Optional.ofNullable(asked.get(data)).orElseThrow();
    try {
      if (drive.isBusy()) {
        return Optional.empty();
      }
      var folder = drive.ask(() -> DataFolder.openUnlocked(data)).within(patience.start());
      isMember = drive.ask(folder::place).within(patience.start()).isPresent();
      return Optional.of(new Roster.Owner(folder.clusterId(), folder.nodeId()));
    } catch (IOException none) {
      return Optional.empty();
    }
  }

  /** The node that most drives belong to: one may have been swapped with another node's. */
  private Optional<Roster.Owner> commonOwner() {
    var owners =
        all.stream()
            .map(found -> found.file.roster().owner())
            .filter(owner -> settings.store().map(owner.store()::equals).orElse(true))
            .toList();
    var most =
        owners.stream().max(Comparator.comparingInt(each -> Collections.frequency(owners, each)));
    if (most.isPresent() && 2 * Collections.frequency(owners, most.get()) <= owners.size()) {
      throw new StartException(
          "the data folder %s has no identity, and its drives belong to several nodes: give only the drives of one; nothing was written"
              .formatted(settings.data()));
    }
    return most;
  }

  /** Of a drive and its clone, the one with the later roster. */
  private List<Found> of(Roster.Owner owner) {
    var byId = new LinkedHashMap<String, Found>();
    for (var found : all) {
      if (found.file.roster().owner().equals(owner)) {
        byId.merge(
            found.file.drive(),
            found,
            (first, next) ->
                next.file.roster().epoch() > first.file.roster().epoch() ? next : first);
      }
    }
    return List.copyOf(byId.values());
  }

  /** The folders at which the rosters expect the drives that were not found so far. */
  private List<Path> named(List<Found> own) {
    var ids = own.stream().map(found -> found.file.drive()).toList();
    return own.stream()
        .flatMap(found -> found.file.roster().drives().entrySet().stream())
        .filter(drive -> !ids.contains(drive.getKey()) && !asked.containsKey(drive.getValue()))
        .map(Map.Entry::getValue)
        .distinct()
        .toList();
  }

  /** A roster that cannot be read may say that the data folder is outdated, or is not new. */
  private void requireNoneHidden(Path data, boolean hasIdentity) {
    for (var drive : unreadable.entrySet()) {
      if (drive.getKey().equals(data)) {
        throw new StartException(
            ("cannot tell whether the data folder %s is outdated: %s. Let this user read it, and"
                    + " give all drives with --drive. Delete its file roster only if that is"
                    + " damaged, and no other drive is left")
                .formatted(data, drive.getValue()));
      }
      if (!hasIdentity) {
        throw new StartException(
            "the data folder %s has no store, but the drive %s may belong to one (%s). Mount all drives and start again; nothing was written"
                .formatted(data, drive.getKey(), drive.getValue()));
      }
    }
  }
}
