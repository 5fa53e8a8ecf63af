package coffer.node.cluster.status;

import coffer.node.peer.Contact;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The judgement of one other node: up, slow or down. A late report only makes it slow. It is down
 * if it refuses, or if nobody has had any sign of it for seconds. Pure; for one thread at a time.
 */
final class Presence {
  /** Age of the last report from which a node is slow. It is asked every second. */
  static final Duration SLOW_AFTER = Duration.ofSeconds(3);

  /** For how long a node must be {@link Contact#SILENT} without any other sign, to be down. */
  static final Duration DOWN_AFTER = Duration.ofSeconds(3);

  /** A node that runs, but sends this one no report for so long, is of no use to it either. */
  static final Duration UNREPORTED_MAX = Duration.ofSeconds(20);

  /** For how long a node must be down before a quorum is given up for it. */
  static final Duration LASTING_AFTER = Duration.ofSeconds(10);

  enum State {
    /** It has neither reported nor been found down yet. */
    UNJUDGED,
    UP,
    SLOW,
    DOWN
  }

  /**
   * What is known of a node besides its reports.
   *
   * @param heard whether it has called this node since the last tick, or has just answered its Raft
   * @param vouched whether other nodes hear from it
   */
  record Signs(Contact contact, boolean heard, boolean vouched) {}

  // All times are by the time for which this node has been awake.
  private @Nullable NodeStatus report;
  private Duration askedAt;
  private Duration reportedAt;
  private Duration signAt;
  private @Nullable Duration downSince;
  private boolean unheard = true;

  Presence(Duration now) {
    askedAt = now;
    reportedAt = now;
    signAt = now;
  }

  /**
   * @param asked when the question was sent; the report is at most that old
   */
  void reported(NodeStatus status, Duration asked, Duration now) {
    report = status;
    askedAt = asked;
    reportedAt = now;
    signAt = now;
    downSince = null;
    unheard = false;
  }

  /** It takes no connections, or no questions since it is starting. Only a report ends that. */
  void refused(Duration now) {
    report = null;
    unheard = true;
    downSince = downSince == null ? now : downSince;
  }

  void tick(Signs signs, Duration now) {
    if (signs.contact() == Contact.ANSWERING || signs.heard()) {
      signAt = now;
    }
    unheard = downSince != null || !signAt.equals(now);
    if (signs.contact() == Contact.REFUSING
        || (passed(DOWN_AFTER, signAt, now) && !signs.vouched())
        || passed(UNREPORTED_MAX, reportedAt, now)) {
      refused(now);
    }
  }

  State state(Duration now) {
    if (downSince != null) {
      return State.DOWN;
    }
    if (report == null) {
      return State.UNJUDGED;
    }
    return passed(SLOW_AFTER, askedAt, now) ? State.SLOW : State.UP;
  }

  /** The last report, unless the node is down. */
  Optional<NodeStatus> report() {
    return Optional.ofNullable(report);
  }

  /** Whether this node itself has no present sign of it. */
  boolean unheard() {
    return unheard;
  }

  boolean isNewlyDown(Duration now) {
    return downSince != null && !passed(LASTING_AFTER, downSince, now);
  }

  private static boolean passed(Duration span, Duration since, Duration now) {
    return now.minus(since).compareTo(span) >= 0;
  }
}
