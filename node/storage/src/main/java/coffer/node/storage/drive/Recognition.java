package coffer.node.storage.drive;

import coffer.node.storage.drive.DriveStatus.State;
import coffer.node.storage.drive.KnownDrive.Role;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * The matching of the folders that a node finds at its start to the further drives that it
 * remembers. Pure.
 *
 * @param known the drives that it remembers, at their present paths
 * @param adopted the folders that become drives
 * @param ignored a sentence for each configured folder that is not used
 */
record Recognition(List<KnownDrive> known, List<Path> adopted, List<String> ignored) {

  /** A folder, with its path without links. */
  record Seen(Path real, Finding finding) {}

  /**
   * @param remembered the list, without the data folder
   * @param seen the configured folders, and those of the remembered drives
   * @param data the data folder, without links
   * @throws DriveException if the settings name a folder that cannot be a drive
   */
  static Recognition of(
      List<KnownDrive> remembered, List<Path> configured, Map<Path, Seen> seen, Path data) {
    var folders = distinct(configured, seen, data);
    var located = located(configured, folders);
    var used = remembered.stream().filter(drive -> drive.role() != Role.FORGOTTEN).toList();
    var taken = new HashSet<Path>();
    used.forEach(drive -> Optional.ofNullable(located.get(drive.id())).ifPresent(taken::add));
    var vacated = new ArrayList<KnownDrive>();
    for (var drive : used) {
      if (located.containsKey(drive.id()) && !taken.contains(drive.path())) {
        vacated.add(drive);
      }
    }
    var known = new ArrayList<KnownDrive>();
    for (var drive : used) {
      var path = located.get(drive.id());
      if (path == null && taken.contains(drive.path()) && !vacated.isEmpty()) {
        // This drive was not found, and another one is at its path. The two have probably swapped
        // mount points, so it is expected at a path that was vacated.
        known.add(drive.at(vacated.removeFirst().path()));
      } else {
        known.add(path != null ? drive.at(path) : successor(drive, remembered, located));
      }
    }
    var recognition = new Recognition(known, new ArrayList<>(), new ArrayList<>());
    var retired = new ArrayList<>(vacated);
    remembered.stream().filter(drive -> drive.role() == Role.FORGOTTEN).forEach(retired::add);
    boolean allFound = known.stream().allMatch(drive -> located.containsKey(drive.id()));
    for (var path : configured) {
      var finding = Objects.requireNonNull(folders.get(path)).finding();
      recognition.consider(path, finding, retired, allFound);
    }
    return recognition;
  }

  /**
   * Returns the replacement of a drive if its path holds a drive of this node that the list does
   * not know, otherwise the drive itself. A list that was read from a mirror may be older than that
   * replacement.
   */
  private static KnownDrive successor(
      KnownDrive drive, List<KnownDrive> remembered, Map<String, Path> located) {
    return located.entrySet().stream()
        .filter(found -> found.getValue().equals(drive.path()))
        .filter(found -> remembered.stream().noneMatch(other -> other.id().equals(found.getKey())))
        .findAny()
        .map(found -> drive.succeededBy(found.getKey(), drive.path()))
        .orElse(drive);
  }

  private void consider(Path path, Finding finding, List<KnownDrive> retired, boolean allFound) {
    if (known.stream().anyMatch(drive -> drive.path().equals(path))) {
      return;
    }
    var former =
        retired.stream()
            .filter(
                drive -> drive.path().equals(path) || finding.id().equals(Optional.of(drive.id())))
            .findAny();
    if (former.isPresent()) {
      // An empty mount point must not become a drive by a restart.
      known.add(former.get().at(path).as(Role.FORGOTTEN));
      ignored.add(
          "%s is no longer a drive of this node: remove it from the settings, or run coffer drive add"
              .formatted(path));
    } else if (finding.isAdoptable()) {
      adopted.add(path);
    } else if (!allFound && finding.state() != State.FOREIGN) {
      ignored.add(
          "%s may be a known drive, and cannot be read: %s".formatted(path, finding.reason()));
    } else {
      throw refusal(path, finding);
    }
  }

  static DriveException refusal(Path path, Finding finding) {
    return new DriveException(
        "%s cannot be a drive: %s%s"
            .formatted(
                path,
                finding.reason(),
                finding.state() == State.FOREIGN ? ". Give a new or empty folder" : ""));
  }

  /** Refuses two folders if they are the same, or one is in the other. */
  static void requireApart(Path path, Path real, Path other, Path otherReal) {
    if (real.equals(otherReal)) {
      throw new DriveException("%s and %s are the same folder".formatted(path, other));
    }
    if (real.startsWith(otherReal) || otherReal.startsWith(real)) {
      throw new DriveException(
          "%s and %s cannot both be drives: one is inside the other".formatted(path, other));
    }
  }

  /** Leaves out the remembered paths that lead to a configured folder. */
  private static Map<Path, Seen> distinct(List<Path> configured, Map<Path, Seen> seen, Path data) {
    var folders = new LinkedHashMap<>(seen);
    for (var path : configured) {
      var real = Objects.requireNonNull(seen.get(path)).real();
      requireApart(path, real, data, data);
      seen.forEach(
          (other, found) -> {
            if (found.real().equals(real) && !configured.contains(other)) {
              folders.remove(other);
            } else if (!other.equals(path) && isInUse(other, found, configured)) {
              requireApart(path, real, other, found.real());
            }
          });
    }
    return folders;
  }

  /**
   * Whether a path is configured or holds a drive of this node. A path that is only remembered may
   * overlap a configured one, since a drive may have moved into a subfolder of its former path, or
   * out of one.
   */
  private static boolean isInUse(Path path, Seen seen, List<Path> configured) {
    return configured.contains(path) || seen.finding().id().isPresent();
  }

  /** The folder of each id. Of a drive that was copied, the one in the settings counts. */
  private static Map<String, Path> located(List<Path> configured, Map<Path, Seen> folders) {
    var located = new HashMap<String, Path>();
    for (var path : configured) {
      var id = Objects.requireNonNull(folders.get(path)).finding().id();
      var other = id.map(found -> located.put(found, path));
      if (other.isPresent()) {
        throw new DriveException(
            "%s and %s are both drive %s: the same folder, or a copy. Give only one of them"
                .formatted(other.get(), path, id.orElseThrow()));
      }
    }
    folders.forEach(
        (path, seen) -> seen.finding().id().ifPresent(id -> located.putIfAbsent(id, path)));
    return located;
  }
}
