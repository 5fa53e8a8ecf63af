package coffer.node.cluster.status;

import coffer.node.cluster.census.Census;
import coffer.node.cluster.census.Holding.State;
import coffer.node.cluster.status.NodeStatus.Group;
import coffer.node.peer.Member;
import coffer.node.peer.Members;
import coffer.node.peer.level.ClusterLevel;
import coffer.node.peer.level.Levels;
import coffer.node.peer.placement.ClusterMap;
import coffer.node.peer.placement.GroupDirectory;
import coffer.node.peer.placement.Layout;
import coffer.node.peer.placement.Margin;
import coffer.node.peer.placement.Scope;
import coffer.node.peer.tls.CertificateState;
import coffer.node.runtime.clock.ClockReading;
import coffer.node.storage.drive.DriveStatus;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Nodes {@code a}, {@code b}, {@code c}, each a zone, whose reports tests change. {@code a} leads.
 */
public final class ReportingNodes {
  private static final DriveReport DATA_FOLDER =
      new DriveReport(
          "d0",
          DriveReport.DATA_FOLDER,
          DriveStatus.State.SERVING.label(),
          false,
          false,
          false,
          1L << 30,
          1L << 29,
          0,
          0,
          0,
          "fs0",
          false,
          1,
          null);

  static final List<String> IDS = List.of("a", "b", "c");

  final Map<String, Node> nodes = new TreeMap<>();
  final Set<String> emptyGroups = new HashSet<>();
  final Set<String> out = new HashSet<>();
  final Map<Scope, Layout> layouts = new HashMap<>();
  public final List<GroupDirectory.Group> moreGroups = new ArrayList<>();
  Recency recency = Recency.NONE;
  List<String> voters;
  Margin margin = Margin.UNLIMITED;
  Safeguards safeguards = Safeguards.ofCluster(0);
  Levels levels = new Levels(6, Map.of("a", 6, "b", 6, "c", 6));

  /** What a node reports. */
  public static final class Node {
    Member.State state = Member.State.ACTIVE;
    boolean down;

    boolean compared = true;
    public boolean full;
    boolean indexDamaged;
    boolean indexRepairing;
    public Progress progress = Progress.ofDisk(false, false);
    boolean sweepPaused;
    boolean strict;
    CertificateState certificate = CertificateState.SOUND;
    Background background = Background.NONE;
    List<DriveReport> drives = List.of(DATA_FOLDER);
    long missing;
    long damaged;
    long quarantined;
    long applied = 5000;
    Duration day = Duration.ofDays(1);
    String leader = "a";
    List<String> rolledBack = List.of();
    List<Group> moreReplicas = List.of();
    List<Census> censuses = List.of();
    List<String> shortScopes = List.of();
    int drivesAbsent;
    Optional<PeerView> peerView = Optional.empty();
    List<String> unheard = List.of();
    Optional<OverloadReport> overload = Optional.empty();

    /** Empty for that of the cluster. */
    Optional<ClusterMap> map = Optional.empty();
  }

  ReportingNodes() {
    this(IDS);
  }

  public ReportingNodes(List<String> ids) {
    voters = ids;
    ids.forEach(id -> nodes.put(id, new Node()));
    ids.forEach(id -> emptyGroups.add("zone/z" + id));
  }

  public Node node(String id) {
    return Objects.requireNonNull(nodes.get(id));
  }

  ClusterMap map() {
    var members =
        nodes.keySet().stream()
            .map(id -> new Member(id, "z" + id, "h", 1, id, node(id).state, id))
            .toList();
    var groups = new ArrayList<>(GroupDirectory.of(members).groups());
    groups.addAll(moreGroups);
    return new ClusterMap(members, out, layouts, new GroupDirectory(groups));
  }

  /** The members as {@code a} knows them. */
  Members members() {
    return new Members() {
      @Override
      public Member self() {
        return all().getFirst();
      }

      @Override
      public List<Member> all() {
        return map().members();
      }
    };
  }

  public Reports reports() {
    var byNode = new HashMap<String, NodeStatus>();
    nodes.forEach(
        (id, node) -> {
          if (!node.down) {
            byNode.put(id, report(id, node));
          }
        });
    return new Reports(map(), byNode, emptyGroups, recency);
  }

  private NodeStatus report(String id, Node node) {
    var groups =
        new ArrayList<>(
            List.of(
                new Group(
                    "region",
                    node.leader,
                    node.applied,
                    voters,
                    List.of(),
                    List.of(),
                    node.rolledBack),
                new Group("zone/z" + id, id, 1, List.of(id), List.of())));
    groups.addAll(node.moreReplicas);
    var findings =
        new Findings(
            node.damaged,
            node.full,
            false,
            false,
            node.progress,
            node.indexDamaged,
            node.indexRepairing,
            List.of(),
            node.quarantined,
            node.sweepPaused,
            node.day.toMillis(),
            node.censuses,
            node.certificate,
            Map.of(
                "region",
                Census.Basis.placement(node.map.orElseGet(this::map), new Scope.Region())),
            node.drivesAbsent,
            node.shortScopes,
            node.strict);
    return new NodeStatus(
        id,
        node.missing,
        0,
        0,
        node.compared,
        0,
        groups,
        ClockReading.NONE,
        1,
        false,
        DiskRoom.NONE,
        findings,
        node.background,
        LevelStatus.of(stored(levels)),
        node.drives,
        node.unheard,
        node.overload.orElse(null),
        node.peerView.orElse(null));
  }

  /** Lets {@code a} report a count of the region, of the nodes that answer now. */
  void counted(long degraded, long unavailable, long lost, Map<String, Long> lacking) {
    counted(
        Map.of(State.DEGRADED, degraded, State.UNAVAILABLE, unavailable, State.LOST, lost),
        lacking,
        false);
  }

  void counted(Map<State, Long> states, Map<String, Long> lacking, boolean estimated) {
    var basis = CensusDuties.basis(new Scope.Region(), reports());
    node("a").censuses =
        List.of(new Census("region", basis, 100, states, lacking, estimated, margin, 0));
  }

  ClusterStatus status() {
    return ClusterStatus.of("c1", reports(), safeguards);
  }

  /** Each condition as its name and count. */
  List<String> conditions() {
    return status().conditions().stream().map(one -> one.name() + " " + one.count()).toList();
  }

  private static ClusterLevel stored(Levels levels) {
    var level = new ClusterLevel();
    level.become(levels);
    return level;
  }
}
