package coffer.rig.health;

import java.time.Duration;

/** The ways in which a report can disagree with the truth. */
enum Falsehood {
  HEALTHY_WITHOUT_A_NODE("healthy, while a node is down, paused or cut off", Sort.TOO_GOOD),
  HEALTHY_WITHOUT_A_COPY("healthy, while a blob lacks a copy", Sort.TOO_GOOD),
  HEALTHY_WITH_A_FULL_DISK("healthy, while a disk is full", Sort.TOO_GOOD),
  TOO_FEW_DEGRADED("fewer blobs are counted than lack a copy", Sort.TOO_GOOD),
  TOO_FEW_UNAVAILABLE("fewer blobs are unavailable or lost than have no live copy", Sort.TOO_GOOD),
  READY_WITHOUT_A_QUORUM("ready without any quorum", Sort.TOO_READY),
  LOST_WITHOUT_A_LOSS("blobs are lost, while each is on some disk", Sort.FALSE_ALARM),
  NOT_READY_WITHOUT_A_FAULT("not ready without a fault", Sort.FALSE_ALARM),
  SILENT_WITHOUT_A_FAULT("a running node is not alive without a fault", Sort.FALSE_ALARM),
  UNKNOWN_WITHOUT_A_FAULT("numbers of blobs are unknown without a fault", Sort.FALSE_ALARM),
  HEALTHY_IN_SPITE_OF_ITSELF("healthy, but with an alarm or unreadable blobs", Sort.INCONSISTENT),
  NOT_HEALTHY_WITHOUT_A_REASON("not healthy without a condition", Sort.INCONSISTENT);

  /** The sorts of falsehoods, each with the time by which a report may lag behind the truth. */
  enum Sort {
    TOO_GOOD(5),
    /** A node waits for an election before it turns clients away. */
    TOO_READY(12),
    /** Counts only if the node repeats it all that time, since a busy machine causes short ones. */
    FALSE_ALARM(30),
    INCONSISTENT(0);

    private final int seconds;

    Sort(int seconds) {
      this.seconds = seconds;
    }

    Duration tolerance() {
      return Duration.ofSeconds(seconds);
    }
  }

  private final String text;
  private final Sort sort;

  Falsehood(String text, Sort sort) {
    this.text = text;
    this.sort = sort;
  }

  String text() {
    return text;
  }

  Sort sort() {
    return sort;
  }

  /** Whether the report would have this fault if it described that moment. */
  boolean isIn(HealthReport report, Truth truth) {
    // A recovery removes members, so that fewer nodes and copies are enough, and may lose blobs.
    if (truth.disturbance().recovering() && sort != Sort.INCONSISTENT) {
      return false;
    }
    return switch (this) {
      case HEALTHY_WITHOUT_A_NODE -> report.healthy() && !truth.awayFrom(report.node()).isEmpty();
      case HEALTHY_WITHOUT_A_COPY -> report.healthy() && truth.lackingCopies() > 0;
      case HEALTHY_WITH_A_FULL_DISK -> report.healthy() && !truth.full().isEmpty();
      case TOO_FEW_DEGRADED -> report.countsFewerLacking(truth.lackingCopies());
      case TOO_FEW_UNAVAILABLE -> report.countsFewerUnreadable(truth.unreadable());
      case READY_WITHOUT_A_QUORUM -> report.ready() && truth.noQuorumAt(report.node());
      case LOST_WITHOUT_A_LOSS -> report.lost().orElse(0) > 0;
      case NOT_READY_WITHOUT_A_FAULT -> !report.ready() && truth.calm();
      case SILENT_WITHOUT_A_FAULT -> report.silentNodes() > 0 && truth.calm();
      case UNKNOWN_WITHOUT_A_FAULT -> !report.countsAreKnown() && truth.calm();
      case HEALTHY_IN_SPITE_OF_ITSELF ->
          report.healthy() && !(report.alarms().isEmpty() && report.countsFewerUnreadable(1));
      case NOT_HEALTHY_WITHOUT_A_REASON -> !report.healthy() && report.alarms().isEmpty();
    };
  }
}
