package coffer.node.config;

import coffer.node.peer.placement.Code;
import coffer.node.runtime.pace.PaceLimits;
import coffer.stage.Reason;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;

/**
 * What a node may spend on keeping replicas whole.
 *
 * @param pace the limits of repair and scrub
 * @param keptLogBytes limit of the Raft log that a group keeps for replicas that catch up
 * @param outAfter how long a node may be away before its data is rebuilt on the others
 */
public record UpkeepSettings(PaceLimits pace, long keptLogBytes, Duration outAfter) {
  static final UpkeepSettings DEFAULT =
      new UpkeepSettings(
          PaceLimits.USUAL,
          16L << 30,
          Duration.ofMillis(Long.getLong("coffer.out.after.ms", 1_800_000)));

  static final String REPAIR = "repair";
  static final String SCRUB = "scrub";
  static final String KEPT_LOG = "kept-log-size";
  static final String MIN_REDUNDANCY = "min-redundancy";

  static final Set<String> REPAIR_NAMES = Set.of("floor", "cap", "out-after");
  static final Set<String> SCRUB_NAMES = Set.of("floor", "cap", "period");

  /** The number of drives whose loss each new object must survive. */
  public int minRedundancy() {
    return pace.minRedundancy();
  }

  /**
   * @throws StartException for an invalid value
   */
  static UpkeepSettings of(SettingsFile file) {
    var repair = file.find(REPAIR).map(group -> Section.in(group, REPAIR_NAMES));
    var scrub = file.find(SCRUB).map(group -> Section.in(group, SCRUB_NAMES));
    var none = Optional.<Long>empty();
    // One group after the other, so that an error can name its line.
    var ofRepair =
        new PaceLimits.Change(
            rate(repair, "floor"), rate(repair, "cap"), none, none, Optional.empty());
    var period = scrub.flatMap(group -> group.find("period")).map(Setting::duration);
    var ofScrub =
        new PaceLimits.Change(none, none, rate(scrub, "floor"), rate(scrub, "cap"), period);
    var pace = changed(DEFAULT.pace, ofRepair, file.find(REPAIR));
    int minRedundancy =
        file.find(MIN_REDUNDANCY).map(setting -> setting.number(0, Code.PARITY_MAX)).orElse(0);
    return new UpkeepSettings(
        changed(pace, ofScrub, file.find(SCRUB)).withMinRedundancy(minRedundancy),
        file.bytes(KEPT_LOG).orElse(DEFAULT.keptLogBytes),
        repair
            .flatMap(group -> group.find("out-after"))
            .map(UpkeepSettings::outAfter)
            .orElse(DEFAULT.outAfter));
  }

  private static Duration outAfter(Setting setting) {
    var duration = setting.duration();
    if (duration.toSeconds() < 5) {
      throw setting.invalid("at least 5s, for example 30m");
    }
    return duration;
  }

  private static Optional<Long> rate(Optional<Section> group, String name) {
    return group.flatMap(section -> section.find(name)).map(Setting::bytes);
  }

  private static PaceLimits changed(
      PaceLimits limits, PaceLimits.Change change, Optional<Setting> group) {
    try {
      return limits.with(change);
    } catch (IllegalArgumentException invalid) {
      throw new StartException(group.orElseThrow().place() + ": " + Reason.of(invalid));
    }
  }
}
