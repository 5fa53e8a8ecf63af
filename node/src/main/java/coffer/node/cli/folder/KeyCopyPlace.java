package coffer.node.cli.folder;

import coffer.kms.rootkey.RootKeySource.KeyFile;
import coffer.kms.rootkey.RootKeys;
import coffer.node.config.DataFolder;
import coffer.node.config.NodeConfiguration;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The places where a file is not the operator's copy of the root key: it would be lost with the
 * node, or be stolen with what it protects.
 */
public record KeyCopyPlace(NodeConfiguration settings) {
  /** Says where the file is, if that is such a place. It need not exist. */
  public Optional<String> objection(Path file) {
    var real = resolved(file);
    if (settings.rootKey() instanceof KeyFile(var own) && real.equals(resolved(own))) {
      return Optional.of("is the node's root-key-file");
    }
    // The link shows the host folder of a node that got it from an option.
    var link = settings.data().resolve(RootKeys.GENERATED_FILE);
    var linked = Files.isSymbolicLink(link) ? hostFolderOf(resolved(link)) : Optional.<Path>empty();
    if (Stream.concat(settings.hostFolder().location().stream(), linked.stream())
        .anyMatch(folder -> real.startsWith(resolved(folder)))) {
      return Optional.of("is in the host folder");
    }
    if (real.equals(resolved(link))) {
      return Optional.of("is the node's own root key");
    }
    for (var folder = real.getParent(); folder != null; folder = folder.getParent()) {
      if (folder.equals(resolved(settings.data()))
          || (DataFolder.exists(folder) && has(folder, RootKeys.CHECK_FILE))) {
        return Optional.of("is in the data folder " + folder);
      }
      if (settings.drives().stream().map(KeyCopyPlace::resolved).anyMatch(folder::equals)
          || (has(folder, "drive") && Files.isDirectory(folder.resolve("chunks")))) {
        return Optional.of("is on the drive " + folder);
      }
      if (has(folder, "coffer-backups")) {
        return Optional.of("is with the backups in " + folder);
      }
    }
    return Optional.empty();
  }

  /** An operator's own link leads to a file that is not in {@code CLUSTER-ID/NODE-ID}. */
  private Optional<Path> hostFolderOf(Path key) {
    return Optional.ofNullable(key.getParent())
        .map(Path::getParent)
        .filter(_ -> DataFolder.exists(settings.data()))
        .filter(cluster -> cluster.endsWith(DataFolder.clusterIdOf(settings.data())))
        .map(Path::getParent);
  }

  private static boolean has(Path folder, String name) {
    return Files.isRegularFile(folder.resolve(name));
  }

  /** Follows the links in that part of a path which exists. */
  private static Path resolved(Path path) {
    var absolute = path.toAbsolutePath();
    try {
      return absolute.toRealPath();
    } catch (IOException missing) {
      var parent = absolute.getParent();
      return parent == null
          ? absolute
          : resolved(parent).resolve(absolute.getFileName()).normalize();
    }
  }
}
