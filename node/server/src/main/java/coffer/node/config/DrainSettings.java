package coffer.node.config;

import java.time.Duration;
import java.util.Optional;
import java.util.Set;

/**
 * How long a node that is told to stop goes on serving its clients.
 *
 * @param delay how long it still accepts connections after it has turned unready
 * @param timeout how long it then waits for requests in progress
 */
public record DrainSettings(Duration delay, Duration timeout) {
  public static final DrainSettings DEFAULT =
      new DrainSettings(Duration.ZERO, Duration.ofSeconds(10));

  static final String GROUP = "drain";
  static final Set<String> NAMES = Set.of("delay", "timeout");
  static final String DELAY_VARIABLE = "COFFER_DRAIN_DELAY";
  static final String TIMEOUT_VARIABLE = "COFFER_DRAIN_TIMEOUT";

  /** The longest time that a drain takes. */
  public Duration total() {
    return delay.plus(timeout);
  }

  /**
   * @throws StartException for an invalid value, even if the environment overrides it
   */
  static DrainSettings of(SettingsFile file, Environment environment) {
    var group = file.find(GROUP).map(found -> Section.in(found, NAMES));
    var delay = duration(group.flatMap(section -> section.find("delay")), DEFAULT.delay);
    var timeout = duration(group.flatMap(section -> section.find("timeout")), DEFAULT.timeout);
    return new DrainSettings(
        duration(environment.setting(DELAY_VARIABLE), delay),
        duration(environment.setting(TIMEOUT_VARIABLE), timeout));
  }

  private static Duration duration(Optional<Setting> setting, Duration otherwise) {
    var duration = setting.map(Setting::duration).orElse(otherwise);
    if (duration.compareTo(Duration.ofDays(1)) > 0) {
      throw setting.orElseThrow().invalid("at most 24h");
    }
    return duration;
  }
}
