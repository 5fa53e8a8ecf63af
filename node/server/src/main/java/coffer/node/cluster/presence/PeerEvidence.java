package coffer.node.cluster.presence;

import coffer.node.cluster.report.NodeReport;
import coffer.node.cluster.report.PeerView.Port;
import coffer.node.cluster.report.Recency;
import coffer.node.peer.Contact;
import java.time.Duration;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * One row of the {@link PeerTable}: all that this node has seen of one other. Times are those for
 * which this node has been awake. Guarded by the table.
 */
final class PeerEvidence {
  /** For how long a node must be {@link Contact#SILENT} without any other sign, to be down. */
  private static final Duration DOWN_AFTER = Duration.ofSeconds(3);

  /** A node that runs, but sends this one no report for so long, is of no use to it either. */
  private static final Duration UNREPORTED_MAX = Duration.ofSeconds(20);

  /** For how long a node must be down before a quorum is given up for it. */
  private static final Duration LASTINGLY_DOWN_AFTER = Duration.ofSeconds(10);

  /** Every node calls every other each second, and probes one that is slow to answer. */
  private static final Duration UNLINKED_AFTER = Duration.ofSeconds(3);

  /** Longer than all nodes need to notice that another one has started or stopped. */
  private static final Duration LASTING_FAULT_AFTER = Duration.ofSeconds(5);

  /**
   * What is known of a node besides its reports.
   *
   * @param contact what this node's calls to it have shown
   * @param calls the number of calls that have arrived from it
   * @param answersRaft whether it has just answered this node's Raft
   */
  record Signs(Contact contact, long calls, boolean answersRaft) {}

  private final ReportQuestions questions = new ReportQuestions();
  private final Map<Port, Duration> failingSince = new EnumMap<>(Port.class);
  private @Nullable NodeReport report;
  private long calls;
  private Duration askedAt;
  private Duration reportedAt;
  private Duration signAt;
  private Duration linkedAt;
  private @Nullable Duration downSince;
  private boolean unheard = true;

  PeerEvidence(Duration now) {
    askedAt = now;
    reportedAt = now;
    signAt = now;
    linkedAt = now;
  }

  ReportQuestions questions() {
    return questions;
  }

  /**
   * @param asked when the question was sent; the report is at most that old
   */
  void reported(NodeReport its, Duration asked, Duration now) {
    report = its;
    askedAt = asked;
    reportedAt = now;
    signAt = now;
    downSince = null;
    unheard = false;
  }

  /** Only a report ends this state. */
  void markDown(Duration now) {
    report = null;
    unheard = true;
    downSince = downSince == null ? now : downSince;
  }

  /**
   * @param vouchedFor whether other nodes hear from it
   */
  void observe(Signs signs, boolean vouchedFor, Duration now) {
    boolean answers = signs.contact() == Contact.ANSWERING;
    boolean hasCalled = signs.calls() > calls;
    calls = signs.calls();
    if (answers && hasCalled) {
      linkedAt = now;
    }
    if (answers || hasCalled || signs.answersRaft()) {
      signAt = now;
    }
    unheard = downSince != null || !signAt.equals(now);
    if (signs.contact() == Contact.REFUSING
        || (passed(DOWN_AFTER, signAt, now) && !vouchedFor)
        || passed(UNREPORTED_MAX, reportedAt, now)) {
      markDown(now);
    }
  }

  /**
   * Notes whether a port of the node takes connections, and returns whether it has refused them for
   * seconds while the node was running.
   */
  boolean observePort(Port port, boolean failing, BooleanSupplier runs, Duration now) {
    if (!failing) {
      failingSince.remove(port);
      return false;
    }
    var since = runs.getAsBoolean() ? failingSince.getOrDefault(port, now) : now;
    failingSince.put(port, since);
    return passed(LASTING_FAULT_AFTER, since, now);
  }

  PeerState state(Duration now) {
    if (downSince != null) {
      return PeerState.DOWN;
    }
    if (report == null) {
      return PeerState.UNJUDGED;
    }
    return passed(Recency.SLOW_AFTER, askedAt, now) ? PeerState.SLOW : PeerState.UP;
  }

  /** The last report, unless the node is down. */
  Optional<NodeReport> report() {
    return Optional.ofNullable(report);
  }

  /** Whether this node itself has no present sign of it. */
  boolean isUnheard() {
    return unheard;
  }

  /** Whether calls have passed in both directions in the last seconds. */
  boolean isLinked(Duration now) {
    return !passed(UNLINKED_AFTER, linkedAt, now);
  }

  boolean isNewlyDown(Duration now) {
    return downSince != null && !passed(LASTINGLY_DOWN_AFTER, downSince, now);
  }

  private static boolean passed(Duration span, Duration since, Duration now) {
    return now.minus(since).compareTo(span) >= 0;
  }
}
