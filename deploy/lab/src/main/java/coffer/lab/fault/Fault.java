package coffer.lab.fault;

import coffer.lab.cluster.DriveId;
import coffer.lab.cluster.NodeId;
import coffer.lab.gateway.TrafficRule;
import java.time.Duration;

/** A fault that a lab can inject. {@link FaultForms} describes each in a line. */
public sealed interface Fault {

  /** Returns the text that {@link FaultSyntax} reads. */
  String text();

  /** Requests between clients and zones meet a rule. */
  record OfRequests(String text, TrafficRule rule) implements Fault {}

  /** The next requests that a rule affects meet it, and then the fault ends by itself. */
  record OfNextRequests(OfRequests each, int count) implements Fault {
    @Override
    public String text() {
      return each.text();
    }
  }

  /** The node is killed, and starts again at the end. */
  record NodeKilled(NodeId node) implements Fault {
    @Override
    public String text() {
      return "node-killed " + node;
    }
  }

  /** The node stands still. */
  record NodePaused(NodeId node) implements Fault {
    @Override
    public String text() {
      return "node-paused " + node;
    }
  }

  /** The node stops in order and starts at once. */
  record NodeRestarted(NodeId node) implements Fault {
    @Override
    public String text() {
      return "node-restarted " + node;
    }
  }

  /** All nodes of the zone are killed, and start again at the end. */
  record ZoneDown(ZoneName zone) implements Fault {
    @Override
    public String text() {
      return "zone-down " + zone;
    }
  }

  /** Nothing passes between the zone and the others; its clients reach it. */
  record ZoneCutOff(ZoneName zone) implements Fault {
    @Override
    public String text() {
      return "zone-cut-off " + zone;
    }
  }

  /** The zone cannot connect to the others, which can connect to it. */
  record ZoneOneWay(ZoneName zone) implements Fault {
    @Override
    public String text() {
      return "zone-one-way " + zone;
    }
  }

  /**
   * Data between the zone and the others arrives late.
   *
   * @param delay in each direction
   * @param jitter the most by which the delay varies, up and down
   */
  record ZoneLatency(ZoneName zone, Duration delay, Duration jitter) implements Fault {
    @Override
    public String text() {
      var varies = jitter.isZero() ? "" : " " + TimeText.of(jitter);
      return "zone-latency " + zone + " " + TimeText.of(delay) + varies;
    }
  }

  /** Packets between the zone and the others are lost, and sent again as TCP does. */
  record ZoneLoss(ZoneName zone, Share share) implements Fault {
    @Override
    public String text() {
      return "zone-loss " + zone + " " + share;
    }
  }

  /** Each connection between the zone and the others carries no more than this. */
  record ZoneBandwidth(ZoneName zone, ByteRate rate) implements Fault {
    @Override
    public String text() {
      return "zone-bandwidth " + zone + " " + rate;
    }
  }

  /** Each call of the key service takes longer. */
  record KeyServiceSlow(Duration delay) implements Fault {
    @Override
    public String text() {
      return "kms-slow " + TimeText.of(delay);
    }
  }

  /** The key service does not answer. */
  record KeyServiceDown() implements Fault {
    @Override
    public String text() {
      return "kms-down";
    }
  }

  /**
   * The KMS key is disabled, and enabled at the end.
   *
   * @param key its id, ARN or alias
   */
  record KeyDisabled(String key) implements Fault {
    @Override
    public String text() {
      return "key-disabled " + key;
    }
  }

  /**
   * The KMS key is scheduled for deletion, which the end cancels.
   *
   * @param key its id, ARN or alias
   */
  record KeyPendingDeletion(String key) implements Fault {
    @Override
    public String text() {
      return "key-pending-deletion " + key;
    }
  }

  /** The webhook refuses connections. */
  record TargetDown(String webhook) implements Fault {
    @Override
    public String text() {
      return "target-down " + webhook;
    }
  }

  /** No node can connect to the site that buckets are replicated to. */
  record SiteCutOff(String site) implements Fault {
    @Override
    public String text() {
      return "site-cut-off " + site;
    }
  }

  /** Each flush of the node's disk takes longer. */
  record DiskSlow(NodeId node, Duration delay) implements Fault {
    @Override
    public String text() {
      return "disk-slow " + node + " " + TimeText.of(delay);
    }
  }

  /** The node's disk has no space left. */
  record DiskFull(NodeId node) implements Fault {
    @Override
    public String text() {
      return "disk-full " + node;
    }
  }

  /** Bits flip in objects that the node has stored, which it has to find and repair. */
  record DiskDamaged(NodeId node) implements Fault {
    @Override
    public String text() {
      return "disk-damaged " + node;
    }
  }

  /**
   * The node's clock jumps, and back at the end.
   *
   * @param offset may be negative
   */
  record ClockJump(NodeId node, Duration offset) implements Fault {
    @Override
    public String text() {
      return "clock-jump " + node + " " + (offset.isNegative() ? "" : "+") + TimeText.of(offset);
    }
  }

  /** An empty folder takes the place of the drive, which returns at the end. */
  record DriveGone(DriveId drive) implements Fault {
    @Override
    public String text() {
      return "drive-gone " + drive;
    }
  }

  /** The drive loses all it has, and is replaced at the end. */
  record DriveLost(DriveId drive) implements Fault {
    @Override
    public String text() {
      return "drive-lost " + drive;
    }
  }

  /** No call to the drive returns. */
  record DriveHung(DriveId drive) implements Fault {
    @Override
    public String text() {
      return "drive-hung " + drive;
    }
  }

  /** Each call to the drive takes longer. */
  record DriveSlow(DriveId drive, Duration delay) implements Fault {
    @Override
    public String text() {
      return "drive-slow " + drive + " " + TimeText.of(delay);
    }
  }

  /** The drive has no space left. */
  record DriveFull(DriveId drive) implements Fault {
    @Override
    public String text() {
      return "drive-full " + drive;
    }
  }

  /** Bits flip in a file on the drive. */
  record DriveDamaged(DriveId drive) implements Fault {
    @Override
    public String text() {
      return "drive-damaged " + drive;
    }
  }

  /** The nodes of two drives restart with each other's, and at the end with their own. */
  record DrivesSwapped(DriveId one, DriveId other) implements Fault {
    public DrivesSwapped {
      if (one.node().equals(other.node())) {
        throw new IllegalArgumentException("the drives must be of different nodes");
      }
    }

    @Override
    public String text() {
      return "drives-swapped " + one + " " + other;
    }
  }
}
