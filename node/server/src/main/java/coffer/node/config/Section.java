package coffer.node.config;

import com.typesafe.config.ConfigObject;
import com.typesafe.config.ConfigValueType;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * A group of settings in the configuration file. Unknown names are rejected, since a misspelt
 * setting would otherwise be ignored.
 */
final class Section {
  private final String prefix;
  private final ConfigObject object;

  private Section(String prefix, ConfigObject object) {
    this.prefix = prefix;
    this.object = object;
  }

  /** Returns the top level of the file. */
  static Section of(ConfigObject root, Set<String> known) {
    return known("", root, known);
  }

  /** Returns the settings within another. */
  static Section in(Setting setting, Set<String> known) {
    if (!(setting.value() instanceof ConfigObject object)) {
      throw setting.invalid("settings in braces, {...}");
    }
    return known(setting.name() + ".", object, known);
  }

  private static Section known(String prefix, ConfigObject object, Set<String> known) {
    for (var entry : object.entrySet()) {
      var name = entry.getKey();
      if (!known.contains(name)) {
        throw new StartException(
            Setting.place(entry.getValue().origin())
                + ": unknown setting "
                + prefix
                + name
                + NearestName.hint(name, known));
      }
    }
    return new Section(prefix, object);
  }

  /** Finds a setting; empty if it is missing or null. */
  Optional<Setting> find(String name) {
    return Optional.ofNullable(object.get(name))
        .filter(value -> value.valueType() != ConfigValueType.NULL)
        .map(value -> new Setting(prefix + name, value));
  }

  Setting require(String name) {
    return find(name)
        .orElseThrow(
            () ->
                new StartException(
                    Setting.place(object.origin()) + ": " + prefix + name + " is missing"));
  }

  List<Setting> list(String name) {
    return find(name).map(Setting::list).orElse(List.of());
  }
}
