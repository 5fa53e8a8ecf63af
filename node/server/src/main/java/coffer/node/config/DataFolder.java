package coffer.node.config;

import coffer.durable.DurableFile;
import coffer.durable.FolderOwner;
import coffer.durable.ProcessUser;
import coffer.node.peer.Member;
import coffer.node.runtime.Folders;
import coffer.node.runtime.LockFile;
import coffer.node.runtime.ReadOnlyMount;
import coffer.node.runtime.mark.LaterVersionException;
import coffer.node.runtime.mark.StoredVersion;
import coffer.stage.Reason;
import coffer.vital.PrivateFile;
import coffer.vital.VitalFile;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.TreeSet;

/**
 * The data folder of a node, locked by one process at a time. Apart from the folders of other
 * packages it contains
 *
 * <ul>
 *   <li>{@code lock}, locked while a process uses the folder,
 *   <li>{@code identity}, see {@link FolderIdentity},
 *   <li>{@code cluster}, a {@link CheckedFile} with the node's {@link Place} in its cluster,
 *   <li>{@code peers}, the last known nodes of the cluster: {@link PeersFile},
 *   <li>{@code fenced}, a {@link CheckedFile} with the ids that recoveries have shut out,
 *   <li>{@link WrappedCredentials} and {@link SecretLinks}, if Coffer generated these secrets.
 * </ul>
 */
public final class DataFolder implements AutoCloseable {
  private static final String VERSION = "1";

  private final Path path;
  private final Optional<LockFile> lock;
  private final FolderIdentity identity;

  private DataFolder(Path path, Optional<LockFile> lock, FolderIdentity identity) {
    this.path = path;
    this.lock = lock;
    this.identity = identity;
  }

  /**
   * Opens and locks the folder, or creates it.
   *
   * @param zone the zone of the node, which must match an existing folder
   * @throws StartException if another process uses the folder, or its zone or version differs
   */
  public static DataFolder open(Path path, String zone) {
    return open(path, zone, Optional.empty());
  }

  /**
   * Opens and locks the folder, or creates it.
   *
   * @param cluster the id of the cluster, which must match an existing folder; empty for any
   */
  public static DataFolder open(Path path, String zone, Optional<String> cluster) {
    try {
      requireKnown(path);
      requireOwner(path);
      if (ReadOnlyMount.holds(path)) {
        throw new StartException(
            "cannot change the data folder " + path + ": Read-only file system");
      }
      DurableFile.createFolders(path);
      var lock = locked(path);
      try {
        var identity = FolderIdentity.open(path, zone, cluster);
        FolderModes.restrict(path);
        // Files that a killed process created, such as the root key, may not be durable yet.
        DurableFile.forceFolder(path);
        return new DataFolder(path, Optional.of(lock), identity);
      } catch (IOException | RuntimeException failed) {
        lock.close();
        throw failed;
      }
    } catch (AccessDeniedException denied) {
      var user = ProcessUser.name();
      var file = Path.of(String.valueOf(denied.getFile()));
      if (Files.isSymbolicLink(file) && SecretLinks.NAMES.stream().anyMatch(file::endsWith)) {
        throw new StartException(
            "the user %s may not use %s, to which %s leads: as root, give the host folder to that user"
                .formatted(user, SecretLinks.target(file), file));
      }
      throw new StartException(
          "the user %s may not use %s: as root, mkdir -p %s && chown -R %s %s"
              .formatted(user, denied.getFile(), path, user, path));
    } catch (IOException failed) {
      throw new StartException("cannot use the data folder " + path + ": " + Reason.of(failed));
    }
  }

  /**
   * Makes earlier releases refuse the folder. A node does this before it writes what they would
   * misread, and before it tells others its feature level.
   *
   * @param trial runs first unless they refuse it already; if it fails, the folder stays open to
   *     them
   */
  public void closeToEarlierReleases(Runnable trial) {
    try {
      if (FolderIdentity.isOfEarlierRelease(path)) {
        trial.run();
        identity.raiseVersion(path);
      }
    } catch (IOException failed) {
      throw new StartException("cannot upgrade the data folder " + path + ": " + Reason.of(failed));
    }
  }

  /** Refuses root in a folder of another user, who could not use the files that it writes. */
  public static void requireOwner(Path path) {
    var objection = FolderOwner.objectionEvenIfNew(path);
    if (objection.isPresent()) {
      throw new StartException(objection.get());
    }
  }

  /** Whether the folder has an identity, which it gets before anything else. */
  public static boolean exists(Path path) {
    return FolderIdentity.isIn(path);
  }

  /** The file that a folder has from the beginning of a restore to its end. */
  public static Path restoreMark(Path path) {
    return path.resolve("restoring");
  }

  /**
   * Refuses a folder that a restore has not finished.
   *
   * @throws StartException with what to do
   */
  public static void requireNoRestore(Path path) {
    if (Files.exists(restoreMark(path))) {
      throw new StartException(
          "the restore into "
              + path
              + " has not finished: run coffer restore again, or delete the folder");
    }
  }

  /** The folder of the certificate authority. */
  public static Path tls(Path path) {
    return path.resolve("tls");
  }

  /** Whether another process has locked the folder. */
  public static boolean inUse(Path path) {
    try {
      locked(path).close();
      return false;
    } catch (StartException held) {
      return true;
    } catch (IOException failed) {
      throw new StartException("cannot use the data folder " + path + ": " + Reason.of(failed));
    }
  }

  private static void requireKnown(Path path) throws IOException {
    try {
      StoredVersion.requireKnown(path);
    } catch (LaterVersionException later) {
      throw new StartException(String.valueOf(later.getMessage()));
    }
  }

  private static LockFile locked(Path path) throws IOException {
    return LockFile.tryLock(path.resolve("lock"))
        .orElseThrow(
            () ->
                new StartException(
                    "the data folder " + path + " is in use by another process or node"));
  }

  /**
   * Opens a folder without locking it, to read its identity, place and peers.
   *
   * @throws StartException if there is no data folder
   */
  public static DataFolder openUnlocked(Path path) {
    return new DataFolder(path, Optional.empty(), readIdentity(path));
  }

  /**
   * Returns the cluster id of a folder without locking it.
   *
   * @throws StartException if there is no data folder
   */
  public static String clusterIdOf(Path path) {
    return readIdentity(path).cluster();
  }

  private static FolderIdentity readIdentity(Path path) {
    try {
      requireKnown(path);
    } catch (IOException failed) {
      throw new StartException("cannot read the data folder " + path + ": " + Reason.of(failed));
    }
    return FolderIdentity.read(path);
  }

  /**
   * A node's place in its cluster.
   *
   * @param host address or name at which other nodes reach this one
   * @param port first of three consecutive ports
   * @param foundsRegion whether the cluster was created with this folder
   * @param foundsZone whether its zone was
   */
  public record Place(String host, int port, boolean foundsRegion, boolean foundsZone) {}

  /** Returns the place; empty for a standalone node, and for one that has not joined yet. */
  public Optional<Place> place() {
    var file = path.resolve("cluster");
    if (!VitalFile.exists(file)) {
      return Optional.empty();
    }
    try {
      var properties = CheckedFile.load(file);
      return Optional.of(
          new Place(
              properties.getProperty("host", ""),
              Integer.parseInt(properties.getProperty("port", "")),
              Boolean.parseBoolean(properties.getProperty("founds-region", "")),
              Boolean.parseBoolean(properties.getProperty("founds-zone", ""))));
    } catch (IOException | NumberFormatException failed) {
      throw new StartException(file + " cannot be read: " + Reason.of(failed));
    }
  }

  /** Saves the place. It is the last step of a join, so that a join is repeated after a crash. */
  public void save(Place place) {
    var properties = new Properties();
    properties.setProperty("version", VERSION);
    properties.setProperty("host", place.host());
    properties.setProperty("port", Integer.toString(place.port()));
    properties.setProperty("founds-region", Boolean.toString(place.foundsRegion()));
    properties.setProperty("founds-zone", Boolean.toString(place.foundsZone()));
    try {
      CheckedFile.write(path.resolve("cluster"), properties);
    } catch (IOException failed) {
      throw new StartException(
          "cannot save the node's place in the cluster in " + path + ": " + Reason.of(failed));
    }
  }

  /** Returns the last known nodes of the cluster. */
  public List<Member> peers() {
    return new PeersFile(path).read();
  }

  /** Saves the nodes of the cluster, for a start at which no other source is available. */
  public void save(List<Member> members) {
    new PeersFile(path).write(members);
  }

  /** Returns the ids that recoveries have fenced, as far as this node knows. */
  public Set<String> fenced() {
    var file = path.resolve("fenced");
    try {
      return VitalFile.exists(file)
          ? Set.of(CheckedFile.load(file).getProperty("ids", "").split(" "))
          : Set.of();
    } catch (IOException failed) {
      throw new StartException(file + " cannot be read: " + Reason.of(failed));
    }
  }

  /** Replaces the ids that are fenced. */
  public void saveFenced(Set<String> ids) {
    if (ids.isEmpty()) {
      return;
    }
    var properties = new Properties();
    properties.setProperty("version", VERSION);
    properties.setProperty("ids", String.join(" ", new TreeSet<>(ids)));
    try {
      CheckedFile.write(path.resolve("fenced"), properties);
    } catch (IOException failed) {
      throw new StartException(
          "cannot save the fenced nodes in " + path + ": " + Reason.of(failed));
    }
  }

  public Path path() {
    return path;
  }

  /** The id of the cluster: 32 hex digits, generated with its first folder. */
  public String clusterId() {
    return identity.cluster();
  }

  /** See {@link ClusterId#isCodedFromBirth}. */
  public boolean isCodedFromBirth() {
    return ClusterId.isCodedFromBirth(identity.cluster());
  }

  /** The zone of the node, which never changes. */
  public String zone() {
    return identity.zone();
  }

  /** The id of the node: 32 hex digits, unique to this folder. */
  public String nodeId() {
    return identity.node();
  }

  /**
   * Deletes a folder recursively, if it exists. Overwrites root keys and credentials at its top.
   */
  public static void delete(Path tree) {
    if (!Files.exists(tree, LinkOption.NOFOLLOW_LINKS)) {
      return;
    }
    try {
      for (var file :
          Files.isDirectory(tree, LinkOption.NOFOLLOW_LINKS) ? Folders.list(tree) : List.of(tree)) {
        if (String.valueOf(file.getFileName()).startsWith("root-") && Files.isRegularFile(file)) {
          PrivateFile.erase(file);
        }
      }
      Folders.delete(tree);
      DurableFile.forceFolder(tree.toAbsolutePath().resolveSibling(""));
    } catch (IOException failed) {
      throw new StartException("cannot delete " + tree + ": " + Reason.of(failed));
    }
  }

  @Override
  public void close() {
    try {
      if (lock.isPresent()) {
        lock.get().close();
      }
    } catch (IOException ignored) {
      // The lock ends with the process.
    }
  }
}
