package coffer.node.folder.mirror;

import coffer.node.runtime.Count;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The folder that a node runs from, by what was found on its drives. Pure. */
sealed interface Choice {
  /**
   * @param home has a flaw only if all current folders have one; the start then reports it
   * @param mirrors the other folders that are current
   */
  record Run(Sighting home, List<Sighting> mirrors) implements Choice {}

  /** The drives that are missing may have acknowledged writes that these lack. */
  record Outdated(String reason) implements Choice {}

  /** Two sets of drives have each run without the other. */
  record Split(String reason) implements Choice {}

  static Roster newest(List<Sighting> found) {
    return found.stream()
        .max(Comparator.comparingLong(Sighting::epoch))
        .orElseThrow()
        .file()
        .roster();
  }

  /** Decides; {@code found} is not empty. */
  static Choice of(List<Sighting> found) {
    var newest = newest(found);
    var histories = histories(found);
    if (histories.size() > 1) {
      return new Split(
          "the node has run with %s, and also with %s, so each has writes that the other lacks"
              .formatted(
                  names(histories.get(0).stream().map(Sighting::drive)),
                  names(histories.get(1).stream().map(Sighting::drive))));
    }
    var present = found.stream().map(Sighting::id).collect(Collectors.toSet());
    var missing = absent(newest, newest.drives().keySet(), present);
    if (2 * missing.size() > newest.drives().size()) {
      return new Outdated(
          "%d of the node's %s are missing or empty (%s), too many to tell whether the rest is outdated"
              .formatted(
                  missing.size(),
                  Count.of(newest.drives().size(), "drive"),
                  names(missing.stream())));
    }
    return ofPresent(found);
  }

  /**
   * Objects if the host folder knows of a roster that these drives have missed, or knows none while
   * the missing half may have run alone. With all drives of its roster here, nothing newer is left
   * to mount: they were put back to a snapshot together.
   *
   * @param host names the host folder
   */
  static Optional<Outdated> objection(
      List<Sighting> found, Optional<Roster> remembered, String host) {
    var newest = newest(found);
    var present = found.stream().map(Sighting::id).collect(Collectors.toSet());
    if (remembered.isEmpty()) {
      var missing = absent(newest, newest.drives().keySet(), present);
      return Optional.of(
              new Outdated(
                  "half of the node's drives are missing or empty (%s), and %s has no roster to tell whether the rest is outdated"
                      .formatted(names(missing.stream()), host)))
          .filter(_ -> 2 * missing.size() >= newest.drives().size());
    }
    var known = remembered.get();
    var missing = absent(known, known.drives().keySet(), present);
    // Epochs follow the clock, so a higher one alone does not show that the host folder is stale.
    boolean follows =
        newest.epoch() >= known.epoch()
            && (newest.lineage().descendsFrom(known.lineage())
                || known.current().stream().anyMatch(present::contains));
    return Optional.of(
            new Outdated(
                "the drives that are here are outdated: %s knows of a later run with drives that are missing or empty (%s)"
                    .formatted(host, names(missing.stream()))))
        .filter(_ -> !follows && !missing.isEmpty());
  }

  /** The drives of each history, that with the newest roster first. */
  static List<List<Sighting>> histories(List<Sighting> found) {
    var histories = new ArrayList<List<Sighting>>();
    var left = new ArrayList<>(found);
    while (!left.isEmpty()) {
      var newest = newest(left);
      var same =
          left.stream()
              .filter(each -> !newest.isRivalledBy(each.file().roster(), each.reached()))
              .toList();
      histories.add(same);
      left.removeAll(same);
    }
    return histories;
  }

  /** Decides among the drives of one history, however many are missing. */
  static Choice ofPresent(List<Sighting> found) {
    var newest = newest(found);
    var named = found.stream().filter(each -> isCurrent(each, newest)).toList();
    var current = named.stream().filter(Sighting::exists).toList();
    if (current.isEmpty()) {
      var flaws = named.stream().flatMap(each -> each.flaw().stream()).map(flaw -> "; " + flaw);
      return new Outdated(
          "the latest keys, log and index were on %s, and are missing there or older copies%s"
              .formatted(
                  names(absent(newest, newest.current(), Set.of()).stream()),
                  flaws.collect(Collectors.joining())));
    }
    var run = among(current, newest);
    // A folder without entries is flawed, or an operator has given up its log.
    long entries = run.home.entries();
    return entries > 0 && entries < newest.lineage().reached()
        ? new Outdated(
            "%s is an older copy: other drives know of later writes".formatted(run.home.folder()))
        : run;
  }

  private static boolean isCurrent(Sighting found, Roster newest) {
    return newest.current().contains(found.id()) && found.epoch() >= newest.floor();
  }

  private static Run among(List<Sighting> current, Roster newest) {
    var whole = current.stream().filter(each -> each.flaw().isEmpty()).toList();
    var home =
        current.stream()
            .max(
                Comparator.comparing((Sighting each) -> each.flaw().isEmpty())
                    .thenComparing(each -> whole.stream().noneMatch(each::isBehind))
                    .thenComparing(each -> each.file().isDataFolder())
                    .thenComparing(each -> each.id().equals(newest.home()))
                    .thenComparingLong(Sighting::entries))
            .orElseThrow();
    return new Run(
        home,
        whole.stream()
            .filter(each -> !each.equals(home) && !each.isBehind(home) && !home.isBehind(each))
            .toList());
  }

  /** The newest whole folder, current or not; for an operator who has given up the rest. */
  static Optional<Sighting> best(List<Sighting> found) {
    return found.stream()
        .filter(each -> each.flaw().isEmpty())
        .max(Comparator.comparingLong(Sighting::entries).thenComparingLong(Sighting::epoch));
  }

  private static List<Path> absent(Roster roster, Set<String> ids, Set<String> present) {
    return roster.drives().entrySet().stream()
        .filter(drive -> ids.contains(drive.getKey()) && !present.contains(drive.getKey()))
        .map(drive -> drive.getValue())
        .toList();
  }

  static String names(Stream<Path> drives) {
    return drives.map(Path::toString).sorted().collect(Collectors.joining(", "));
  }
}
