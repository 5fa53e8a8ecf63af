package coffer.node.cluster.status;

import coffer.node.cluster.status.NodeStatus.Group;
import coffer.node.folder.mirror.MirrorStatus;
import coffer.node.index.LastBackup;
import coffer.node.index.erasure.Erasures;
import coffer.node.object.dependents.PendingDeletions;
import coffer.node.peer.Member;
import coffer.node.peer.placement.ChosenGroups;
import coffer.node.runtime.Count;
import coffer.node.runtime.clock.ClockReading;
import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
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
 * @param layout absent until {@link #with(LayoutStatus)} adds it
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
    List<Condition> conditions,
    BlobCounts blobs,
    @Nullable LevelStatus featureLevel,
    @Nullable LayoutStatus layout,
    List<TargetBacklog> backlogs,
    CanFail canFail,
    Erasures.@Nullable Status erasure,
    @Nullable LastBackup lastBackup) {

  /**
   * The status of a node.
   *
   * @param missingRuns number of copies that it lacks or has damaged; while it is down, all of them
   * @param scrubbedAt see {@link NodeStatus}
   * @param clockAheadSeconds of the witnessed time; negative if behind
   * @param expiryPaused whether nothing expires, since its clock is not trusted
   * @param sealLost see {@link NodeStatus}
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

  /**
   * @param reports the reports by node id, of the nodes that answered
   */
  public static ClusterStatus of(
      String cluster, List<Member> members, Map<String, NodeStatus> reports) {
    return of(cluster, new Reports(members, reports, Set.of()), Safeguards.ofCluster(0));
  }

  /** Decides the health of a store. */
  public static ClusterStatus of(String cluster, Reports reports, Safeguards own) {

    var blobs = new BlobHealth(reports);
    var stuck = blobs.stuck();
    var conditions =
        worstFirst(
            Stream.of(
                    blobs.conditions(),
                    GroupConditions.of(reports),
                    NodeConditions.of(reports),
                    DriveConditions.of(reports),
                    own.conditions(reports))
                .flatMap(part -> part));
    return new ClusterStatus(
        cluster,
        areHarmless(conditions),
        blobs.underReplicated(),
        reports.members().stream()
            .map(member -> node(member, reports, blobs, stuck.contains(member)))
            .sorted(Comparator.comparing(Node::zone).thenComparing(Node::url))
            .toList(),
        reports.groups(),
        conditions,
        blobs.counts(),
        reports.level().orElse(null),
        null,
        List.of(),
        CanFail.of(
            reports.scopes().stream()
                .map(scope -> ScopeTolerance.of(scope, reports, blobs, own))
                .toList()),
        null,
        null);
  }

  /** This status with the layouts, and the conditions that follow from them. */
  public ClusterStatus with(LayoutStatus known) {
    var names =
        nodes.stream()
            .collect(Collectors.toMap(Node::id, node -> Member.label(node.zone(), node.id())));
    return with(known.conditions(id -> names.getOrDefault(id, id)), known, backlogs);
  }

  /** This status with the conditions of a standalone node's mirrors. */
  public ClusterStatus with(MirrorStatus mirrors) {
    if (mirrors.diverged()) {
      // The advice of the other conditions, such as to replace the drive, would give up a history.
      var only = MirrorConditions.of(mirrors).toList();
      return new ClusterStatus(
          cluster,
          false,
          underReplicated,
          nodes,
          groups,
          only,
          blobs,
          featureLevel,
          layout,
          backlogs,
          canFail,
          erasure,
          lastBackup);
    }
    return with(MirrorConditions.of(mirrors), layout, backlogs);
  }

  /** This status with the conditions of the certificate authority and of handshakes. */
  public ClusterStatus with(TrustHealth trust, List<Member> members) {
    return with(trust.conditions(members), layout, backlogs);
  }

  /** This status with the conditions of the root key and the root credentials. */
  public ClusterStatus with(SecretsStanding secrets) {
    return with(secrets.conditions(), layout, backlogs);
  }

  /** This status with the conditions of the index nodes. */
  public ClusterStatus with(ChosenGroups chosen) {
    return with(IndexNodes.conditions(chosen), layout, backlogs);
  }

  /** This status with the objects that scheduled deletions of keys will make unreadable. */
  public ClusterStatus with(PendingDeletions.Dependents doomed) {
    var summary =
        "The scheduled deletion of %s will make %s unreadable for good, from %s on."
            .formatted(
                Count.of(doomed.keys(), "KMS key"),
                Count.of(doomed.objects(), "version or upload", "versions and uploads"),
                doomed.firstDeletion().truncatedTo(ChronoUnit.SECONDS));
    return with(ConditionKind.KEYS_STILL_NEEDED.of(doomed.objects(), summary), layout, backlogs);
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
        .mapToLong(Condition::count)
        .sum();
  }

  /** This status for a standalone node that was started for reading. */
  public ClusterStatus asReadOnly() {
    var summary =
        "The store was started on a full or read-only disk: it serves reads and refuses all"
            + " writes.";
    var all =
        Stream.concat(
            conditions.stream().map(ClusterStatus::withoutDeletes),
            ConditionKind.STORE_READ_ONLY.of(1, summary));
    return withOnly(all, layout, backlogs);
  }

  /** Replaces the advice to delete objects or add drives, which a node that only reads refuses. */
  private static Condition withoutDeletes(Condition condition) {
    return Stream.of(ConditionKind.DISK_FULL, ConditionKind.DISK_LOW)
            .anyMatch(kind -> kind.name().equals(condition.name()))
        ? condition.advising(
            "Remove other files from the disk, or enlarge it. Objects cannot be deleted while the"
                + " store is read-only.")
        : condition;
  }

  /** This status for a store that waits for {@code coffer resume}. */
  public ClusterStatus asPaused() {
    var summary =
        "The store was restored or copied, so its webhooks, replication and lifecycle rules wait.";
    return with(ConditionKind.STORE_PAUSED.of(1, summary), layout, backlogs);
  }

  /** This status with the backlogs of events, and the conditions that follow from them. */
  public ClusterStatus with(List<TargetBacklog> known) {
    return with(TargetBacklog.conditions(known), layout, known);
  }

  /** This status with the erasure of deleted keys, and the conditions that follow from it. */
  public ClusterStatus with(Erasures.Status known, Instant now) {
    return new ClusterStatus(
            cluster,
            healthy,
            underReplicated,
            nodes,
            groups,
            conditions,
            blobs,
            featureLevel,
            layout,
            backlogs,
            canFail,
            known,
            lastBackup)
        .with(ErasureReport.conditions(known, nodes, now), layout, backlogs);
  }

  /** This status with the last complete backup. */
  public ClusterStatus with(LastBackup backup) {
    return new ClusterStatus(
        cluster,
        healthy,
        underReplicated,
        nodes,
        groups,
        conditions,
        blobs,
        featureLevel,
        layout,
        backlogs,
        canFail,
        erasure,
        backup);
  }

  private ClusterStatus with(
      Stream<Condition> more, @Nullable LayoutStatus layouts, List<TargetBacklog> targets) {
    return withOnly(Stream.concat(conditions.stream(), more), layouts, targets);
  }

  private ClusterStatus withOnly(
      Stream<Condition> found, @Nullable LayoutStatus layouts, List<TargetBacklog> targets) {
    var all = worstFirst(found);
    return new ClusterStatus(
        cluster,
        areHarmless(all),
        underReplicated,
        nodes,
        groups,
        all,
        blobs,
        featureLevel,
        layouts,
        targets,
        canFail,
        erasure,
        lastBackup);
  }

  private static List<Condition> worstFirst(Stream<Condition> conditions) {
    return conditions
        .sorted(
            Comparator.comparing(Condition::severity)
                .reversed()
                .thenComparing(condition -> ConditionKind.valueOf(condition.name())))
        .toList();
  }

  private static boolean areHarmless(List<Condition> conditions) {
    return conditions.stream()
        .allMatch(condition -> condition.severity() == Condition.Severity.INFO);
  }

  private static Node node(Member member, Reports reports, BlobHealth blobs, boolean stuck) {
    var status = reports.of(member);
    var clock = status.map(NodeStatus::clock).orElse(ClockReading.NONE);
    return new Node(
        member.nodeId(),
        member.zone(),
        member.url(),
        !reports.isDown(member.nodeId()),
        (NodeConditions.joining(member, reports) ? Member.State.JOINING : member.state()).name(),
        blobs.missingOn(member),
        status.map(NodeStatus::healedRuns).orElse(0L),
        status.map(NodeStatus::unmovedRuns).orElse(0L),
        status.map(NodeStatus::scrubbedAt).orElse(0L),
        clock.aheadSeconds(),
        clock.paused(),
        status.map(NodeStatus::sealLost).orElse(false),
        status.map(NodeStatus::disk).orElse(DiskRoom.NONE),
        status.map(NodeStatus::background).orElse(Background.NONE).activities().stream()
            .map(work -> stuck ? work.withoutEndOfRepair() : work)
            .toList(),
        status.map(NodeStatus::drives).orElse(List.of()),
        reports.recency().late().contains(member.nodeId()),
        status.map(NodeStatus::overload).orElse(null));
  }

  /** Whether drives or replicas of the index have writes that exclude each other. */
  public boolean hasTwoHistories() {
    var names =
        Set.of(ConditionKind.HISTORIES_DIVERGED.name(), ConditionKind.INDEX_DIVERGED.name());
    return conditions.stream().map(Condition::name).anyMatch(names::contains);
  }
}
