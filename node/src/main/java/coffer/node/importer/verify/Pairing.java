package coffer.node.importer.verify;

import coffer.node.client.listing.Version;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * The versions of one key on both sides, paired by what plain listings show. A pure function.
 *
 * @param missing those that only the source has
 * @param extra those that only the target has
 * @param isInOrder whether the pairs have the same order on both sides
 */
record Pairing(List<Pair> pairs, List<Version> missing, List<Version> extra, boolean isInOrder) {
  record Pair(Version source, Version target) {
    /** Only versions {@code null} are paired without that. */
    boolean isListedAlike() {
      return listed(source).equals(listed(target));
    }
  }

  /** Both lists have the oldest version first. */
  static Pairing of(List<Version> source, List<Version> target) {
    var unpaired = new HashMap<String, TreeSet<Integer>>();
    for (int at = 0; at < target.size(); at++) {
      unpaired.computeIfAbsent(identity(target.get(at)), _ -> new TreeSet<>()).add(at);
    }
    var pairs = new ArrayList<Pair>();
    var missing = new ArrayList<Version>();
    boolean isInOrder = true;
    int last = -1;
    for (var version : source) {
      var places = unpaired.get(identity(version));
      if (places == null || places.isEmpty()) {
        missing.add(version);
        continue;
      }
      var later = places.higher(last);
      isInOrder &= later != null;
      last = later == null ? places.first() : later;
      places.remove(last);
      pairs.add(new Pair(version, target.get(last)));
    }
    var extra = unpaired.values().stream().flatMap(Set::stream).sorted().map(target::get).toList();
    return new Pairing(pairs, missing, extra, isInOrder);
  }

  private static String identity(Version version) {
    return version.isNull() ? Version.NULL + version.isMarker() : listed(version);
  }

  /** Listings of S3 have whole seconds. */
  private static String listed(Version version) {
    return version.time().getEpochSecond()
        + (version.isMarker() ? "" : " " + version.etag() + " " + version.size());
  }
}
