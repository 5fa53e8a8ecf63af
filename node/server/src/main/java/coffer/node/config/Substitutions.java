package coffer.node.config;

import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigList;
import com.typesafe.config.ConfigObject;
import com.typesafe.config.ConfigRenderOptions;
import com.typesafe.config.ConfigUtil;
import com.typesafe.config.ConfigValue;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * An estimate of the characters that a configuration has once its substitutions are made. The
 * library has no limit of its own, and a few lines that each double a value exhaust any memory. It
 * shows unresolved values only as text, so they are searched in that form.
 */
final class Substitutions {
  private static final ConfigRenderOptions WITH_LAYERS =
      ConfigRenderOptions.concise().setComments(true).setFormatted(true);

  /** The library's comment before each value of a name that is set several times. */
  private static final Pattern LAYER = Pattern.compile("#\\s+unmerged value \\d+");

  private static final Pattern QUOTED_OR_REFERENCE =
      Pattern.compile("#.*|\"(?:[^\"\\\\]++|\\\\.)*+\"|\\$\\{\\??([^}]++)}");

  private final ConfigObject root;
  private final IdentityHashMap<ConfigValue, Double> sizes = new IdentityHashMap<>();
  private final Set<ConfigValue> begun = Collections.newSetFromMap(new IdentityHashMap<>());

  private Substitutions(ConfigObject root) {
    this.root = root;
  }

  static double resolvedChars(ConfigObject root) {
    return new Substitutions(root).size(root);
  }

  private double size(ConfigValue value) {
    var known = sizes.get(value);
    if (known != null) {
      return known;
    }
    begun.add(value);
    double size = 0;
    var members = members(value);
    if (members.isPresent()) {
      for (var member : members.get().entrySet()) {
        size +=
            member.getKey().length()
                + (begun.contains(member.getValue()) ? 0 : size(member.getValue()));
      }
    } else if (value instanceof ConfigList list) {
      for (var element : list) {
        size += 1 + size(element);
      }
    } else {
      for (var layer : LAYER.split(value.render(WITH_LAYERS))) {
        size = withLayer(size, layer);
      }
    }
    begun.remove(value);
    sizes.put(value, size);
    return size;
  }

  /** One reference to the value itself extends it, and each further one may double it. */
  private double withLayer(double before, String layer) {
    double size = before + layer.length();
    int circular = 0;
    for (var found = QUOTED_OR_REFERENCE.matcher(layer); found.find(); ) {
      var name = found.group(1);
      if (name == null) {
        size -= found.group().startsWith("#") ? found.group().length() : 0;
        continue;
      }
      var target = find(ConfigUtil.splitPath(name.replace("[]", "")));
      if (target.isEmpty()) {
        size += Objects.requireNonNullElse(System.getenv(name), "").length();
      } else if (begun.contains(target.get())) {
        circular++;
      } else {
        size += size(target.get());
      }
    }
    return Math.scalb(size, Math.max(0, circular - 1));
  }

  /**
   * The value at a path, or the unresolved one that has it inside. A path in an included file
   * begins with the place of the include, and is also looked up without that.
   */
  private Optional<ConfigValue> find(List<String> path) {
    for (int from = 0; from < path.size(); from++) {
      Optional<ConfigValue> value = Optional.of(root);
      for (var name : path.subList(from, path.size())) {
        var members = value.flatMap(Substitutions::members);
        value = members.isPresent() ? members.map(object -> object.get(name)) : value;
      }
      if (value.isPresent()) {
        return value;
      }
    }
    return Optional.empty();
  }

  /** Empty unless this is an object whose names are known before substitution. */
  private static Optional<ConfigObject> members(ConfigValue value) {
    try {
      return value instanceof ConfigObject object && !object.isEmpty()
          ? Optional.of(object)
          : Optional.empty();
    } catch (ConfigException.NotResolved merged) {
      return Optional.empty();
    }
  }
}
