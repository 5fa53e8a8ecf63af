package coffer.node.config;

import coffer.node.peer.SuccessorIds;
import coffer.stage.Reason;
import coffer.vital.VitalFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Properties;

/**
 * The permanent identity of a data folder. Its file {@code identity} is a {@link CheckedFile} with
 * {@code version} (5; lower until this release has served it), {@code cluster}, {@code node} and
 * {@code zone}.
 *
 * @param cluster 32 hex digits, generated with the first folder of the cluster
 * @param node 32 hex digits, unique to this folder
 */
record FolderIdentity(String cluster, String node, String zone) {
  private static final String FILE = "identity";
  private static final String PREDECESSOR = "predecessor";
  private static final String VERSION = "5";
  private static final List<String> VERSIONS = List.of("1", "2", "3", "4", VERSION);

  /**
   * Reads the identity of a locked folder, or creates it.
   *
   * @param cluster the id of the cluster, which must match an existing folder; empty for any
   * @throws StartException if the zone, cluster or version differs
   */
  static FolderIdentity open(Path folder, String zone, Optional<String> cluster)
      throws IOException {
    var file = folder.resolve(FILE);
    if (!VitalFile.exists(file)) {
      var created = new FolderIdentity(cluster.orElseGet(ClusterId::generate), random(), zone);
      created.write(file);
      return created;
    }
    var properties = CheckedFile.load(file);
    var version = properties.getProperty("version", "");
    if (!VERSIONS.contains(version)) {
      throw new StartException(
          file + " has version " + version + ", but this release supports only 1 to " + VERSION);
    }
    var found = of(properties);
    if (!zone.equals(found.zone)) {
      throw new StartException(
          "the data folder " + folder + " belongs to zone " + found.zone + ", not " + zone);
    }
    if (cluster.isPresent() && !cluster.get().equals(found.cluster)) {
      throw new StartException(
          "the data folder %s does not belong to cluster %s, but to %s"
              .formatted(folder, cluster.get(), found.cluster));
    }
    return found;
  }

  /**
   * Reads the identity of a folder, which need not be locked.
   *
   * @throws StartException if there is no data folder
   */
  static FolderIdentity read(Path folder) {
    var file = folder.resolve(FILE);
    if (!VitalFile.exists(file)) {
      throw new StartException("there is no Coffer data folder in " + folder);
    }
    try {
      return of(CheckedFile.load(file));
    } catch (IOException failed) {
      throw new StartException(file + " cannot be read: " + Reason.of(failed));
    }
  }

  /** Whether the file has the version of an earlier release. */
  static boolean isOfEarlierRelease(Path folder) throws IOException {
    return !VERSION.equals(CheckedFile.load(folder.resolve(FILE)).getProperty("version"));
  }

  /** Whether 0.5.0 or an earlier release has served the folder last; false for a new folder. */
  static boolean precedesTlsByDefault(Path folder) {
    var file = folder.resolve(FILE);
    try {
      return VitalFile.exists(file)
          && CheckedFile.load(file).getProperty("version", "").matches("[1-4]");
    } catch (IOException damaged) {
      // Reported when the folder is opened.
      return false;
    }
  }

  /** Gives the file of a locked folder this release's version. */
  void raiseVersion(Path folder) throws IOException {
    var file = folder.resolve(FILE);
    var properties = CheckedFile.load(file);
    if (!VERSION.equals(properties.setProperty("version", VERSION))) {
      CheckedFile.write(file, properties);
    }
  }

  /**
   * Gives a locked folder a new node id, unless its id was made for the same predecessor, or none.
   */
  static void succeed(Path folder, Optional<String> predecessor) throws IOException {
    var file = folder.resolve(FILE);
    var properties = CheckedFile.load(file);
    if (!predecessor.equals(Optional.ofNullable(properties.getProperty(PREDECESSOR)))) {
      properties.setProperty(
          "node", predecessor.map(SuccessorIds::successorOf).orElseGet(FolderIdentity::random));
      properties.remove(PREDECESSOR);
      predecessor.ifPresent(id -> properties.setProperty(PREDECESSOR, id));
      CheckedFile.write(file, properties);
    }
  }

  static boolean isIn(Path folder) {
    return !Files.notExists(folder.resolve(FILE)) || VitalFile.exists(folder.resolve(FILE));
  }

  /** Reads the zone of a folder; empty if the folder is new or its identity is damaged. */
  static Optional<String> zoneOf(Path folder) {
    var file = folder.resolve(FILE);
    if (!VitalFile.exists(file)) {
      return Optional.empty();
    }
    try {
      return Optional.of(of(CheckedFile.load(file)).zone).filter(zone -> !zone.isEmpty());
    } catch (IOException damaged) {
      // Reported when the folder is opened.
      return Optional.empty();
    }
  }

  private static FolderIdentity of(Properties found) {
    return new FolderIdentity(
        found.getProperty("cluster", ""),
        found.getProperty("node", ""),
        found.getProperty("zone", ""));
  }

  private void write(Path file) throws IOException {
    var properties = new Properties();
    properties.setProperty("version", VERSION);
    properties.setProperty("cluster", cluster);
    properties.setProperty("node", node);
    properties.setProperty("zone", zone);
    CheckedFile.write(file, properties);
  }

  private static String random() {
    var bytes = new byte[16];
    new SecureRandom().nextBytes(bytes);
    return HexFormat.of().formatHex(bytes);
  }
}
