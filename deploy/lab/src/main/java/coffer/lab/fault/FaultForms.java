package coffer.lab.fault;

import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/** The text forms of all faults. */
public final class FaultForms {
  private static final List<FaultForm> CLUSTER =
      List.of(
          new FaultForm(
              "node-killed",
              "NODE",
              "the node is killed, and restarts when the fault ends",
              words -> new Fault.NodeKilled(words.node())),
          new FaultForm(
              "node-paused",
              "NODE",
              "the node is frozen, and its connections stay open",
              words -> new Fault.NodePaused(words.node())),
          new FaultForm(
              "node-restarted",
              "NODE",
              "the node shuts down gracefully and restarts immediately",
              words -> new Fault.NodeRestarted(words.node())),
          new FaultForm(
              "zone-down",
              "ZONE",
              "all nodes of the zone are killed, and restart when the fault ends",
              words -> new Fault.ZoneDown(words.zone())),
          new FaultForm(
              "zone-cut-off",
              "ZONE",
              "the zone is partitioned from the other zones, but clients can reach it",
              words -> new Fault.ZoneCutOff(words.zone())),
          new FaultForm(
              "zone-one-way",
              "ZONE",
              "the zone cannot connect to the other zones, but they can connect to it",
              words -> new Fault.ZoneOneWay(words.zone())),
          new FaultForm(
              "zone-latency",
              "ZONE TIME [JITTER]",
              "traffic to and from other zones is delayed by TIME in each direction",
              words ->
                  new Fault.ZoneLatency(
                      words.zone(), words.delay(), words.more() ? words.delay() : Duration.ZERO)),
          new FaultForm(
              "zone-loss",
              "ZONE SHARE",
              "packets to and from other zones are lost and retransmitted",
              words -> new Fault.ZoneLoss(words.zone(), words.share())),
          new FaultForm(
              "zone-bandwidth",
              "ZONE RATE",
              "each connection to or from another zone is limited to RATE",
              words -> new Fault.ZoneBandwidth(words.zone(), words.rate())),
          new FaultForm(
              "kms-slow",
              "TIME",
              "each call to the key service is delayed by TIME",
              words -> new Fault.KeyServiceSlow(words.delay())),
          new FaultForm(
              "kms-down",
              "",
              "the key service does not respond",
              words -> new Fault.KeyServiceDown()),
          new FaultForm(
              "key-disabled",
              "KEY",
              "the KMS key is disabled until the fault ends",
              words -> new Fault.KeyDisabled(words.word("a key"))),
          new FaultForm(
              "key-pending-deletion",
              "KEY",
              "the KMS key is scheduled for deletion until the fault ends",
              words -> new Fault.KeyPendingDeletion(words.word("a key"))),
          new FaultForm(
              "target-down",
              "WEBHOOK",
              "the webhook refuses connections, and its events wait",
              words -> new Fault.TargetDown(words.word("a webhook"))),
          new FaultForm(
              "site-cut-off",
              "SITE",
              "the link to the second site is cut, and new versions stay pending",
              words -> new Fault.SiteCutOff(words.word("a site"))),
          new FaultForm(
              "disk-slow",
              "NODE TIME",
              "each flush of the node's disk is delayed by TIME",
              words -> new Fault.DiskSlow(words.node(), words.delay())),
          new FaultForm(
              "disk-full",
              "NODE",
              "the node's disk has no space left",
              words -> new Fault.DiskFull(words.node())),
          new FaultForm(
              "disk-damaged",
              "NODE",
              "bits flip in objects on the node, which has to detect and repair the damage",
              words -> new Fault.DiskDamaged(words.node())),
          new FaultForm(
              "drive-gone",
              "DRIVE",
              "an empty folder takes the drive's place until the fault ends",
              words -> new Fault.DriveGone(words.drive())),
          new FaultForm(
              "drive-lost",
              "DRIVE",
              "the drive loses its data, and is replaced when the fault ends",
              words -> new Fault.DriveLost(words.drive())),
          new FaultForm(
              "drive-slow",
              "DRIVE TIME",
              "each call to the drive is delayed by TIME",
              words -> new Fault.DriveSlow(words.anyDrive(), words.delay())),
          new FaultForm(
              "drive-hung",
              "DRIVE",
              "no call to the drive returns",
              words -> new Fault.DriveHung(words.drive())),
          new FaultForm(
              "drive-full",
              "DRIVE",
              "the drive has no space left",
              words -> new Fault.DriveFull(words.drive())),
          new FaultForm(
              "drive-damaged",
              "DRIVE",
              "bits flip in a file on the drive",
              words -> new Fault.DriveDamaged(words.drive())),
          new FaultForm(
              "drives-swapped",
              "DRIVE DRIVE",
              "two nodes restart with each other's drive",
              words -> new Fault.DrivesSwapped(words.drive(), words.drive())),
          new FaultForm(
              "clock-jump",
              "NODE TIME",
              "the node's clock jumps by +TIME or -TIME, and back when the fault ends",
              words -> new Fault.ClockJump(words.node(), words.time())));

  private FaultForms() {}

  /** Returns the forms in the order in which people read them. */
  public static List<FaultForm> all() {
    return Stream.concat(CLUSTER.stream(), ClientFaultForms.ALL.stream()).toList();
  }
}
