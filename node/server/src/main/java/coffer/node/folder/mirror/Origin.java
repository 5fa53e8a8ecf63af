package coffer.node.folder.mirror;

import coffer.node.config.StartException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Whether the folders of a start are a store or a copy of one. A folder at a new path has moved,
 * unless its twin is still where the node last used it. Pure.
 *
 * @param data where the data folder is, which may have changed places with a drive
 * @param fork the mark of the drives that the node may use
 * @param unmarked copies that must get this mark before anything else is written
 * @param uncopied the drives of the original that a new copy lacks
 */
record Origin(Path data, Fork fork, List<Path> unmarked, List<Path> uncopied) {

  /**
   * @param given the data folder and the drives of the settings
   * @param found the node's drives, at these paths and at those that they name
   * @throws StartException when the settings mix a copy with its original
   */
  static Origin of(List<Path> given, List<Occupant> found) {
    var data = given.getFirst();
    var own = found.stream().filter(each -> given.contains(each.path())).toList();
    if (own.isEmpty()) {
      return new Origin(data, Fork.ORIGINAL, List.of(), List.of());
    }
    var first = own.stream().filter(Occupant::isDataFolder).findFirst().orElse(own.getFirst());
    var kin = found.stream().filter(each -> each.fork().equals(first.fork())).toList();
    var places = kin.stream().max(Comparator.comparing(Occupant::listed)).orElseThrow().places();
    var settled = found.stream().filter(each -> places.containsValue(each.path())).toList();
    var originals = new LinkedHashMap<Occupant, Occupant>();
    for (var each : own) {
      settled.stream()
          .filter(each::isTwinOf)
          .findFirst()
          .filter(_ -> !each.path().equals(places.get(each.id())))
          .ifPresent(twin -> originals.put(each, twin));
    }
    var actual = dataFolder(given, originals.isEmpty() ? kin : own, places);
    // Beside the store's own data folder, the copy of a drive takes the place of that drive.
    boolean isCopy = !originals.isEmpty() && !actual.equals(places.get(Occupant.DATA));
    var fork = isCopy ? first.fork().copiedTo(actual) : first.fork();
    if (isCopy) {
      requireApart(given, own, originals, settled, places);
    }
    var unmarked = new ArrayList<Path>();
    for (var each : own) {
      if (!each.fork().equals(fork)) {
        if (!each.fork().equals(first.fork()) && !originals.containsKey(each)) {
          throw new StartException(
              ("%s and %s belong to different copies of the store, which have run separately."
                      + " Give the folders of only one; nothing was written")
                  .formatted(first.path(), each.path()));
        }
        // The first folder is marked last, so that a start after a crash decides the same.
        unmarked.add(each.equals(first) ? unmarked.size() : 0, each.path());
      }
    }
    var uncopied =
        settled.stream()
            .filter(each -> isCopy && own.stream().noneMatch(copy -> copy.id().equals(each.id())));
    return new Origin(actual, fork, unmarked, uncopied.map(Occupant::path).toList());
  }

  private static Path dataFolder(List<Path> given, List<Occupant> found, Map<String, Path> places) {
    var data = given.getFirst();
    boolean taken = found.stream().anyMatch(each -> each.path().equals(data));
    var present =
        found.stream()
            .filter(Occupant::isDataFolder)
            .map(Occupant::path)
            .filter(path -> taken || given.contains(path));
    var vacant =
        Stream.concat(Stream.ofNullable(places.get(Occupant.DATA)), given.stream())
            .filter(path -> given.contains(path) && places.containsValue(path))
            .filter(path -> taken || path.equals(places.get(Occupant.DATA)))
            .filter(path -> found.stream().noneMatch(each -> each.path().equals(path)));
    return Stream.concat(present, vacant).findFirst().orElse(data);
  }

  private static void requireApart(
      List<Path> given,
      List<Occupant> own,
      Map<Occupant, Occupant> originals,
      List<Occupant> settled,
      Map<String, Path> places) {
    var linked =
        own.stream()
            .filter(
                each ->
                    settled.stream()
                        .anyMatch(other -> !Collections.disjoint(each.parts(), other.parts())));
    var shared =
        Stream.concat(given.stream().filter(places::containsValue), linked.map(Occupant::path))
            .findFirst();
    if (shared.isPresent()) {
      var pair = originals.entrySet().iterator().next();
      throw new StartException(
          ("%s is a copy of %s, but %s is a drive of the original, or links to one. To start a"
                  + " copy, give only copies. To move the folder, first rename or unmount %2$s;"
                  + " nothing was written")
              .formatted(pair.getKey().path(), pair.getValue().path(), shared.get()));
    }
  }
}
