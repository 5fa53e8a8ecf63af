package coffer.node.cli.importer.object;

import coffer.node.config.remote.listing.Version;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;

/**
 * The comparison of one key's versions in source and target. A pure function.
 *
 * @param steps for each version of the source, oldest first
 * @param surplus the versions of the target that the source's listing lacks
 */
record KeyPlan(List<Step> steps, List<Version> surplus) {
  /** What to do about a version of the source. */
  sealed interface Step {
    Version source();
  }

  /**
   * @param position see {@link Positions}
   */
  record Missing(Version source, String position) implements Step {
    String newId() {
      return source.isNull() ? Version.NULL : position;
    }
  }

  record Present(Version source, Version target) implements Step {}

  /** A client has stored another version {@code null} in the target. */
  record Taken(Version source) implements Step {}

  /** Both lists have the oldest version first. */
  static KeyPlan of(List<Version> source, List<Version> target) {
    var unmatched = new LinkedHashMap<String, Version>();
    for (var version : target) {
      var name = version.isNull() ? Version.NULL : name(Positions.tailOf(version.id()), version);
      unmatched.put(name, version);
    }
    var steps = new ArrayList<Step>(source.size());
    long order = 0;
    for (var version : source) {
      var tail = Positions.tail(version);
      var found = unmatched.remove(version.isNull() ? Version.NULL : name(tail, version));
      order =
          found != null && !found.isNull()
              ? Positions.orderOf(found.id())
              : Positions.order(version, order);
      if (found != null && found.looksLike(version)) {
        steps.add(new Present(version, found));
      } else if (found != null && !found.isMarker() && !Positions.isImported(found)) {
        steps.add(new Taken(version));
      } else {
        steps.add(new Missing(version, Positions.id(order, tail)));
      }
    }
    return new KeyPlan(steps, List.copyOf(unmatched.values()));
  }

  private static String name(String tail, Version version) {
    return tail + version.time().toEpochMilli();
  }
}
