package coffer.lab.junit;

import coffer.lab.cluster.Topology;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * What the classes that share a lab have in common.
 *
 * @param zoneIds empty if the zones have their usual names
 * @param reset is part of this so that no class loses its data to the resets of another one
 */
record LabKind(
    Topology topology,
    boolean strict,
    Optional<String> region,
    List<String> zoneIds,
    Optional<Path> config,
    boolean reset) {

  static LabKind of(CofferLab wanted) {
    var zoneIds = List.of(wanted.zoneIds());
    int zones = zoneIds.isEmpty() ? wanted.zones() : zoneIds.size();
    return new LabKind(
        new Topology(zones, wanted.nodes(), wanted.drives()),
        wanted.strict(),
        given(wanted.region()),
        zoneIds,
        given(wanted.config()).map(name -> Path.of(name).toAbsolutePath()),
        wanted.reset());
  }

  private static Optional<String> given(String attribute) {
    return attribute.isEmpty() ? Optional.empty() : Optional.of(attribute);
  }

  /** Returns the options of {@code coffer lab up} for such a lab. */
  List<String> options() {
    var words = new ArrayList<String>();
    words.add("--zones=" + topology.zones());
    words.add("--nodes=" + topology.nodesPerZone());
    words.add("--drives=" + topology.drives());
    region.ifPresent(name -> words.add("--region=" + name));
    if (!zoneIds.isEmpty()) {
      words.add("--zone-ids=" + String.join(",", zoneIds));
    }
    config.ifPresent(file -> words.add("--config=" + file));
    if (strict) {
      words.add("--strict");
    }
    return words;
  }
}
