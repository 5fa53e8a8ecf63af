package coffer.bench.micro;

import coffer.node.cluster.census.BlobCensus;
import coffer.node.cluster.report.Background;
import coffer.node.cluster.report.DiskRoom;
import coffer.node.cluster.report.DriveReport;
import coffer.node.cluster.report.LevelStatus;
import coffer.node.cluster.report.NodeFindings;
import coffer.node.cluster.report.NodeProgress;
import coffer.node.cluster.report.NodeReport;
import coffer.node.cluster.report.Reports;
import coffer.node.cluster.status.ClusterStatus;
import coffer.node.cluster.status.ServiceFacts;
import coffer.node.cluster.status.StoreFacts;
import coffer.node.cluster.tolerance.Safeguards;
import coffer.node.peer.Member;
import coffer.node.peer.level.FeatureLevel;
import coffer.node.peer.placement.ClusterMap;
import coffer.node.peer.placement.Layout;
import coffer.node.peer.placement.Scope;
import coffer.node.peer.tls.CertificateState;
import coffer.node.planner.Coding;
import coffer.node.planner.Planner;
import coffer.node.planner.Topology;
import coffer.node.runtime.clock.ClockReading;
import coffer.node.storage.drive.DriveStatus;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.Warmup;

/**
 * The time, in ms, that the status of a healthy cluster takes from its nodes' reports. The nodes
 * are in three zones, and have eight drives each.
 */
@State(org.openjdk.jmh.annotations.Scope.Thread)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.MILLISECONDS)
@Fork(1)
@Warmup(iterations = 5, time = 1)
@Measurement(iterations = 5, time = 1)
@SuppressWarnings("NullAway.Init") // set by JMH's @Setup
public class StatusBenchmark {
  private static final int DRIVES = 8;
  private static final int VOTERS = 5;
  private static final long DRIVE_BYTES = 16L << 40;

  /** The number of nodes. */
  @Param({"30", "100"})
  public int nodes;

  private Reports reports;

  /** Plans the layouts, and makes up the reports. */
  @Setup
  public void setUp() {
    var members = IntStream.range(0, nodes).mapToObj(StatusBenchmark::member).toList();
    var layouts = new HashMap<Scope, Layout>();
    for (var member : members) {
      scopesOf(member)
          .forEach(scope -> layouts.computeIfAbsent(scope, _ -> plan(scope.among(members))));
    }
    var map = new ClusterMap(members, Set.of(), layouts);
    var byNode =
        members.stream().collect(Collectors.toMap(Member::nodeId, node -> report(node, map)));
    reports = new Reports(map, byNode, Set.of());
    var status = status();
    if (!status.healthy()) {
      throw new IllegalStateException("the cluster is not healthy: " + status.conditions());
    }
  }

  private static Member member(int number) {
    var id = "%032x".formatted(number);
    return new Member(id, "zone" + number % 3, "host" + number, 7000, id, Member.State.ACTIVE, id);
  }

  private static List<Scope> scopesOf(Member node) {
    return List.of(new Scope.Region(), new Scope.Zone(node.zone()));
  }

  private static Layout plan(List<Member> members) {
    var drives = Collections.nCopies(DRIVES, DRIVE_BYTES);
    var nodes =
        members.stream()
            .map(
                node ->
                    new Topology.Node(
                        node.nodeId(), node.zone(), drives, 0, DRIVES, Topology.State.SERVING))
            .toList();
    return Planner.plan(Optional.empty(), new Topology(nodes), Coding.AUTOMATIC);
  }

  private static NodeReport report(Member node, ClusterMap map) {
    var groups = scopesOf(node).stream().map(scope -> group(scope, map)).toList();
    Map<String, String> placements =
        scopesOf(node).stream()
            .collect(Collectors.toMap(Scope::id, scope -> BlobCensus.Basis.placement(map, scope)));
    var findings =
        new NodeFindings(
            0,
            false,
            false,
            false,
            NodeProgress.ofDisk(false, false),
            false,
            false,
            List.of(),
            0,
            false,
            Duration.ofDays(1).toMillis(),
            List.of(),
            CertificateState.SOUND,
            placements,
            0,
            List.of(),
            false);
    var drives = IntStream.range(0, DRIVES).mapToObj(StatusBenchmark::drive).toList();
    int inZone = new Scope.Zone(node.zone()).among(map.members()).size();
    return new NodeReport(
        node.nodeId(),
        0,
        0,
        0,
        true,
        0,
        groups,
        ClockReading.NONE,
        inZone,
        false,
        new DiskRoom(DRIVE_BYTES, DRIVE_BYTES),
        findings,
        Background.NONE,
        new LevelStatus(FeatureLevel.OWN.number(), FeatureLevel.OWN.number(), List.of(), List.of()),
        drives,
        List.of(),
        null,
        null);
  }

  private static NodeReport.Group group(Scope scope, ClusterMap map) {
    var ids = scope.among(map.members()).stream().map(Member::nodeId).toList();
    int voters = Math.min(VOTERS, ids.size());
    return new NodeReport.Group(
        scope.id(), ids.getFirst(), 1, ids.subList(0, voters), ids.subList(voters, ids.size()));
  }

  private static DriveReport drive(int number) {
    var name = number == 0 ? DriveReport.DATA_FOLDER : "/mnt/" + number;
    return new DriveReport(
        name,
        name,
        DriveStatus.State.SERVING.label(),
        false,
        false,
        false,
        DRIVE_BYTES,
        DRIVE_BYTES / 2,
        0,
        0,
        0,
        name,
        false,
        1,
        null);
  }

  @Benchmark
  public ClusterStatus status() {
    return ClusterStatus.of(
        reports, StoreFacts.of("bench", Safeguards.ofCluster(0)), ServiceFacts.NONE);
  }
}
