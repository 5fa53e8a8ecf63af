package coffer.lab;

import coffer.lab.cluster.SavedText;
import coffer.lab.cluster.Topology;
import coffer.lab.proxy.AwsHosts;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * The mode, the names and the configuration of a lab's nodes.
 *
 * @param strict whether they refuse what AWS refuses
 * @param region empty for that of {@code COFFER_REGION} or of the configuration, or else the usual
 * @param zoneIds one for each zone, such as {@code use1-az4}; none for the usual names
 * @param config the configuration file of all nodes
 */
public record LabSetup(
    boolean strict, Optional<String> region, List<String> zoneIds, Optional<Path> config) {
  private static final Pattern ZONE = Pattern.compile("[a-z0-9]{1,20}(-[a-z0-9]{1,20}){1,2}");
  private static final Pattern REGION = Pattern.compile("[a-z0-9][a-z0-9-]{0,62}");
  private static final Pattern BLOCK = Pattern.compile("\\{[^{}]*}");

  /**
   * @throws IllegalArgumentException if a name is invalid
   */
  public LabSetup {
    zoneIds = List.copyOf(zoneIds);
    config = config.map(Path::toAbsolutePath);
    for (var id : zoneIds) {
      if (!ZONE.matcher(id).matches()) {
        throw new IllegalArgumentException(id + " is not a zone ID such as use1-az4");
      }
    }
    if (Set.copyOf(zoneIds).size() < zoneIds.size()) {
      throw new IllegalArgumentException("a zone ID is given twice: " + String.join(",", zoneIds));
    }
    if (region.isPresent() && !REGION.matcher(region.get()).matches()) {
      throw new IllegalArgumentException(region.get() + " is not a region such as eu-west-1");
    }
  }

  /**
   * Returns the ID of each zone. The setting {@code zone} of the configuration names the first.
   *
   * @throws IllegalArgumentException if the topology has another number of zones than there are IDs
   */
  public List<String> zonesOf(Topology topology) throws IOException {
    if (!zoneIds.isEmpty()) {
      if (zoneIds.size() != topology.zones()) {
        throw new IllegalArgumentException(
            "the lab has %d zones, so it needs as many zone IDs, not %d"
                .formatted(topology.zones(), zoneIds.size()));
      }
      return zoneIds;
    }
    var ids = new ArrayList<>(topology.zoneNames());
    setting("zone").filter(id -> !ids.contains(id)).ifPresent(id -> ids.set(0, id));
    return List.copyOf(ids);
  }

  /** Returns the region that the nodes will most likely have; only they read all of the file. */
  String expectedRegion() throws IOException {
    var configured = setting("region");
    return region
        .or(() -> Optional.ofNullable(System.getenv("COFFER_REGION")).filter(of -> !of.isEmpty()))
        .or(() -> configured)
        .orElse(AwsHosts.REGION);
  }

  /** Finds a setting outside all inner braces that begins a line, or is a member of JSON. */
  private Optional<String> setting(String name) throws IOException {
    var text = config.isPresent() ? SavedText.read(config.get()).strip() : "";
    if (text.startsWith("{") && text.endsWith("}")) {
      text = text.substring(1, text.length() - 1);
    }
    while (BLOCK.matcher(text).find()) {
      text = BLOCK.matcher(text).replaceAll("");
    }
    return Pattern.compile("(?m)(?:^\\h*\"?|,\\h*\")" + name + "\"?\\h*[=:]\\h*\"?([\\w-]+)")
        .matcher(text)
        .results()
        .map(found -> found.group(1))
        .reduce((earlier, later) -> later);
  }
}
