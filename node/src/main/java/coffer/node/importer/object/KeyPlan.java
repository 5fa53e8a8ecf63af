package coffer.node.importer.object;

import coffer.node.client.listing.Version;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;

/**
 * The comparison of one key's versions in source and target. A pure function.
 *
 * @param steps for each version of the source, oldest first
 * @param surplus the versions of the target that the source's listing lacks
 */
record KeyPlan(List<Step> steps, List<Surplus> surplus) {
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

  /**
   * The target has another version {@code null}, which this run may not replace, or an object that
   * it may not hide.
   */
  record Taken(Version source, Version target) implements Step {}

  record Surplus(Version target, Ownership.Writer writer) {}

  /** Both lists have the oldest version first. */
  static KeyPlan of(List<Version> source, List<Version> target, Ownership ownership) {
    var unmatched = new LinkedHashMap<String, Version>();
    for (var version : target) {
      unmatched.put(Positions.identityInTarget(version), version);
    }
    var steps = new ArrayList<Step>(source.size());
    long order = 0;
    for (var version : source) {
      var tail = Positions.tail(version, ownership.source());
      var found = unmatched.remove(Positions.identityInSource(version));
      order =
          found != null && !found.isNull()
              ? Positions.orderOf(found.id())
              : Positions.order(version, order);
      if (found != null && found.looksLike(version)) {
        steps.add(new Present(version, found));
      } else if (found != null
          && !found.isMarker()
          && ownership.of(found) != Ownership.Writer.THIS_SOURCE) {
        steps.add(new Taken(version, found));
      } else {
        steps.add(new Missing(version, Positions.id(order, tail)));
      }
    }
    if (!source.isEmpty() && source.getLast().isMarker() && !target.isEmpty()) {
      var current = target.getLast();
      if (!current.isMarker()
          && unmatched.containsValue(current)
          && ownership.of(current) == Ownership.Writer.OTHER) {
        steps.replaceAll(step -> sparing(current, step));
      }
    }
    return new KeyPlan(steps, surplus(unmatched.values(), ownership));
  }

  /**
   * Not only the delete marker is held back: without it, a deleted version would become current.
   */
  private static Step sparing(Version current, Step step) {
    return step instanceof Missing && !step.source().time().isBefore(current.time())
        ? new Taken(step.source(), current)
        : step;
  }

  /** If others have written to the key, its delete marker {@code null} may be theirs too. */
  private static List<Surplus> surplus(Collection<Version> unmatched, Ownership ownership) {
    boolean shared = unmatched.stream().map(ownership::of).anyMatch(Ownership.Writer.OTHER::equals);
    return unmatched.stream()
        .map(
            version ->
                new Surplus(
                    version,
                    shared && version.isMarker() && version.isNull()
                        ? Ownership.Writer.OTHER
                        : ownership.of(version)))
        .toList();
  }
}
