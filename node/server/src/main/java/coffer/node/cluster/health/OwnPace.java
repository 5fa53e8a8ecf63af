package coffer.node.cluster.health;

import coffer.node.cluster.check.NodePace;
import coffer.node.cluster.check.Question;
import coffer.node.runtime.clock.DurationText;
import coffer.node.runtime.pace.PaceLimits;
import coffer.node.runtime.pace.Pacing;
import coffer.node.runtime.pace.Work;
import coffer.stage.Reason;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The pace of this node, as an operator sees and changes it. Never blocks. */
final class OwnPace {
  private static final Logger LOG = LoggerFactory.getLogger(OwnPace.class);

  private final Pacing pacing;
  private final PaceLimits configured;

  OwnPace(Pacing pacing) {
    this.pacing = pacing;
    configured = pacing.limits();
  }

  synchronized NodePace answer(String node, Question.Pace asked) {
    PaceLimits limits;
    try {
      limits = asked.applyTo(pacing.limits(), configured);
    } catch (IllegalArgumentException invalid) {
      return new NodePace(node, null, Reason.of(invalid));
    }
    if (!limits.equals(pacing.limits())) {
      pacing.limit(limits);
      LOG.info(
          "limits changed until the next restart: repair {} to {}, scrub {} to {} bytes per second,"
              + " scrub period {}",
          limits.repair().floor(),
          limits.repair().cap(),
          limits.scrub().floor(),
          limits.scrub().cap(),
          DurationText.text(limits.scrubPeriod().toMillis()));
    }
    var current =
        new NodePace.Current(
            limits.repair(),
            pacing.speed(Work.REPAIR),
            limits.scrub(),
            pacing.speed(Work.SCRUB),
            limits.scrubPeriod().toSeconds(),
            !limits.equals(configured));
    return new NodePace(node, current, null);
  }
}
