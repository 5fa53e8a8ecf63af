package coffer.house;

import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;

/**
 * The diagram of the architecture page: rows of packages, each of which may use lower rows only.
 * Package names lack the prefix {@code coffer.}
 *
 * @param rows the row of each box, counted from the top
 */
record FloorPlan(Map<String, Integer> rows) {
  private static final Pattern DIAGRAM = Pattern.compile("(?ms)^```text$(.*?)^```$");
  private static final Pattern BOX = Pattern.compile("\\[([a-z0-9.]+)\\]");

  /** Their boxes stand for their own classes only: each package below them has a box. */
  private static final Set<String> OPENED = Set.of("node", "http");

  /** A class of one package refers to a class of another. */
  record Use(String from, String to) {}

  static FloorPlan of(String page) {
    var diagram = DIAGRAM.matcher(page).results().findFirst().orElseThrow().group(1);
    var rows = new HashMap<String, Integer>();
    var lines = diagram.lines().toList();
    for (int row = 0; row < lines.size(); row++) {
      for (var box : BOX.matcher(lines.get(row)).results().toList()) {
        rows.put(box.group(1), row);
      }
    }
    return new FloorPlan(rows);
  }

  /** Returns where the diagram differs from the code. */
  Set<String> differences(Collection<String> packages, Collection<Use> uses) {
    var found = new TreeSet<String>();
    var boxes = packages.stream().map(FloorPlan::box).toList();
    boxes.stream()
        .filter(box -> !rows.containsKey(box))
        .forEach(box -> found.add(box + " is not drawn"));
    rows.keySet().stream()
        .filter(box -> !boxes.contains(box))
        .forEach(box -> found.add(box + " does not exist"));
    for (var use : uses) {
      var from = box(use.from());
      var to = box(use.to());
      if (!from.equals(to)
          && rows.getOrDefault(from, -1) >= rows.getOrDefault(to, Integer.MAX_VALUE)) {
        found.add(from + " uses " + to + ", which is not below it");
      }
    }
    return found;
  }

  static String box(String name) {
    var parts = name.split("\\.");
    return OPENED.contains(parts[0]) && parts.length > 1 ? parts[0] + "." + parts[1] : parts[0];
  }

  /** Returns the packages that have packages below them. */
  static Set<String> parents(Collection<String> packages) {
    var parents = new TreeSet<String>();
    for (var name : packages) {
      for (int dot = name.indexOf('.'); dot >= 0; dot = name.indexOf('.', dot + 1)) {
        parents.add(name.substring(0, dot));
      }
    }
    return parents;
  }

  /**
   * Returns the package directly below {@code parent} that has {@code name}, or the parent itself.
   */
  static Optional<String> child(String parent, String name) {
    if (!(name + ".").startsWith(parent + ".")) {
      return Optional.empty();
    }
    int end = name.indexOf('.', parent.length() + 1);
    return Optional.of(end < 0 ? name : name.substring(0, end));
  }
}
