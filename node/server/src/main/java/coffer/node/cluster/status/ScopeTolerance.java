package coffer.node.cluster.status;

import coffer.node.cluster.status.NodeStatus.Group;
import coffer.node.cluster.topology.VoterPolicy;
import coffer.node.folder.mirror.MirrorStatus;
import coffer.node.peer.Member;
import coffer.node.peer.placement.GroupDirectory;
import coffer.node.peer.placement.Margin;
import coffer.node.peer.placement.Scope;
import coffer.node.peer.placement.Tolerance;
import coffer.node.storage.drive.DriveStatus.State;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Decides what can fail in one scope. An object is served only if enough of its pieces, its row and
 * the root key are left, so the figure is the least of the limits that these set. It errs only
 * towards less. Pure.
 */
final class ScopeTolerance {
  private static final String UNREADABLE = "objects could not be read";
  private static final String CROWDED = "a drive holds several pieces of one object";
  private static final String REFUSED = "new objects would be refused";

  private final Scope scope;
  private final List<GroupDirectory.Group> groups;
  private final Reports reports;
  private final Safeguards own;
  private final SlotMargins slots;
  private final List<Limit> limits = new ArrayList<>();
  private final CanFail.Vital vital =
      new CanFail.Vital(new TreeMap<>(), new TreeMap<>(), new TreeMap<>(), new TreeMap<>());

  /** Whether all drives are vital already. A firewall can break thousands of links at once. */
  private boolean drivesNeeded;

  private record Limit(Tolerance most, String reason) {}

  private ScopeTolerance(Scope scope, Reports reports, Safeguards own) {
    this.scope = scope;
    groups = reports.directory().in(scope);
    this.reports = reports;
    this.own = own;
    slots = new SlotMargins(scope, reports);
  }

  static CanFail.OfScope of(Scope scope, Reports reports, BlobHealth blobs, Safeguards own) {
    return new ScopeTolerance(scope, reports, own).decide(blobs);
  }

  private CanFail.OfScope decide(BlobHealth blobs) {
    if (blobs.unreadable(scope) > 0
        || !scope.among(reports.finding(Findings::indexDamaged)).isEmpty()) {
      limits.add(new Limit(Tolerance.NONE, "some objects cannot be read already"));
    }
    if (scope.among(reports.members()).stream().anyMatch(node -> reports.isSlow(node.nodeId()))) {
      limits.add(new Limit(Tolerance.NONE, "some nodes are slow to answer, and may have failed"));
    }
    var counted = blobs.margin(scope);
    var stored = counted.orElse(Margin.UNLIMITED);
    var target =
        own.mirrors().map(mirrors -> standalone(stored, mirrors)).orElseGet(() -> cluster(stored));
    var apart = limits.stream().map(Limit::most).reduce(target, Tolerance::and);
    var shared = new SharedHardware(scope.among(reports.members()), reports);
    var now = shared.lower(apart);
    if (!now.equals(apart)) {
      limits.add(new Limit(now, shared.reason()));
    }

    var limit =
        limits.stream()
            .filter(one -> !one.most.reaches(target))
            .min(Comparator.comparingInt(one -> one.most.drives()))
            .map(Limit::reason);
    boolean known = counted.isPresent() || reports.silent(scope);
    return new CanFail.OfScope(
        scope.id(),
        scope instanceof Scope.Region
            || !groups.stream()
                .map(GroupDirectory.Group::name)
                .allMatch(reports.emptyGroups()::contains),
        known ? now : null,
        target,
        known ? limit.orElse(null) : "the blobs have not all been counted yet",
        DriveCapacity.freeBytes(scope, reports).orElse(null),
        vital);
  }

  /** Notes the limits, and returns the target. */
  private Tolerance standalone(Margin stored, MirrorStatus mirrors) {
    var node = reports.members().getFirst();
    var drives = reports.drives(node.nodeId());
    limitDrives(stored.pieces(), "some objects have too few copies or shards");
    limitDrives(slots.reachable().pieces(), "too few drives are in service");
    limitDrives(mirrors.current().size(), "keys and index have too few mirrors");
    limitDrives(mirrors.spareDrives(), "a start needs half of the drives");
    int exhausted =
        (int) drives.stream().filter(drive -> isUsed(drive) && drive.isExhausted()).count();
    limitDrives(
        Math.max(0, mirrors.current().size() - exhausted), "the reserve of some drives is used up");
    if (mirrors.diverged()) {
      limitDrives(0, "the drives have two histories");
    }
    if (own.keyOnDrive()) {
      limitDrives(0, "the file of the root key is on one of the drives, and has no mirror");
    }
    if (!reports.whose(NodeStatus::sealLost).isEmpty()) {
      limitDrives(0, "a start from a mirror would fail while the root key cannot be unsealed");
    }
    int spare = limits.stream().mapToInt(limit -> limit.most.drives()).min().orElseThrow();
    limitDrives(Margin.losses(disks(drives).values(), spare), "drives share a file system");
    needDrives(node, spare, UNREADABLE);
    int sparePieces = stored.and(slots.reachable()).pieces();
    limitDrives(Margin.losses(pieces(drives).values(), sparePieces), CROWDED);
    needCrowdedDrives(node, sparePieces);
    needDrives(
        node, reports.drives(node.nodeId(), DriveReport::stays) - 1 - own.minRedundancy(), REFUSED);
    vital.nodes().put(node.nodeId(), "it is the only node");
    vital.zones().put(node.zone(), "it is the only zone");
    int staying =
        (int) drives.stream().filter(drive -> !drive.leaving() || drive.holdsIndex()).count();
    return new Tolerance(
        0, 0, Math.min(slots.planned().pieces(), Math.min(mirrors.wanted(), staying / 2)));
  }

  private void limitDrives(int drives, String reason) {
    limits.add(new Limit(new Tolerance(0, 0, drives), reason));
  }

  /** The number of drives on each file system. */
  private static Map<String, Integer> disks(List<DriveReport> drives) {
    return drives.stream()
        .filter(ScopeTolerance::isUsed)
        .collect(Collectors.toMap(DriveReport::disk, _ -> 1, Integer::sum));
  }

  /** The most pieces of one blob that the loss of each file system can take. */
  private static Map<String, Integer> pieces(List<DriveReport> drives) {
    return drives.stream()
        .filter(DriveReport::inService)
        .collect(Collectors.toMap(DriveReport::disk, DriveReport::piecesOfOneBlob, Integer::sum));
  }

  /** Notes the drives whose file systems may have more than {@code spare} pieces of one blob. */
  private void needCrowdedDrives(Member node, int spare) {
    var drives = reports.drives(node.nodeId());
    var pieces = pieces(drives);
    for (var drive : drives) {
      if (drive.inService() && pieces.getOrDefault(drive.disk(), 0) > spare) {
        vital
            .drives()
            .putIfAbsent(
                CanFail.Vital.key(node.nodeId(), drive), UNREADABLE + ", since " + CROWDED);
      }
    }
  }

  private static boolean isUsed(DriveReport drive) {
    return drive.inService() || (drive.holdsIndex() && drive.is(State.DRAINED));
  }

  /** Notes the drives whose file systems have more than {@code spare} drives. */
  private void needDrives(Member node, int spare, String reason) {
    var drives = reports.drives(node.nodeId());
    var disks = disks(drives);
    for (var drive : drives) {
      int together = isUsed(drive) ? disks.getOrDefault(drive.disk(), 0) : 0;
      if (together > Math.max(0, spare)) {
        vital
            .drives()
            .putIfAbsent(
                CanFail.Vital.key(node.nodeId(), drive),
                together > 1
                    ? reason + ", since " + together + " drives share its file system"
                    : reason);
      }
    }
  }

  /** Notes the limits, and returns the target. */
  private Tolerance cluster(Margin stored) {
    groups.forEach(this::needQuorum);
    limit(stored, "some objects have too few copies or shards", UNREADABLE);
    var reachable = slots.reachable();
    limit(reachable, "too few nodes or drives are in service", UNREADABLE);
    var blobs = stored.and(reachable);
    var nodes = scope.among(reports.members());
    for (var node : nodes) {
      if (blobs.vitalNodes().contains(node.nodeId())) {
        int spare = blobs.piecesByNode().getOrDefault(node.nodeId(), 0);
        needDrives(node, spare, UNREADABLE);
        needCrowdedDrives(node, spare);
      }
    }
    needRoom(nodes);
    for (var node : scope.among(reports.stopping())) {
      needAllBut(List.of(node), node.label() + " is about to stop");
    }
    for (var link : BrokenLink.in(reports)) {
      var ends = List.of(link.from(), link.to());
      if (scope.among(ends).size() == ends.size()) {
        needAllBut(ends, link.text());
      }
    }
    if (scope instanceof Scope.Region) {
      nodes.stream().filter(node -> reports.isDown(node.nodeId())).forEach(this::noteIfUnreached);
    }
    return target(nodes.stream().filter(node -> node.state() != Member.State.LEAVING).toList());
  }

  /**
   * The margins assume that all nodes that answer stay, and reach each other. Where that is not so,
   * they hold only for a stop that takes the fault away: that of one of the affected nodes.
   */
  private void needAllBut(List<Member> affected, String reason) {
    limits.add(new Limit(Tolerance.NONE, reason));
    var nodes = scope.among(reports.members());
    if (!drivesNeeded) {
      drivesNeeded = true;
      for (var node : nodes) {
        for (var drive : reports.drives(node.nodeId())) {
          vital.drives().putIfAbsent(CanFail.Vital.key(node.nodeId(), drive), reason);
        }
      }
    }
    var zones = affected.stream().map(Member::zone).toList();
    for (var node : nodes) {
      if (!affected.contains(node)) {
        vital.nodes().putIfAbsent(node.nodeId(), reason);
      }
      if (!zones.contains(node.zone())) {
        vital.zones().putIfAbsent(node.zone(), reason);
      }
    }
  }

  /** To a node that is cut off, the nodes that carry the cluster seem to be down. */
  private void noteIfUnreached(Member silent) {
    var id = silent.nodeId();
    boolean heard = !reports.whose(other -> other.peerView() != null && other.hears(id)).isEmpty();
    boolean led =
        reports.groups().stream()
            .anyMatch(group -> group.name().equals(scope.id()) && !group.leader().isEmpty());
    if (heard || !led) {
      var reason =
          heard
              ? " does not answer the node that was asked, but others hear from it"
              : " may be running: the node that was asked reaches no leader, and may be cut off";
      vital.unreached().put(id, silent.label() + reason);
    }
  }

  /** What the voters give. Beyond one loss, the layout must give it too. */
  private Tolerance target(List<Member> staying) {
    var voters =
        VoterPolicy.planned(staying.stream().map(node -> node.in(Member.State.ACTIVE)).toList());
    var index = quorumOf(voters.stream().map(Member::nodeId).toList());
    for (var group : groups) {
      // Fewer index nodes than that are a fault, and no choice.
      if (group.name().equals(GroupDirectory.OBJECTS)
          && group.holders().size() >= VoterPolicy.FEW) {
        index = index.and(quorumOf(group.holders()));
      }
    }
    var blobs = slots.planned();
    int nodes = Math.min(index.nodes(), Math.max(1, blobs.nodes()));
    return new Tolerance(Math.min(index.zones(), Math.max(1, blobs.zones())), nodes, nodes);
  }

  private Margin quorumOf(Collection<String> voters) {
    return slots.of(
        voters.stream().collect(Collectors.toMap(id -> id, _ -> 1)),
        VoterPolicy.majority(voters.size()));
  }

  /** The worst drive of a node is its data folder, without which the node stops. */
  private void limit(Margin margin, String reason, String otherwise) {
    limits.add(new Limit(new Tolerance(margin.zones(), margin.nodes(), margin.nodes()), reason));
    need(margin, otherwise);
  }

  private void need(Margin margin, String otherwise) {
    margin.vitalNodes().forEach(node -> vital.nodes().putIfAbsent(node, otherwise));
    margin.vitalZones().forEach(zone -> vital.zones().putIfAbsent(zone, otherwise));
  }

  private void needRoom(List<Member> nodes) {
    var roomy =
        nodes.stream()
            .filter(node -> node.state() == Member.State.ACTIVE && reports.answers(node.nodeId()))
            .filter(node -> reports.findings(node).filter(Findings::diskFull).isEmpty())
            .collect(Collectors.toMap(Member::nodeId, _ -> 1));
    int needed = Math.max(2, own.minRedundancy() + 1);
    if (roomy.size() >= needed) {
      need(slots.of(roomy, needed), REFUSED);
    }
  }

  /** If no node reports a group, any that answers may be needed for it. */
  private void needQuorum(GroupDirectory.Group listed) {
    var reported =
        reports.groups().stream().filter(group -> group.name().equals(listed.name())).findAny();
    var voters = reported.map(this::voters).orElse(Margin.atMost(0));
    var spare = voters.nodes() == 0 ? "no voter to spare" : "too few voters to spare";
    boolean led = reported.filter(group -> !group.leader().isEmpty()).isPresent();
    limit(voters, "the index has " + (led ? spare : "no leader"), "the index would have no quorum");
    if (reported.isEmpty()) {
      needAllBut(
          reports.members().stream()
              .filter(node -> listed.isHeldBy(node) && !reports.answers(node.nodeId()))
              .toList(),
          "no node reports the group " + listed.name() + " of the index");
    }
  }

  private Margin voters(Group group) {
    return slots.of(
        group.voters().stream()
            .filter(id -> votes(id, group))
            .distinct()
            .collect(Collectors.toMap(id -> id, _ -> 1)),
        group.leader().isEmpty() ? group.voters().size() : group.voters().size() / 2 + 1);
  }

  /** Whether a voter could confirm the next write at once. */
  private boolean votes(String nodeId, Group group) {
    return reports
            .replica(nodeId, group.name())
            .filter(
                replica ->
                    replica.voters().contains(nodeId)
                        && group.applied() - replica.applied() <= Reports.LAG_MAX)
            .filter(replica -> group.leader().isEmpty() || replica.leader().equals(group.leader()))
            .isPresent()
        && reports.drives(nodeId).stream()
            .noneMatch(drive -> drive.holdsIndex() && (drive.outOfService() || drive.isExhausted()))
        && reports
            .map()
            .member(nodeId)
            // No write needs the zone's Pekko cluster, which a node joins seconds after its start.
            .filter(node -> node.state() != Member.State.JOINING)
            .filter(node -> !GroupConditions.named(reports, Group::diverged).contains(node))
            .filter(node -> !GroupConditions.named(reports, Group::rolledBack).contains(node))
            .filter(
                node ->
                    reports
                        .findings(node)
                        .filter(
                            found ->
                                found.logStopped()
                                    || found.indexRepairing()
                                    || !found.progress().keepsUpWith(group.name()))
                        .isEmpty())
            .isPresent();
  }
}
