package coffer.node.folder.mirror;

import coffer.durable.FolderOwner;
import coffer.node.config.DataFolder;
import coffer.node.config.DriveFolders;
import coffer.node.config.MirrorPaths;
import coffer.node.config.NodeConfiguration;
import coffer.node.config.StartException;
import coffer.node.config.VitalFiles;
import coffer.node.storage.drive.DriveTimeouts;
import coffer.node.storage.drive.KnownDrives;
import coffer.stage.Reason;
import coffer.vital.VitalFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * The search for a node's rosters: in its data folder, on the drives of its settings, and on those
 * that these rosters name. It waits for each drive for a limited time.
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
  record Result(List<Found> drives, boolean isMember, Origin origin) {
    /** The settings with the data folder where it was found. */
    NodeConfiguration placed(NodeConfiguration settings) {
      return origin.data().equals(settings.data().normalize())
          ? settings
          : DriveFolders.swapped(settings, origin.data());
    }

    Optional<Roster> newest() {
      return drives.stream()
          .map(drive -> drive.file().roster())
          .max(Comparator.comparingLong(Roster::epoch));
    }
  }

  private final NodeConfiguration settings;
  private final DriveTimeouts timeouts;
  private final Consumer<Path> prepare;
  private final Map<Path, DriveThread> threads = new HashMap<>();
  private final Set<Path> asked = new HashSet<>();
  private final List<Found> all = new ArrayList<>();
  private final Map<Path, String> unreadable = new LinkedHashMap<>();
  private final Set<Path> listed = new HashSet<>();
  private boolean isMember;

  private RosterSearch(NodeConfiguration settings, DriveTimeouts timeouts, Consumer<Path> prepare) {
    this.prepare = prepare;
    this.settings = settings;
    this.timeouts = timeouts;
  }

  /**
   * Writes nothing. Blocks.
   *
   * @throws StartException when it is unclear whose drives these are
   */
  static Result run(NodeConfiguration settings, DriveTimeouts timeouts) {
    return run(settings, timeouts, _ -> {});
  }

  /**
   * The search before a start or a change. It first mends the {@link VitalFiles} of each drive.
   *
   * @throws StartException also when root is about to write to the drives of another user
   */
  static Result mending(NodeConfiguration settings, DriveTimeouts timeouts) {
    var objections = new CopyOnWriteArrayList<String>();
    var result =
        run(
            settings,
            timeouts,
            drive -> {
              var objection = FolderOwner.objection(drive);
              if (objection.isEmpty()) {
                VitalFiles.mend(drive);
                VitalFiles.mend(MirrorPaths.mirror(drive));
              } else if (drive.equals(settings.data().normalize())
                  || settings.drives().contains(drive)) {
                objections.add(objection.get());
              }
            });
    if (!objections.isEmpty()) {
      throw new StartException(objections.getFirst());
    }
    return result;
  }

  private static Result run(
      NodeConfiguration settings, DriveTimeouts timeouts, Consumer<Path> prepare) {
    var data = settings.data().normalize();
    if (settings.drives().isEmpty()
        && Stream.of(
                MirrorPaths.roster(data), data.resolve(KnownDrives.FILE), data.resolve(Fork.FILE))
            .noneMatch(VitalFile::exists)) {
      prepare.accept(data);
      return new Result(List.of(), false, Origin.of(List.of(data), List.of()));
    }
    return new RosterSearch(settings, timeouts, prepare).run();
  }

  private Optional<Occupant> occupant(Path drive) throws IOException {
    prepare.accept(drive);
    return Occupant.of(drive);
  }

  private Result run() {
    var given =
        Stream.concat(Stream.of(settings.data().normalize()), settings.drives().stream()).toList();
    var origin = origin(given);
    var data = origin.data();
    read(Stream.concat(Stream.of(data), given.stream()).distinct().toList(), origin);
    var identity = identity(data);
    var owner = identity.or(this::commonOwner);
    var own = owner.map(this::of).orElse(List.of());
    if (own.isEmpty() && !isMember) {
      requireNoneHidden(data, identity.isPresent());
    }
    // The list of drives also has those that the rosters have left out, which may have run since.
    if (owner.isPresent()) {
      read(listed.stream().filter(path -> !asked.contains(path)).toList(), origin);
      own = of(owner.get());
    }
    for (var named = named(own); !named.isEmpty(); named = named(own)) {
      read(named, origin);
      own = of(owner.orElseThrow());
    }
    if (isMember && !origin.uncopied().isEmpty()) {
      throw new StartException(
          ("%s is a copy of the data folder of a cluster node, and %s is a drive of the original."
               + " To move the folder, first rename or unmount the original; nothing was written")
              .formatted(data, origin.uncopied().getFirst()));
    }
    return new Result(own, isMember, origin);
  }

  private Origin origin(List<Path> given) {
    var found = new ArrayList<>(ask(given, this::occupant).values());
    var nodes = found.stream().map(Occupant::node).toList();
    var node =
        found.stream()
            .filter(each -> each.isDataFolder() && each.path().equals(given.getFirst()))
            .map(Occupant::node)
            .findFirst()
            .or(
                () ->
                    nodes.stream()
                        .max(Comparator.comparingInt(each -> Collections.frequency(nodes, each))));
    while (true) {
      found.removeIf(each -> !node.equals(Optional.of(each.node())));
      var named =
          found.stream()
              .flatMap(each -> each.named().stream())
              .filter(path -> !threads.containsKey(path))
              .distinct()
              .toList();
      if (named.isEmpty()) {
        unreadable.clear();
        var ids =
            found.stream().filter(each -> given.contains(each.path())).map(Occupant::id).toList();
        found.stream()
            .map(Occupant::places)
            .filter(places -> !places.isEmpty())
            .findFirst()
            .orElse(Map.of())
            .forEach(
                (id, path) -> {
                  if (!ids.contains(id)) {
                    listed.add(path);
                  }
                });
        return Origin.of(given, found);
      }
      found.addAll(ask(named, this::occupant).values());
    }
  }

  private interface Look<T> {
    Optional<T> at(Path drive) throws IOException;
  }

  /** Looks at drives side by side. */
  private <T> Map<DriveThread, T> ask(List<Path> drives, Look<T> look) {
    var answers = new LinkedHashMap<DriveThread, DriveThread.Answer<Optional<T>>>();
    for (var path : drives) {
      var drive = threads.computeIfAbsent(path, DriveThread::new);
      if (drive.isBusy()) {
        unreadable.put(path, "it does not answer");
      } else {
        answers.put(drive, drive.ask(() -> look.at(path)));
      }
    }
    var found = new LinkedHashMap<DriveThread, T>();
    answers.forEach(
        (drive, answer) -> {
          try {
            answer.within(timeouts.spinUp()).ifPresent(value -> found.put(drive, value));
          } catch (IOException failed) {
            unreadable.put(drive.path(), Reason.of(failed));
          }
        });
    return found;
  }

  private void read(List<Path> drives, Origin origin) {
    asked.addAll(drives);
    ask(drives, path -> rosterOn(path, origin))
        .forEach((drive, file) -> all.add(new Found(drive, file)));
  }

  private static Optional<RosterFile> rosterOn(Path drive, Origin origin) throws IOException {
    var file = RosterFile.in(drive);
    if (file.isPresent()
        && !origin.unmarked().contains(drive)
        && !Fork.in(drive).equals(origin.fork())) {
      throw new IOException("it belongs to another copy of the store");
    }
    if (file.isEmpty() && DataFolder.exists(MirrorPaths.mirror(drive))) {
      throw new IOException("it has a mirror, but no file roster");
    }
    return file;
  }

  private Optional<Roster.Owner> identity(Path data) {
    var drive = Optional.ofNullable(threads.get(data)).orElseThrow();
    try {
      if (drive.isBusy()) {
        return Optional.empty();
      }
      var folder = drive.ask(() -> DataFolder.openUnlocked(data)).within(timeouts.spinUp());
      isMember = drive.ask(folder::place).within(timeouts.spinUp()).isPresent();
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
        .filter(drive -> !ids.contains(drive.getKey()) && !asked.contains(drive.getValue()))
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
                    + " give all drives with --drive. Delete its files roster* only if they are"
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
