package coffer.rig.fault;

import coffer.lab.cluster.DriveId;
import coffer.lab.cluster.LocalCluster;
import coffer.lab.cluster.MonitoringPage;
import coffer.lab.cluster.NodeId;
import coffer.lab.cluster.Steps;
import coffer.rig.check.Finding;
import coffer.rig.health.ClaimCheck;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.IOException;
import java.time.Duration;
import java.util.SplittableRandom;

/**
 * The moments at which {@code can-fail} tests the store's claim: in turns of its own, and during
 * the repair after other faults.
 */
final class ClaimFaults {
  private static final Duration REPAIR_MAX = Duration.ofMinutes(3);

  /** Longer than the minute within which a node learns of a missed write. */
  private static final Duration NOTICED_MAX = Duration.ofSeconds(90);

  /** While a drive is away, it may be true for good that nothing can fail. */
  private static final Duration COUNTED_MAX = Duration.ofSeconds(15);

  private static final long DELAY_MS_MAX = 4000;

  private final LocalCluster cluster;
  private final Partitions partitions;
  private final FaultProcedures.HealthWait healthy;
  private final ClaimCheck check;

  ClaimFaults(ClaimedStore store, FaultProcedures.HealthWait healthy) {
    this.cluster = store.cluster();
    this.partitions = store.partitions();
    this.healthy = healthy;
    this.check = new ClaimCheck(store, store.log());
  }

  Finding finding() {
    return check.finding();
  }

  /** Lets a drive or a node miss writes, and tests the claim. */
  void inject(Fault fault) throws IOException, InterruptedException {
    if (!hasSeparateDrives()) {
      throw new NotInjectedException("needs a disk image for each drive");
    }
    var random = random(fault);
    var drive = new DriveId(fault.targets().getFirst(), (int) fault.number("drive"));
    boolean wholeNode = drive.number() == 1;
    boolean tested = false;
    var setback =
        wholeNode
            ? Steps.apply(partitions.around(fault.targets()))
            : cluster.drives().unplug(drive, false);
    try {
      Thread.sleep(fault.number("ms"));
      if (!wholeNode) {
        Poll.until(
            drive + " is reported as out of service", NOTICED_MAX, () -> lacksDrive(drive.node()));
        tested = check.test("while " + drive + " is away", COUNTED_MAX, random);
      }
    } finally {
      setback.undo();
    }
    tested = tested || check.test("after " + fault, REPAIR_MAX, random);
    requireTarget(fault);
    if (!tested) {
      throw new NotInjectedException("no node has said that anything can fail");
    }
  }

  /** Tests the claim while the store repairs what another fault has done. */
  void follow(Fault fault) throws InterruptedException {
    if (hasSeparateDrives()) {
      var random = random(fault);
      Thread.sleep(random.nextBoolean() ? 0 : random.nextLong(DELAY_MS_MAX));
      check.test("after " + fault, REPAIR_MAX, random);
      requireTarget(fault);
    }
  }

  /** A standalone node counts folders on one file system as one drive. */
  private boolean hasSeparateDrives() {
    return !cluster.nodesByZone().isStandalone() || cluster.disksAreBounded();
  }

  private void requireTarget(Fault fault) throws InterruptedException {
    if (healthy.await(REPAIR_MAX)) {
      check.requireTarget("after " + fault, NOTICED_MAX);
    }
  }

  private boolean lacksDrive(NodeId node) throws IOException {
    var status =
        new JsonMapper().readTree(MonitoringPage.STATUS.read(cluster.network().endpoint(node)));
    return status.path("nodes").findValuesAsText("outOfService").contains("true");
  }

  private static SplittableRandom random(Fault fault) {
    return new SplittableRandom(fault.toString().hashCode() + fault.start().toMillis());
  }
}
