package coffer.node.folder.mirror;

import coffer.kms.rootkey.GeneratedKeyFile;
import coffer.kms.rootkey.RootKey;
import coffer.kms.rootkey.RootKeySource;
import coffer.kms.rootkey.RootKeys;
import coffer.node.config.DataFolder;
import coffer.node.config.NodeConfiguration;
import coffer.node.runtime.Count;
import coffer.node.storage.drive.DriveTimeouts;
import coffer.node.storage.drive.KnownDrives;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;

/**
 * The shares of the root key as a start or a command finds them on a node's drives. Methods block.
 */
@NullMarked
public final class StoppedShares {
  private final Path home;
  private final KeyShares shares;
  private final List<Path> drives;
  private final Map<Path, KeyShareFile> files;

  /**
   * Reads the shares. Writes nothing.
   *
   * @param configured with the data folder and the drives
   * @param home the data folder, or the mirror that stands in for it
   */
  public StoppedShares(NodeConfiguration configured, Path home) {
    this.home = home;
    shares = new KeyShares(DataFolder.clusterIdOf(home), DriveTimeouts.USUAL.spinUp());
    drives = drives(configured, home);
    files = shares.read(drives);
  }

  private static List<Path> drives(NodeConfiguration configured, Path home) {
    var data = configured.data().toAbsolutePath().normalize();
    var all = new LinkedHashSet<>(List.of(data));
    all.addAll(configured.drives());
    var search = RosterSearch.run(configured, DriveTimeouts.USUAL);
    search.drives().forEach(found -> all.add(found.drive().path()));
    try {
      var listed = KnownDrives.places(home).values();
      // The list in a copy of a data folder names the drives of its original.
      if (listed.contains(data)) {
        all.addAll(listed);
      }
    } catch (IOException damaged) {
      // A start from this folder reports it.
    }
    return List.copyOf(all);
  }

  /** The key that the shares give and {@code root-key.check} confirms. The caller closes it. */
  public Optional<RootKey> rebuild() {
    return Generation.among(files.values()).stream()
        .flatMap(each -> each.key(key -> GeneratedKeyFile.opens(key, home)).stream())
        .findFirst();
  }

  /** Whether the shares give the key, and why or why not, as a clause. */
  public String verdict() {
    var best = Generation.among(files.values()).stream().findFirst();
    if (best.isEmpty()) {
      return "no drive has a share of the key";
    }
    int found = best.get().shares().size();
    int needed = best.get().threshold();
    try (var key = rebuild().orElse(null)) {
      if (key != null) {
        return "%d drives have a share of the key, and any %d give it".formatted(found, needed);
      }
    }
    if (found >= needed) {
      return "the shares on the drives are those of another key";
    }
    var lacking = drives.stream().filter(drive -> !holds(drive, best.get()));
    var names = Choice.names(lacking);
    return "the key needs the shares of %d drives, and %s found%s"
        .formatted(
            needed,
            Count.of(found, "is", "are"),
            names.isEmpty() ? "" : " (none, or a damaged or outdated one, on " + names + ")");
  }

  private boolean holds(Path drive, Generation generation) {
    var file = files.get(drive);
    return file != null
        && file.shares().stream().anyMatch(share -> share.generation() == generation.id());
  }

  /** Whether any drive has a file for a share. */
  public boolean exist() {
    return !files.isEmpty();
  }

  /**
   * Follows a command that has changed the key of the locked folder: renews the shares of a
   * generated key, and erases those of any other.
   */
  void follow(Consumer<String> tell) {
    if (!exist()) {
      return;
    }
    if (!Files.exists(home.resolve(RootKeys.GENERATED_FILE))) {
      tell.accept(
          shares.erase(files.keySet())
              ? "erased the shares of the root key on " + Count.of(files.size(), "drive")
              : "some drives keep their shares of the root key until they are in service again");
      return;
    }
    int threshold =
        Generation.among(files.values()).stream().mapToInt(Generation::threshold).max().orElse(2);
    try (var key = RootKeys.open(new RootKeySource.GeneratedFile(), home)) {
      if (!shares.spread(key, List.copyOf(files.keySet()), threshold)) {
        tell.accept("too few drives are here for shares: only the host folder has the root key");
      }
    }
  }
}
