package coffer.node.config;

import coffer.store.bucket.RegionAliases;
import java.util.HashSet;
import java.util.List;

/**
 * Further settings of the port for clients. This record is not part of the Java API, so unlike
 * {@link ClientSettings} it can gain components.
 */
public record EndpointSettings(
    DrainSettings drain, RegionAliases regionAliases, Exposure exposure) {
  static final EndpointSettings DEFAULT =
      new EndpointSettings(DrainSettings.DEFAULT, RegionAliases.NONE, Exposure.DEFAULT);

  /**
   * @throws StartException for an invalid value
   */
  static EndpointSettings of(SettingsFile file, Environment environment, Exposure exposure) {
    return new EndpointSettings(DrainSettings.of(file, environment), aliases(file), exposure);
  }

  EndpointSettings with(Exposure other) {
    return new EndpointSettings(drain, regionAliases, other);
  }

  private static RegionAliases aliases(SettingsFile file) {
    var names = new HashSet<String>();
    for (var entry : file.find(RegionAliases.SETTING).map(Setting::list).orElse(List.of())) {
      if (!RegionAliases.isValid(entry.text())) {
        throw entry.invalid("the name of a region, such as auto, or \"*\" for all");
      }
      names.add(entry.text());
    }
    return new RegionAliases(names);
  }
}
