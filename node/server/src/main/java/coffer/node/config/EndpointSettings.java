package coffer.node.config;

import coffer.store.bucket.Buckets;
import coffer.store.bucket.RegionAliases;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Further settings of the port for clients. */
public record EndpointSettings(
    DrainSettings drain,
    RegionAliases regionAliases,
    Exposure exposure,
    Set<String> encryptedFileSystems,
    int bucketsPerAccount) {
  static final String BUCKETS = "buckets-per-account";

  static final EndpointSettings DEFAULT =
      new EndpointSettings(
          DrainSettings.DEFAULT,
          RegionAliases.NONE,
          Exposure.DEFAULT,
          Set.of(),
          Buckets.PER_ACCOUNT_DEFAULT);

  /**
   * @throws StartException for an invalid value
   */
  static EndpointSettings of(SettingsFile file, Environment environment, Exposure exposure) {
    return new EndpointSettings(
        DrainSettings.of(file, environment),
        aliases(file),
        exposure,
        encrypted(file),
        file.find(BUCKETS)
            .map(setting -> setting.number(1, 1_000_000))
            .orElse(Buckets.PER_ACCOUNT_DEFAULT));
  }

  /** Coffer cannot see through all layers below a file system, so it takes the operator's word. */
  private static Set<String> encrypted(SettingsFile file) {
    return file.find("file-systems").map(Setting::list).orElse(List.of()).stream()
        .map(entry -> Section.in(entry, SettingsFile.FILE_SYSTEM))
        .filter(entry -> entry.find("encrypted").map(Setting::flag).orElse(false))
        .map(entry -> entry.require("name").text())
        .collect(Collectors.toUnmodifiableSet());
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
