package coffer.node.runtime.pace;

import java.time.Duration;
import java.util.Optional;

/**
 * The limits that an operator gives a node's background work.
 *
 * @param scrubPeriod the time in which the scrub aims to read everything once
 * @param minRedundancy the redundancy that a write must not leave to the repair
 */
public record PaceLimits(Rates repair, Rates scrub, Duration scrubPeriod, int minRedundancy) {
  /** What a floor or a cap may be. */
  public static final Rates RATES = new Rates(64L << 10, 1L << 40);

  private static final Duration PERIOD_MIN = Duration.ofMinutes(1);
  private static final Duration PERIOD_MAX = Duration.ofDays(3650);

  /** The defaults; a system property fixes the scrub's rate for tests. */
  public static final PaceLimits USUAL =
      new PaceLimits(
          new Rates(8L << 20, 1L << 30),
          new Rates(
              Long.getLong("coffer.scrub.mib", 8) << 20,
              Long.getLong("coffer.scrub.mib", 512) << 20),
          Duration.ofDays(30));

  /**
   * @throws IllegalArgumentException with a sentence that names the setting
   */
  public PaceLimits {
    check(Work.REPAIR, repair);
    check(Work.SCRUB, scrub);
    if (scrubPeriod.compareTo(PERIOD_MIN) < 0 || scrubPeriod.compareTo(PERIOD_MAX) > 0) {
      throw new IllegalArgumentException("scrub.period must be from 1 minute to 3650 days");
    }
  }

  public PaceLimits(Rates repair, Rates scrub, Duration scrubPeriod) {
    this(repair, scrub, scrubPeriod, 0);
  }

  public PaceLimits withMinRedundancy(int drives) {
    return new PaceLimits(repair, scrub, scrubPeriod, drives);
  }

  /** Values that replace some of the limits; rates in bytes per second. */
  public record Change(
      Optional<Long> repairFloor,
      Optional<Long> repairCap,
      Optional<Long> scrubFloor,
      Optional<Long> scrubCap,
      Optional<Duration> scrubPeriod) {}

  public Rates of(Work work) {
    return switch (work) {
      case REPAIR, JOB -> repair;
      case SCRUB -> scrub;
    };
  }

  /**
   * A cap that is given alone takes the floor down with it, and a floor takes the cap up.
   *
   * @throws IllegalArgumentException with a sentence that names the setting
   */
  public PaceLimits with(Change change) {
    return new PaceLimits(
        changed(repair, change.repairFloor(), change.repairCap()),
        changed(scrub, change.scrubFloor(), change.scrubCap()),
        change.scrubPeriod().orElse(scrubPeriod),
        minRedundancy);
  }

  private static Rates changed(Rates rates, Optional<Long> floor, Optional<Long> cap) {
    long lowest = floor.orElse(Math.clamp(cap.orElse(rates.cap()), RATES.floor(), rates.floor()));
    return new Rates(lowest, cap.orElse(Math.max(lowest, rates.cap())));
  }

  private static void check(Work work, Rates rates) {
    check(work.label() + ".floor", rates.floor());
    check(work.label() + ".cap", rates.cap());
    if (rates.floor() > rates.cap()) {
      throw new IllegalArgumentException(
          "%s.floor must not be above %s.cap".formatted(work.label(), work.label()));
    }
  }

  private static void check(String name, long rate) {
    if (rate != RATES.nearest(rate)) {
      throw new IllegalArgumentException(name + " must be from 64 KiB to 1 TiB per second");
    }
  }
}
