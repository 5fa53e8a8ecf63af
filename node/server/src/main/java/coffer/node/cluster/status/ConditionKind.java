package coffer.node.cluster.status;

import coffer.node.cluster.status.HealthCondition.Severity;
import coffer.node.peer.Member;
import java.util.List;
import java.util.stream.Stream;

/** The conditions, in the order in which they are shown. docs/reference/health.md lists them. */
public enum ConditionKind {
  HISTORIES_DIVERGED(
      Severity.ERROR,
      "Do not replace or erase a drive. \"coffer history --data DIR\" shows both histories; stop"
          + " the node, and choose one with --keep."),
  BLOBS_LOST(
      Severity.ERROR,
      "List the objects with \"coffer check --data DIR\", then restore them from a backup, upload"
          + " them again or delete them."),
  QUORUM_LOST(
      Severity.ERROR,
      "Start the voters that are down, or restore their network connection. If they are permanently"
          + " lost, run \"coffer recover --data DIR\" on a survivor."),
  INDEX_NODES_UNAVAILABLE(
      Severity.ERROR,
      "Start the index nodes, or restore their network connection, and do not erase them. No other"
          + " node has their rows."),
  ZONE_DOWN(Severity.ERROR, "Start the nodes of the zone, or restore their network connection."),
  BLOBS_UNAVAILABLE(
      Severity.ERROR,
      "Bring back the nodes and drives that are down, and do not erase them. \"coffer check --data"
          + " DIR\" lists the objects."),
  INDEX_DAMAGED(
      Severity.ERROR,
      "Check the disk. Stop the node and run \"coffer recover --data DIR\": see \"A"
          + " damaged index\" in docs/operate/recovery.md."),
  INDEX_DIVERGED(
      Severity.ERROR,
      "Do not erase these nodes. Choose the side to keep: see \"Diverged replicas\" in"
          + " docs/operate/recovery.md."),
  INVARIANT_VIOLATED(
      Severity.ERROR,
      "Save the logs of these nodes, make a backup, and report the bug: see \"A violated"
          + " invariant\" in docs/operate/recovery.md."),
  LOG_STOPPED(
      Severity.ERROR,
      "Look for a full or failing disk in the node's log. The node restarts itself when the disk"
          + " takes writes again."),
  DISK_STALLED(
      Severity.ERROR,
      "Check the disk or volume of the data folder, and whether its file system is frozen. The node"
          + " recovers when the disk does."),
  DISK_FAILING(
      Severity.ERROR,
      "Check the disk of the data folder and the kernel's log. The node recovers when the disk"
          + " does. If the file system stays read-only, restart a standalone node to back it up."),
  STORE_READ_ONLY(
      Severity.ERROR,
      "If the disk is full, remove other files or enlarge it, and the node restarts itself."
          + " Otherwise save the store with \"coffer backup\", repair or replace the disk, and"
          + " restart the node."),
  DISK_FULL(
      Severity.ERROR,
      "The disk lacks space or inodes. Delete objects, enlarge the disk, or add drives or nodes. If"
          + " deletes fail too, remove other files from the disk of the data folder."),
  BELOW_MIN_REDUNDANCY(
      Severity.ERROR,
      "Bring back, replace or add drives or nodes, choose a stronger code, or lower the setting"
          + " min-redundancy."),
  CERTIFICATE_EXPIRED(
      Severity.ERROR,
      "Renew it. The node reloads the files automatically; do not stop it before then."),
  AUTHORITY_INVALID(
      Severity.ERROR,
      "Check the clock. If it is correct, run \"coffer authority rotate --force\"."),
  BACKLOG_FULL(
      Severity.ERROR,
      "Bring the target back, read the queue, or raise the limit. \"coffer target list\" shows its"
          + " last error."),
  SETTINGS_CONFLICT(
      Severity.ERROR,
      "Restart these nodes with the region and account that the cluster had before."),
  NODES_DOWN(
      Severity.WARNING,
      "Start them, or restore their network connection. Remove a permanently lost node with"
          + " \"coffer decommission\"."),
  NODES_SLOW(
      Severity.WARNING,
      "If this lasts, check the CPU, memory and network of these nodes. Do not restart them for"
          + " this alone, and stop no others."),
  NODES_CUT_OFF(
      Severity.WARNING,
      "Check that these nodes can connect to the cluster ports of all others, and stop no others."),
  NODES_STOPPING(Severity.WARNING, "Stop no others before \"coffer ok-to-stop\" allows it."),
  LINKS_BROKEN(
      Severity.WARNING,
      "Open all three cluster ports between these nodes, in both directions, and stop no others."),
  NODES_BELOW_LEVEL(
      Severity.WARNING,
      "Stop them, and start them with the release of the others. While they run, do not use"
          + " coffer recover."),
  NO_LEADER(
      Severity.WARNING,
      "An election takes seconds. If this lasts, check the network between the voters."),
  DRIVES_OUT_OF_SERVICE(
      Severity.WARNING,
      "\"coffer drive list --data DIR\" on that node shows the cause. Mount the drive again, or"
          + " give it up with \"coffer drive replace\" or \"coffer drive remove\"."
          + " A read-only drive returns by itself once it can be written."),
  RUNNING_FROM_MIRROR(
      Severity.WARNING,
      "Mount the data folder's drive again, or mount a new one and run \"coffer drive replace\". It"
          + " then gets its content back."),
  MIRRORS_MISSING(
      Severity.WARNING,
      "Bring back, replace or add drives. Mirrors are built automatically; the node's log says why"
          + " one has failed."),
  KEY_SHARES_MISSING(
      Severity.WARNING,
      "Bring back, replace or add drives, and keep a copy of the key. Shares are made"
          + " automatically; the node's log names a drive that takes none."),
  DRAIN_STUCK(
      Severity.WARNING,
      "\"coffer drive list --data DIR\" on that node shows the cause. Add a drive, or cancel the"
          + " drain by adding this one again."),
  BLOBS_ON_READ_ONLY_DRIVES(
      Severity.WARNING,
      "Keep these drives mounted. Add drives to which repair can copy the pieces, or save the store"
          + " with \"coffer backup\"."),
  BLOBS_AT_RISK(
      Severity.WARNING,
      "Bring back or replace the nodes and drives that are down, and stop no others. These blobs"
          + " are repaired first."),
  BLOBS_DEGRADED(
      Severity.WARNING,
      "Running nodes with free space rebuild their copies and shards automatically. Do not stop"
          + " another node until they have finished."),
  COPIES_DAMAGED(
      Severity.WARNING,
      "Check the disk. A damaged copy or shard is rebuilt as soon as enough intact ones are"
          + " reachable."),
  INDEX_REPAIRING(Severity.WARNING, "Check the disk, and keep the other nodes running."),
  BLOBS_MISPLACED(
      Severity.WARNING, "Wait: the nodes copy them automatically if they have free space."),
  NODES_JOINING(Severity.WARNING, "Wait. If this lasts for minutes, check their logs."),
  LAYOUT_BEHIND(
      Severity.WARNING,
      "Wait; after a recovery, for up to ten minutes in which further replacements may join. If"
          + " this lasts, check that new nodes answer, and that the region has a leader."),
  REBUILD_HELD_BACK(
      Severity.WARNING, "Start them, or add nodes or drives that can take their data."),
  ZONE_SPLIT(
      Severity.WARNING,
      "Wait. If this lasts for minutes, check the network inside the zone, and restart these"
          + " nodes."),
  REPLICAS_ROLLED_BACK(
      Severity.WARNING, "Start all other nodes, and stop none until these have caught up."),
  REPLICAS_BEHIND(
      Severity.WARNING, "Wait. If this lasts, check their logs, their disks and the network."),
  INDEX_NODES_MISSING(Severity.WARNING, "Choose three or five with \"coffer index set\"."),
  INDEX_NODES_CHANGING(
      Severity.WARNING, "Wait. \"coffer index status\" shows what each of them is waiting for."),
  SWEEP_PAUSED(
      Severity.WARNING,
      "Make sure that the index is the right one, then run \"coffer quarantine list --data DIR\" on"
          + " that node."),
  SEAL_LOST(
      Severity.WARNING,
      "Do not stop them. Their logs say why the key that seals the root key is unreachable."),
  CERTIFICATE_REFUSED(
      Severity.WARNING,
      "Do not stop them. Their logs say what is wrong with the files; valid files are loaded"
          + " automatically."),
  CERTIFICATE_EXPIRING(
      Severity.WARNING,
      "Find out why it was not renewed. The node reloads the files automatically."),
  ERASURE_OVERDUE(
      Severity.WARNING,
      "Start or upgrade these nodes, or resolve what they wait for. Their logs name any failure."),
  AUTHORITY_EXPIRING(Severity.WARNING, "Replace it with \"coffer authority rotate\"."),
  AUTHORITY_ROTATING(
      Severity.WARNING,
      "Repeat \"coffer authority rotate\"; after --prepare, give clients tls/ca.pem and use"
          + " --finish."),
  HANDSHAKES_FAILING(
      Severity.WARNING,
      "Remove the cause. A node renews its certificate by itself once its clock is correct."),
  STORE_PAUSED(
      Severity.WARNING,
      "Run \"coffer resume\" if this store takes the place of its original. Leave a drill paused."),
  EVENTS_DROPPED(
      Severity.WARNING,
      "Remove the rules that name a deleted target, or one that is closed to their account. Then"
          + " run \"coffer target acknowledge\"."),
  BLOBS_UNKNOWN(
      Severity.UNKNOWN, "Fix the other conditions, if there are any, and wait for the count."),
  OVERLOADED(
      Severity.INFO,
      "Requests wait or get SlowDown. If this lasts, lower the load or add capacity: see"
          + " docs/operate/overload.md."),
  NODES_OUT(
      Severity.INFO,
      "Start them, and they get their share back; or remove them with \"coffer decommission\"."),
  NODES_IN_MAINTENANCE(Severity.INFO, "Run \"coffer maintenance end\" when the work is done."),
  BLOBS_MOVING(
      Severity.INFO,
      "No action is needed: the nodes do this in the background if they have free space."),
  DISK_LOW(
      Severity.INFO, "Delete objects, enlarge the disk, or add drives or nodes before it is full."),
  DRIVES_FULL(
      Severity.INFO,
      "Free space or inodes there, or add a drive. New objects are accepted only while the other"
          + " drives can give them their redundancy."),
  DRIVES_SHARE_FILE_SYSTEM(
      Severity.INFO,
      "Check that each disk is mounted. Do not mount one over a folder that holds data: add it in"
          + " another folder, and drain the old one."),
  SECRETS_EXPOSED(
      Severity.INFO,
      "For the key, run \"coffer root-key rotate\" and then \"coffer rekey\". For the credentials"
          + " alone, run \"coffer root-credentials rotate\"."),
  SECRETS_ON_DRIVE(
      Severity.INFO,
      "Erase that disk before it leaves your control, or name a host folder on another disk. A"
          + " passphrase or a seal protects the key: see docs/operate/root-key.md."),
  DRIVES_DRAINING(Severity.INFO, "Wait: \"coffer drive list --data DIR\" shows what is left."),
  DATA_FOLDER_RESTORED(Severity.INFO, "The next start uses the data folder again."),
  SCRUB_BEHIND(
      Severity.INFO,
      "Raise scrub.cap or scrub.period; \"coffer pace --data DIR\" shows and changes them. If the"
          + " scrub stays below its cap, check the disk."),
  EXPIRY_PAUSED(
      Severity.INFO, "Check the clock, then run \"coffer clock confirm\" if it is correct."),
  LIFECYCLE_DAY_SHORTENED(
      Severity.INFO, "Remove the setting lifecycle.day, unless this store is for tests."),
  SETTINGS_DIFFER(
      Severity.INFO,
      "Give all nodes the same values, and restart those that change, one at a time."),
  STRICT_MODE_MIXED(
      Severity.INFO, "Give all nodes the same setting strict, and restart those that change."),
  STRICT_MODE(
      Severity.INFO, "No action is needed. docs/reference/strict-mode.md lists what changes."),
  ERASURE_PENDING(Severity.INFO, "Wait: each node erases them automatically while it is running."),
  BLOBS_QUARANTINED(
      Severity.INFO,
      "No action is needed: they are deleted after lifecycle.quarantine has passed."),
  KEYS_STILL_NEEDED(
      Severity.INFO,
      "\"coffer key-dependents KEY\" lists the objects, and the log of a leader names the keys."
          + " Cancel the deletion unless the objects should be lost."),
  EVENTS_DELAYED(Severity.INFO, "\"coffer target list\" shows the target's last error."),
  MESSAGES_DROPPED(
      Severity.INFO,
      "Their owners should read the queues, or remove the rules. Then run \"coffer target"
          + " acknowledge\".");

  private final Severity severity;
  private final String next;

  ConditionKind(Severity severity, String next) {
    this.severity = severity;
    this.next = next;
  }

  public Severity severity() {
    return severity;
  }

  /** The condition, unless the count is 0. */
  Stream<HealthCondition> of(long count, String summary) {
    return count == 0
        ? Stream.empty()
        : Stream.of(new HealthCondition(name(), severity, count, summary, next));
  }

  /**
   * The condition, unless there are no names.
   *
   * @param summary with {@code %s} for the first few of them
   */
  Stream<HealthCondition> naming(List<String> names, String summary) {
    return of(names.size(), summary.replace("%s", FirstFew.inOrder(names)));
  }

  /** As {@link #naming}, for nodes. */
  Stream<HealthCondition> about(List<Member> nodes, String summary) {
    return naming(nodes.stream().map(Member::label).sorted().toList(), summary);
  }
}
