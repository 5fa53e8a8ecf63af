package coffer.node.folder.host;

import coffer.durable.DurableFile;
import coffer.node.config.DataFolder;
import coffer.node.config.HostFolder;
import coffer.node.config.NodeConfiguration;
import coffer.node.config.SecretLinks;
import coffer.node.config.StartException;
import coffer.node.runtime.Folders;
import coffer.stage.Reason;
import coffer.store.checksum.Hashes;
import coffer.vital.PrivateFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The folder of one data folder's secrets within the host folder. It is {@code CLUSTER-ID/NODE-ID},
 * unless a twin with the same ids still is at the path in that folder's file {@value #USER}. Such a
 * copy gets {@code NODE-ID.HASH}, so that its rotations change nothing for its original. Methods
 * block.
 */
final class HostPlace {
  private static final String USER = "data-folder";
  private static final int USER_BYTES_MAX = 8192;

  private final HostFolder host;
  private final NodeConfiguration configured;
  private final DataFolder folder;
  private final Path data;
  private @Nullable Path chosen;

  /**
   * @param configured with the data folder, even if {@code folder} is a mirror
   */
  HostPlace(HostFolder host, NodeConfiguration configured, DataFolder folder) {
    this.host = host.orLinkedFrom(folder);
    this.configured = configured;
    this.folder = folder;
    data = configured.data().toAbsolutePath().normalize();
  }

  /** Whether there is a host folder at all. */
  boolean isKnown() {
    return host.location().isPresent();
  }

  /**
   * The folder, which need not exist.
   *
   * @throws StartException if there is no host folder, or it is within a drive
   */
  Path path() {
    if (chosen == null) {
      host.requireApartFrom(configured);
      chosen = choose();
    }
    return chosen;
  }

  private Path choose() {
    var first = host.ofNode(folder.clusterId(), folder.nodeId());
    var all = of(folder.nodeId());
    var linked =
        SecretLinks.NAMES.stream()
            .map(name -> SecretLinks.target(folder.path().resolve(name)).resolveSibling(""))
            .filter(all::contains);
    var hash = Hashes.sha256().digest(data.toString().getBytes(StandardCharsets.UTF_8));
    return all.stream()
        .filter(place -> userOf(place).filter(this::isThis).isPresent())
        .findFirst()
        .or(
            () ->
                Stream.concat(linked, Stream.of(first))
                    .filter(place -> !isInUse(place, folder.nodeId()))
                    .findFirst())
        .orElse(first.resolveSibling(folder.nodeId() + "." + HexFormat.of().formatHex(hash, 0, 4)));
  }

  /**
   * Creates the folder, and records that this data folder uses it. Writes nothing if that is done.
   *
   * @throws StartException if it cannot be written
   */
  Path claim() {
    var place = path();
    if (!userOf(place).equals(Optional.of(data))) {
      host.create(place);
      try {
        DurableFile.replace(place.resolve(USER), (data + "\n").getBytes(StandardCharsets.UTF_8));
      } catch (IOException failed) {
        throw host.unwritable(Reason.of(failed));
      }
    }
    return place;
  }

  /** The folders of a node of this store, and of its copies. */
  List<Path> of(String nodeId) {
    if (!isKnown()) {
      return List.of();
    }
    try {
      return Folders.list(host.ofNode(folder.clusterId(), nodeId).resolveSibling("")).stream()
          .filter(place -> nodeOf(place).equals(nodeId) && Files.isDirectory(place))
          .sorted()
          .toList();
    } catch (IOException failed) {
      throw new StartException(
          "cannot read the host folder " + host.path() + ": " + Reason.of(failed));
    }
  }

  private static String nodeOf(Path place) {
    return String.valueOf(place.getFileName()).replaceFirst("\\.[0-9a-f]{8}$", "");
  }

  /** Whether a file is in a host folder, and so is Coffer's and not an operator's own. */
  boolean isOfCoffer(Path file) {
    return file.resolveSibling("").resolveSibling("").endsWith(folder.clusterId());
  }

  /** Whether another data folder of that node is where it last used the place. */
  boolean isInUse(Path place, String nodeId) {
    return userOf(place).filter(user -> !isThis(user) && hasNode(user, nodeId)).isPresent();
  }

  private static boolean hasNode(Path user, String nodeId) {
    try {
      return DataFolder.exists(user) && DataFolder.openUnlocked(user).nodeId().equals(nodeId);
    } catch (StartException unreadable) {
      return true;
    }
  }

  private boolean isThis(Path user) {
    try {
      return user.equals(data) || Files.isSameFile(user, data);
    } catch (IOException missing) {
      return false;
    }
  }

  private static Optional<Path> userOf(Path place) {
    try {
      var line = PrivateFile.read(place.resolve(USER), USER_BYTES_MAX);
      return Optional.of(Path.of(new String(line, StandardCharsets.UTF_8).replaceFirst("\n$", "")));
    } catch (IOException | InvalidPathException none) {
      return Optional.empty();
    }
  }
}
