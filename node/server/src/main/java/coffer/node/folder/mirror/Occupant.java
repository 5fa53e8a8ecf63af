package coffer.node.folder.mirror;

import coffer.node.config.DataFolder;
import coffer.node.config.MirrorPaths;
import coffer.node.folder.part.Part;
import coffer.node.runtime.mark.CheckedProperties;
import coffer.node.storage.drive.DriveIdentity;
import coffer.node.storage.drive.KnownDrives;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/**
 * The drive that is at a path.
 *
 * @param id {@link #DATA} for a data folder
 * @param inode of its folder; equal for two paths to it
 * @param parts the inodes of its log, index and chunk store, which may be links to other disks
 * @param places where its list of drives has each of them, by id; empty if it has no list
 * @param listed when that list was written
 * @param named the paths in its list and its roster
 */
record Occupant(
    Path path,
    String node,
    String id,
    Fork fork,
    Object inode,
    Set<Object> parts,
    Map<String, Path> places,
    Instant listed,
    Set<Path> named) {
  static final String DATA = "data";

  /** Empty if the folder is no drive. Writes nothing. Blocks. */
  static Optional<Occupant> of(Path path) throws IOException {
    var further = DriveIdentity.in(path);
    var node = further.isPresent() ? further.map(DriveIdentity::node) : nodeOfDataFolder(path);
    if (node.isEmpty()) {
      return Optional.empty();
    }
    var parts = new HashSet<Object>();
    for (var part : List.of(Part.LOG, Part.INDEX, Part.CHUNKS)) {
      if (Files.exists(part.in(path))) {
        parts.add(inode(part.in(path)));
      }
    }
    var home = further.isPresent() ? MirrorPaths.mirror(path) : path;
    var places = places(home);
    var listed =
        places.isEmpty() || Files.notExists(home.resolve(KnownDrives.FILE))
            ? Instant.MIN
            : Files.getLastModifiedTime(home.resolve(KnownDrives.FILE)).toInstant();
    var named = new HashSet<>(places.values());
    RosterFile.intactIn(path).ifPresent(file -> named.addAll(file.roster().drives().values()));
    var id = further.map(DriveIdentity::id).orElse(DATA);
    return Optional.of(
        new Occupant(
            path, node.get(), id, Fork.in(path), inode(path), parts, places, listed, named));
  }

  private static Optional<String> nodeOfDataFolder(Path path) throws IOException {
    var ofChunks = DriveIdentity.in(Part.CHUNKS.in(path)).map(DriveIdentity::node);
    return ofChunks.isEmpty() && DataFolder.exists(path)
        ? Optional.of(DataFolder.openUnlocked(path).nodeId())
        : ofChunks;
  }

  private static Map<String, Path> places(Path home) throws IOException {
    var places = new HashMap<String, Path>();
    try {
      KnownDrives.places(home).forEach((id, at) -> places.put(places.isEmpty() ? DATA : id, at));
    } catch (CheckedProperties.DamagedException damaged) {
      // A start from this folder reports it.
    }
    return places;
  }

  static Object inode(Path path) throws IOException {
    return Objects.requireNonNull(Files.readAttributes(path, BasicFileAttributes.class).fileKey());
  }

  boolean isDataFolder() {
    return id.equals(DATA);
  }

  /** Whether nothing in the two folders says which is the original. */
  boolean isTwinOf(Occupant other) {
    return id.equals(other.id) && fork.equals(other.fork) && !inode.equals(other.inode);
  }
}
