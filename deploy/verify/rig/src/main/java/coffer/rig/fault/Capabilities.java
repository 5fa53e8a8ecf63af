package coffer.rig.fault;

import coffer.lab.cluster.LocalCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * The features of this machine that faults need. Each component is empty if the feature is
 * available, otherwise the reason why not.
 *
 * @param namespaces network namespaces and iptables; without them, relays break the network
 * @param tunnels TUN devices
 * @param disks mountable disk images
 */
record Capabilities(String namespaces, String tunnels, String disks) {
  /** Probes this machine. */
  static Capabilities probe(Path folder) throws IOException {
    return new Capabilities(
        LocalCluster.networkObstacle(), tunnel(), LocalCluster.diskObstacle(folder));
  }

  /** Returns the capabilities of a running cluster. */
  static Capabilities of(LocalCluster cluster) {
    return new Capabilities(
        cluster.network().obstacleToNamespaces(),
        tunnel(),
        cluster.disksAreBounded() ? "" : "needs a disk image for each node");
  }

  private static String tunnel() {
    return Files.isWritable(Path.of("/dev/net/tun")) ? "" : "/dev/net/tun is missing";
  }

  /** Returns the reason why faults of the kind cannot be injected; empty if they can. */
  Optional<String> obstacle(FaultKind kind) {
    var why =
        switch (kind) {
          case ISOLATE,
              ISOLATE_LEADER,
              ISOLATE_ZONE,
              RESTART_CUT_ZONE,
              CUT_PAIR,
              CUT_ONE_WAY,
              LOSS,
              SLOW_LINK ->
              "";
          case LATENCY -> namespaces.isEmpty() ? tunnels : "";
          case DISK_FULL,
              POWER_LOSS,
              POWER_LOSS_ALL,
              POWER_LOSS_AFTER_KILL,
              DRIVE_HUNG,
              DRIVE_FULL ->
              disks;
          case DRIVE_GONE, DRIVE_LOST, DRIVE_DAMAGED, DRIVES_SWAPPED, RECODE, NODE_OUT -> "";
          case CAN_FAIL, SNAPSHOT, CLONE, DATA_FOLDER_LOST, NEW_ADDRESSES, MOVE_INDEX -> "";
          case OVERLOAD, OVERLOAD_KILL, CPU_STARVED, CPU_STARVED_KILL -> "";

          case KILL,
              KILL_LEADER,
              KILL_ZONE,
              PAUSE,
              PAUSE_LEADER,
              RESTART,
              ROLLING_RESTART,
              WIPE,
              CUT_CLIENTS,
              DAMAGE,
              CLOCK_JUMP,
              KMS_DISABLE,
              KILL_ALL,
              PART_MISSING,
              PART_EMPTY,
              PART_OLDER,
              PART_FOREIGN,
              EMPTY_MOUNT,
              LOSE_REGION_QUORUM,
              LOSE_ZONE_QUORUM ->
              "";
        };
    return Optional.of(why).filter(reason -> !reason.isEmpty());
  }

  /** Describes how faults of the kind are injected. */
  String method(FaultKind kind) {
    return switch (kind) {
      case KILL, KILL_LEADER, KILL_ZONE, KILL_ALL ->
          "SIGKILL, then a restart with the same arguments";
      case PAUSE, PAUSE_LEADER -> "SIGSTOP and SIGCONT";
      case RESTART, ROLLING_RESTART -> "SIGTERM, then a restart with the same arguments";
      case WIPE -> "SIGKILL, an empty data folder, then serve --join with a new token";
      case ISOLATE, ISOLATE_LEADER, ISOLATE_ZONE, CUT_PAIR, CUT_ONE_WAY, CUT_CLIENTS ->
          network("iptables DROP");
      case RESTART_CUT_ZONE -> "the same, with SIGKILL and restarts with the same arguments";
      case LOSS -> network("iptables statistic");
      case LATENCY -> network("a TUN device with a queue in user space");
      case SLOW_LINK -> network("tc tbf");
      case DISK_FULL, DRIVE_FULL -> "an ext4 image, filled by a file";
      case POWER_LOSS, POWER_LOSS_ALL -> "an ext4 image, shut down without a flush, and SIGKILL";
      case POWER_LOSS_AFTER_KILL ->
          "an agent that crashes the nodes in place of a flush, restarts, then as for power-loss";
      case DAMAGE, DRIVE_DAMAGED -> "bits flipped in stored files";
      case PART_MISSING -> "a start without raft/, index/, both, chunks/ or the root key";
      case PART_EMPTY -> "a start with one of these empty";
      case PART_OLDER -> "a start with a copy of one of these from before the last start";
      case PART_FOREIGN -> "a start with one of these from another store";
      case EMPTY_MOUNT -> "a start with --cluster-id on an empty folder";
      case LOSE_REGION_QUORUM, LOSE_ZONE_QUORUM ->
          "SIGKILL of most voters, coffer recover, their return, then as for wipe";
      case DRIVE_GONE -> "a folder renamed, and renamed back";
      case DRIVE_LOST -> "a folder emptied, then coffer drive replace";
      case DRIVE_HUNG -> "an ext4 image, frozen";
      case DRIVES_SWAPPED -> "two starts with exchanged folders";
      case RECODE -> "coffer layout apply --code";
      case NODE_OUT -> "SIGKILL, and a restart after the layout has changed";
      case CAN_FAIL -> "nodes killed or cut off, or a start without some disk images";
      case SNAPSHOT -> "SIGSTOP and cp -a, later a start from the copy";
      case CLONE -> "SIGSTOP and cp -a, then a start of the copy at other ports";
      case DATA_FOLDER_LOST -> "serve --join with a new token and the other drives";
      case NEW_ADDRESSES ->
          "serve --join at other " + (namespaces.isEmpty() ? "ports" : "host names");
      case OVERLOAD -> "hundreds of further connections";
      case CPU_STARVED -> "SIGSTOP and SIGCONT five times a second";
      case OVERLOAD_KILL, CPU_STARVED_KILL -> "the same, with SIGKILL and a restart";
      case MOVE_INDEX -> "coffer index set";
      case CLOCK_JUMP -> "an offset that the node's clock reads from a file";
      case KMS_DISABLE -> "DisableKey and EnableKey";
    };
  }

  private String network(String inNamespace) {
    return namespaces.isEmpty() ? inNamespace + " in the node's namespace" : "relays on loopback";
  }
}
