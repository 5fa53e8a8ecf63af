package coffer.node.config;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;

/**
 * The folders of the drives beside the data folder. Those of the file, the environment and the
 * command line add up, so that naming one drive never takes another away.
 */
public final class DriveFolders {
  static final String SETTING = "drives";

  /** Holds folders separated by colons, like {@code PATH}. */
  public static final String VARIABLE = "COFFER_DRIVES";

  /** The most drives of a node, with its data folder. */
  public static final int COUNT_MAX = 64;

  private DriveFolders() {}

  /**
   * The settings of a node whose data folder is at the path of a drive, and the other way round.
   */
  public static NodeConfiguration swapped(NodeConfiguration settings, Path drive) {
    return settings.swappedWith(drive);
  }

  /** A folder as it was written, and where. */
  private record Named(String place, String written) {
    Path folder() {
      if (written.isBlank()) {
        throw refusal("expected a folder, but the name is empty");
      }
      if (!written.equals(written.strip())) {
        throw refusal("\"" + written + "\" begins or ends with white space");
      }
      if (written.matches(".*(,\\s*[/~]|\\s/|\\*|\\{.*\\.\\..*}).*")) {
        throw refusal(written + " looks like a list or a pattern: name each folder by itself");
      }
      try {
        return UserPath.of(written).toAbsolutePath().normalize();
      } catch (StartException wrong) {
        throw refusal(String.valueOf(wrong.getMessage()));
      }
    }

    StartException refusal(String cause) {
      return new StartException(place + ": " + cause);
    }
  }

  /**
   * @return absolute paths, without the data folder
   * @throws StartException for folders that cannot be separate drives
   */
  static List<Path> of(NodeOptions options, SettingsFile file, Environment environment, Path data) {
    var configured =
        file.find(SETTING).map(Setting::list).orElse(List.of()).stream()
            .map(one -> new Named(one.place() + ": " + SETTING, one.text()));
    var inherited =
        environment.text(VARIABLE).stream()
            .flatMap(text -> List.of(text.split(":", -1)).stream())
            .map(one -> new Named(VARIABLE, one));
    var given = options.drives().stream().map(one -> new Named("--drive", one));
    var all = new LinkedHashSet<Path>();
    for (var source : List.of(configured.toList(), inherited.toList(), given.toList())) {
      var ofSource = new ArrayList<Path>();
      for (var named : source) {
        var folder = named.folder();
        if (ofSource.contains(folder)) {
          throw named.refusal(folder + " is named twice");
        }
        var overlap = overlap(folder, data.normalize(), List.copyOf(all));
        if (overlap.isPresent()) {
          throw named.refusal(overlap.get());
        }
        ofSource.add(folder);
        all.add(folder);
      }
    }
    if (all.size() >= COUNT_MAX) {
      throw new StartException(
          "a node has at most %d drives with its data folder, not %d"
              .formatted(COUNT_MAX, all.size() + 1));
    }
    return List.copyOf(all);
  }

  /** A folder within another would be lost, emptied and counted together with it. */
  private static Optional<String> overlap(Path folder, Path data, List<Path> drives) {
    if (folder.equals(data)) {
      return Optional.of(folder + " is the data folder, which is a drive already");
    }
    if (isNested(folder, data)) {
      return Optional.of(folder + " and the data folder " + data + " lie within each other");
    }
    return drives.stream()
        .filter(other -> !other.equals(folder) && isNested(folder, other))
        .findFirst()
        .map(other -> folder + " and the drive " + other + " lie within each other");
  }

  private static boolean isNested(Path one, Path other) {
    return one.startsWith(other) || other.startsWith(one);
  }
}
