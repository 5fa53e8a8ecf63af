package coffer.lab.command;

import coffer.lab.LabSetup;
import coffer.lab.cluster.Topology;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The topology and the setup of a lab, which one of its processes passes to another as words. */
record LabShape(Topology topology, LabSetup setup) {
  List<String> words() {
    return List.of(
        Integer.toString(topology.zones()),
        Integer.toString(topology.nodesPerZone()),
        Integer.toString(topology.drives()),
        Boolean.toString(setup.strict()),
        setup.region().orElse(""),
        String.join(",", setup.zoneIds()),
        setup.config().map(Path::toString).orElse(""));
  }

  /** Reads what {@link #words} has returned. */
  static LabShape of(List<String> words) {
    return new LabShape(
        new Topology(
            Integer.parseInt(words.get(0)),
            Integer.parseInt(words.get(1)),
            Integer.parseInt(words.get(2))),
        new LabSetup(
            Boolean.parseBoolean(words.get(3)),
            given(words.get(4)),
            given(words.get(5)).map(ids -> List.of(ids.split(","))).orElse(List.of()),
            given(words.get(6)).map(Path::of)));
  }

  private static Optional<String> given(String word) {
    return Optional.of(word).filter(text -> !text.isEmpty());
  }

  /** Returns the options that start such a lab, without those that have their usual values. */
  List<String> options() {
    var options = new ArrayList<String>();
    if (!setup.zoneIds().isEmpty() && !setup.zoneIds().equals(topology.zoneNames())) {
      options.add("--zone-ids=" + String.join(",", setup.zoneIds()));
    } else if (topology.zones() != LabOptions.USUAL_ZONES) {
      options.add("--zones=" + topology.zones());
    }
    if (topology.nodesPerZone() > 1) {
      options.add("--nodes=" + topology.nodesPerZone());
    }
    if (topology.drives() > 1) {
      options.add("--drives=" + topology.drives());
    }
    setup.region().ifPresent(region -> options.add("--region=" + region));
    setup.config().ifPresent(file -> options.add("--config=" + file));
    if (setup.strict()) {
      options.add("--strict");
    }
    return options;
  }
}
