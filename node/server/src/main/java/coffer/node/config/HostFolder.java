package coffer.node.config;

import coffer.durable.DurableFile;
import coffer.durable.ProcessUser;
import coffer.kms.rootkey.RootKeySource;
import coffer.stage.Reason;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The folder of the machine, apart from all drives, for what must not leave the house with a drive.
 * A node's files are in {@code CLUSTER-ID/NODE-ID} within it.
 *
 * @param location empty if nothing names one and the user has no home folder
 * @param isNamed whether an option, a variable or a setting names it
 */
public record HostFolder(Optional<Path> location, boolean isNamed) {
  /** The variable that overrides the setting {@code host-folder}. */
  public static final String VARIABLE = "COFFER_HOST_FOLDER";

  static final String SETTING = "host-folder";

  private static final String WAY_OUT =
      "name a folder that is on none of the store's drives with --host-folder, COFFER_HOST_FOLDER"
          + " or the setting host-folder";

  /** The folder at this path. */
  public static HostFolder at(Path path) {
    return new HostFolder(Optional.of(path.toAbsolutePath().normalize()), true);
  }

  /**
   * The default of this installation, which its launcher may set, or else of this process's user.
   */
  public static HostFolder usual() {
    return absolute(System.getProperty("coffer.host-folder", ""))
        .map(path -> new HostFolder(Optional.of(path), false))
        .orElseGet(() -> usual(System.getenv(), System.getProperty("user.home", "")));
  }

  /** Relative paths are ignored, as the XDG Base Directory Specification asks. */
  static HostFolder usual(Map<String, String> variables, String userHome) {
    var state = absolute(variables.getOrDefault("XDG_STATE_HOME", ""));
    var home = absolute(variables.getOrDefault("HOME", "")).or(() -> absolute(userHome));
    return new HostFolder(
        state
            .or(() -> home.map(path -> path.resolve(".local/state")))
            .map(path -> path.resolve("coffer")),
        false);
  }

  private static Optional<Path> absolute(String path) {
    return path.startsWith("/") ? Optional.of(Path.of(path).normalize()) : Optional.empty();
  }

  static HostFolder of(NodeOptions options, SettingsFile file, Environment environment) {
    return options
        .hostFolder()
        .or(() -> environment.setting(VARIABLE).map(Setting::path))
        .or(() -> file.path(SETTING))
        .map(HostFolder::at)
        .orElseGet(HostFolder::usual);
  }

  /**
   * @throws StartException if there is none
   */
  public Path path() {
    return location.orElseThrow(
        () ->
            new StartException(
                "there is no host folder for the root key and the root credentials, since neither"
                    + " XDG_STATE_HOME nor HOME is set: "
                    + WAY_OUT));
  }

  /**
   * Unless this one is named, returns the host folder that a data folder links to, if that is
   * there. A start with another {@code HOME} thus goes on with the same.
   */
  public HostFolder orLinkedFrom(DataFolder folder) {
    return SecretLinks.NAMES.stream()
        .filter(_ -> !isNamed)
        .map(name -> SecretLinks.target(folder.path().resolve(name)).resolveSibling(""))
        .filter(place -> place.resolveSibling("").endsWith(folder.clusterId()))
        .filter(place -> String.valueOf(place.getFileName()).startsWith(folder.nodeId()))
        .filter(Files::isDirectory)
        .map(
            place ->
                new HostFolder(Optional.of(place.resolveSibling("").resolveSibling("")), false))
        .findFirst()
        .orElse(this);
  }

  /** The folder of one node's files, which need not exist. */
  public Path ofNode(String clusterId, String nodeId) {
    if (!(clusterId + " " + nodeId).matches("[\\w-]{1,64} [\\w-]{1,64}")) {
      throw new StartException("the identity of the data folder has ids that Coffer does not make");
    }
    return path().resolve(clusterId).resolve(nodeId);
  }

  /**
   * Creates a folder within this one, for its user alone.
   *
   * @throws StartException if that fails, or the user may not write to it
   */
  public Path create(Path folder) {
    try {
      DurableFile.createFolders(folder);
    } catch (IOException failed) {
      throw unwritable(Reason.of(failed));
    }
    if (!Files.isWritable(folder)) {
      throw unwritable(folder + " is read-only");
    }
    return folder;
  }

  /** The refusal of a start that has failed to write here. */
  public StartException unwritable(String cause) {
    return new StartException(
        "the user %s cannot write to the host folder %s (%s): allow that, or %s"
            .formatted(ProcessUser.name(), path(), cause, WAY_OUT));
  }

  /**
   * @throws StartException if this folder is within the data folder or a drive, also through links,
   *     or if a generated key would end with its container
   */
  public void requireApartFrom(NodeConfiguration settings) {
    var host = resolved(path());
    var holder =
        Stream.concat(Stream.of(settings.data()), settings.drives().stream())
            .filter(drive -> host.startsWith(resolved(drive)))
            .findFirst();
    if (holder.isPresent()) {
      throw new StartException(
          "the host folder %s is within %s, and would leave the machine with that drive: %s"
              .formatted(path(), holder.get(), WAY_OUT));
    }
    if (settings.rootKey() instanceof RootKeySource.GeneratedFile) {
      var drives = Stream.concat(Stream.of(settings.data()), settings.drives().stream());
      ContainerVolumes.requireOfThisProcess(path(), drives.toList(), "the root key");
      if (!isNamed) {
        ContainerVolumes.requireOfDefault(path(), settings.data());
      }
    }
  }

  /** Follows the links in that part of a path which exists. */
  static Path resolved(Path path) {
    var absolute = path.toAbsolutePath().normalize();
    try {
      return absolute.toRealPath();
    } catch (IOException missing) {
      var parent = absolute.getParent();
      return parent == null ? absolute : resolved(parent).resolve(absolute.getFileName());
    }
  }
}
