package coffer.node.config;

import coffer.store.bucket.RegionAliases;
import java.util.HashSet;
import java.util.List;

/**
 * Further settings of the port for clients. This record is not part of the Java API, so unlike
 * {@link ClientSettings} it can gain components.
 */
public record EndpointSettings(DrainSettings drain, RegionAliases regionAliases) {
  static final EndpointSettings DEFAULT =
      new EndpointSettings(DrainSettings.DEFAULT, RegionAliases.NONE);

  /**
   * @throws StartException for an invalid value
   */
  static EndpointSettings of(SettingsFile file, Environment environment) {
    return new EndpointSettings(DrainSettings.of(file, environment), aliases(file));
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
