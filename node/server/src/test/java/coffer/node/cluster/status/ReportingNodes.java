package coffer.node.cluster.status;

import coffer.node.cluster.census.BlobCensus;
import coffer.node.cluster.census.Holding.State;
import coffer.node.cluster.report.Background;
import coffer.node.cluster.report.DiskRoom;
import coffer.node.cluster.report.DriveReport;
import coffer.node.cluster.report.LevelStatus;
import coffer.node.cluster.report.NodeFindings;
import coffer.node.cluster.report.NodeProgress;
import coffer.node.cluster.report.NodeReport;
import coffer.node.cluster.report.NodeReport.Group;
import coffer.node.cluster.report.OverloadReport;
import coffer.node.cluster.report.PeerView;
import coffer.node.cluster.report.Recency;
import coffer.node.cluster.report.Reports;
import coffer.node.cluster.report.ScopeReports;
import coffer.node.cluster.tolerance.Safeguards;
import coffer.node.peer.Member;
import coffer.node.peer.Members;
import coffer.node.peer.level.ClusterLevel;
import coffer.node.peer.level.Levels;
import coffer.node.peer.placement.ChosenGroups;
import coffer.node.peer.placement.ClusterMap;
import coffer.node.peer.placement.GroupDirectory;
import coffer.node.peer.placement.Layout;
import coffer.node.peer.placement.Margin;
import coffer.node.peer.placement.Scope;
import coffer.node.peer.tls.CertificateState;
import coffer.node.runtime.clock.ClockReading;
import coffer.node.storage.drive.DriveStatus;
import java.time.Duration;
import java.time.Instant;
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

  public static final List<String> IDS = List.of("a", "b", "c");

  public final Map<String, Node> nodes = new TreeMap<>();
  public final Set<String> emptyGroups = new HashSet<>();
  public final Set<String> out = new HashSet<>();
  public final Map<Scope, Layout> layouts = new HashMap<>();
  public final List<GroupDirectory.Group> moreGroups = new ArrayList<>();
  public Recency recency = Recency.NONE;
  public List<String> voters;
  public Margin margin = Margin.UNLIMITED;
  public Safeguards safeguards = Safeguards.ofCluster(0);
  public ChosenGroups indexNodes = ChosenGroups.NONE;
  boolean readOnly;
  ServiceFacts services = ServiceFacts.NONE;
  Levels levels = new Levels(6, Map.of("a", 6, "b", 6, "c", 6));

  /** What a node reports. */
  public static final class Node {
    public Member.State state = Member.State.ACTIVE;
    public boolean down;

    public boolean compared = true;
    public boolean full;
    public boolean indexDamaged;
    public boolean indexRepairing;
    public NodeProgress progress = NodeProgress.ofDisk(false, false);
    public boolean sweepPaused;
    public boolean strict;
    public CertificateState certificate = CertificateState.SOUND;
    public Background background = Background.NONE;
    public List<DriveReport> drives = List.of(DATA_FOLDER);
    public long missing;
    public long damaged;
    public long quarantined;
    public long applied = 5000;
    public Duration day = Duration.ofDays(1);
    public String leader = "a";
    public List<String> rolledBack = List.of();
    public List<Group> moreReplicas = List.of();
    public List<BlobCensus> censuses = List.of();
    public List<String> shortScopes = List.of();
    public int drivesAbsent;
    public Optional<PeerView> peerView = Optional.empty();
    public List<String> unheard = List.of();
    public Optional<OverloadReport> overload = Optional.empty();

    /** Empty for that of the cluster. */
    public Optional<ClusterMap> map = Optional.empty();
  }

  public ReportingNodes() {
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

  public ClusterMap map() {
    var members =
        nodes.keySet().stream()
            .map(id -> new Member(id, "z" + id, "h", 1, id, node(id).state, id))
            .toList();
    var groups = new ArrayList<>(GroupDirectory.of(members).groups());
    groups.addAll(moreGroups);
    return new ClusterMap(members, out, layouts, new GroupDirectory(groups));
  }

  /** The members as {@code a} knows them. */
  public Members members() {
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
    var byNode = new HashMap<String, NodeReport>();
    nodes.forEach(
        (id, node) -> {
          if (!node.down) {
            byNode.put(id, report(id, node));
          }
        });
    return new Reports(map(), byNode, emptyGroups, recency);
  }

  private NodeReport report(String id, Node node) {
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
        new NodeFindings(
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
                BlobCensus.Basis.placement(node.map.orElseGet(this::map), new Scope.Region())),
            node.drivesAbsent,
            node.shortScopes,
            node.strict);
    return new NodeReport(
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
  public void counted(long degraded, long unavailable, long lost, Map<String, Long> lacking) {
    counted(
        Map.of(State.DEGRADED, degraded, State.UNAVAILABLE, unavailable, State.LOST, lost),
        lacking,
        false);
  }

  public void counted(Map<State, Long> states, Map<String, Long> lacking, boolean estimated) {
    var basis = new ScopeReports(new Scope.Region(), reports()).basis();
    node("a").censuses =
        List.of(new BlobCensus("region", basis, 100, states, lacking, estimated, margin, 0));
  }

  public ClusterStatus status() {
    var store =
        new StoreFacts(
            "c1",
            safeguards,
            LayoutStatus.NONE,
            indexNodes,
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            readOnly,
            Instant.EPOCH);
    return ClusterStatus.of(reports(), store, services);
  }

  /** Each condition as its name and count. */
  public List<String> conditions() {
    return status().conditions().stream().map(one -> one.name() + " " + one.count()).toList();
  }

  private static ClusterLevel stored(Levels levels) {
    var level = new ClusterLevel();
    level.become(levels);
    return level;
  }
}
