package coffer.node.cluster.status;

import coffer.node.cluster.report.Activity;
import coffer.node.cluster.report.Background;
import coffer.node.cluster.report.DiskRoom;
import coffer.node.cluster.report.DriveReport;
import coffer.node.cluster.report.LevelStatus;
import coffer.node.cluster.report.NodeReport;
import coffer.node.cluster.report.NodeReport.Group;
import coffer.node.cluster.report.OverloadReport;
import coffer.node.cluster.report.Reports;
import coffer.node.cluster.tolerance.CanFail;
import coffer.node.cluster.tolerance.ScopeTolerance;
import coffer.node.index.LastBackup;
import coffer.node.index.erasure.Erasures;
import coffer.node.peer.Member;
import coffer.node.runtime.clock.ClockReading;
import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The status of a cluster, combined from the reports of its nodes. Pure; serialized as JSON.
 *
 * @param cluster the id of the store
 * @param healthy whether no condition is above INFO
 * @param underReplicated number of blobs with too few replicas, also for nodes that are down or
 *     full; at least so many while {@code blobs} is unknown
 * @param conditions the worst first
 * @param featureLevel absent if no node has reported
 * @param backlogs of the targets that have had events lately
 * @param erasure absent until key material is first deleted
 * @param lastBackup absent until a backup has saved everything
 */
public record ClusterStatus(
    String cluster,
    boolean healthy,
    long underReplicated,
    List<Node> nodes,
    List<Group> groups,
    List<HealthCondition> conditions,
    BlobCounts blobs,
    @Nullable LevelStatus featureLevel,
    LayoutStatus layout,
    List<TargetBacklog> backlogs,
    CanFail canFail,
    Erasures.@Nullable Status erasure,
    @Nullable LastBackup lastBackup) {

  /**
   * The status of a node.
   *
   * @param missingRuns number of copies that it lacks or has damaged; while it is down, all of them
   * @param scrubbedAt see {@link NodeReport}
   * @param clockAheadSeconds of the witnessed time; negative if behind
   * @param expiryPaused whether nothing expires, since its clock is not trusted
   * @param sealLost see {@link NodeReport}
   * @param disk zeros if it is unknown
   * @param drives the data folder first; empty if they are unknown
   * @param slow whether it is alive but has not answered in time, so that the rest is older
   * @param overload absent unless it is overloaded
   */
  public record Node(
      String id,
      String zone,
      String url,
      boolean alive,
      String state,
      long missingRuns,
      long healedRuns,
      long unmovedRuns,
      long scrubbedAt,
      long clockAheadSeconds,
      boolean expiryPaused,
      boolean sealLost,
      DiskRoom disk,
      List<Activity> activities,
      List<DriveReport> drives,
      boolean slow,
      @Nullable OverloadReport overload) {
    /** The id of a standalone node. */
    public static final String STANDALONE = "self";

    public Node {
      activities = List.copyOf(activities);
      drives = List.copyOf(drives);
    }
  }

  public ClusterStatus {
    nodes = List.copyOf(nodes);
    groups = List.copyOf(groups);
    conditions = List.copyOf(conditions);
    backlogs = List.copyOf(backlogs);
  }

  /** Decides the health of a store. Status, console, metrics and probes all show this result. */
  public static ClusterStatus of(Reports reports, StoreFacts store, ServiceFacts services) {
    var blobs = new BlobHealth(reports);
    var stuck = blobs.stuck();
    var conditions = new AllConditions(reports, blobs, store, services).list();
    return new ClusterStatus(
        store.id(),
        conditions.stream().allMatch(one -> one.severity() == HealthCondition.Severity.INFO),
        blobs.underReplicated(),
        reports.members().stream()
            .map(member -> node(member, reports, blobs, stuck.contains(member)))
            .sorted(Comparator.comparing(Node::zone).thenComparing(Node::url))
            .toList(),
        reports.groups(),
        conditions,
        blobs.counts(),
        reports.level().orElse(null),
        store.layouts(),
        services.backlogs(),
        CanFail.of(
            reports.scopes().stream()
                .map(
                    scope ->
                        ScopeTolerance.of(
                            scope,
                            reports,
                            blobs.margin(scope),
                            blobs.unreadable(scope) > 0,
                            store.safeguards()))
                .toList()),
        store.erasure().orElse(null),
        store.lastBackup().orElse(null));
  }

  /** How far the data of earlier releases is converted. It follows from the rest. */
  @JsonProperty(access = JsonProperty.Access.READ_ONLY)
  public Conversion conversion() {
    return Conversion.of(nodes, featureLevel);
  }

  /** The count of a condition, or 0 if the store does not have it. */
  public long countOf(ConditionKind kind) {
    return conditions.stream()
        .filter(condition -> condition.name().equals(kind.name()))
        .mapToLong(HealthCondition::count)
        .sum();
  }

  private static Node node(Member member, Reports reports, BlobHealth blobs, boolean stuck) {
    var status = reports.of(member);
    var clock = status.map(NodeReport::clock).orElse(ClockReading.NONE);
    return new Node(
        member.nodeId(),
        member.zone(),
        member.url(),
        !reports.isDown(member.nodeId()),
        (NodeConditions.joining(member, reports) ? Member.State.JOINING : member.state()).name(),
        blobs.missingOn(member),
        status.map(NodeReport::healedRuns).orElse(0L),
        status.map(NodeReport::unmovedRuns).orElse(0L),
        status.map(NodeReport::scrubbedAt).orElse(0L),
        clock.aheadSeconds(),
        clock.paused(),
        status.map(NodeReport::sealLost).orElse(false),
        status.map(NodeReport::disk).orElse(DiskRoom.NONE),
        status.map(NodeReport::background).orElse(Background.NONE).activities().stream()
            .map(work -> stuck ? work.withoutEndOfRepair() : work)
            .toList(),
        status.map(NodeReport::drives).orElse(List.of()),
        reports.recency().late().contains(member.nodeId()),
        status.map(NodeReport::overload).orElse(null));
  }

  /** Whether drives or replicas of the index have writes that exclude each other. */
  public boolean hasTwoHistories() {
    var names =
        Set.of(ConditionKind.HISTORIES_DIVERGED.name(), ConditionKind.INDEX_DIVERGED.name());
    return conditions.stream().map(HealthCondition::name).anyMatch(names::contains);
  }
}
