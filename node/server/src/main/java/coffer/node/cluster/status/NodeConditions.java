package coffer.node.cluster.status;

import coffer.node.cluster.report.BrokenLink;
import coffer.node.cluster.report.LevelStatus;
import coffer.node.cluster.report.NodeFindings;
import coffer.node.cluster.report.NodeReport;
import coffer.node.cluster.report.Reports;
import coffer.node.peer.Member;
import coffer.node.runtime.Count;
import coffer.node.runtime.clock.DurationText;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/** The conditions of single nodes: their presence, disks and settings. Pure. */
final class NodeConditions {
  private static final long DAY_MILLIS = Duration.ofDays(1).toMillis();

  private NodeConditions() {}

  static Stream<HealthCondition> of(Reports reports) {
    return Stream.of(
            presence(reports),
            overload(reports),
            violations(reports),
            disks(reports),
            certificates(reports),
            upkeep(reports),
            SettingConditions.of(reports),
            strictness(reports))
        .flatMap(part -> part);
  }

  private static Stream<HealthCondition> presence(Reports reports) {
    var down = reports.members().stream().filter(node -> reports.isDown(node.nodeId())).toList();
    var slow = reports.members().stream().filter(node -> reports.isSlow(node.nodeId())).toList();
    var joining = reports.members().stream().filter(node -> joining(node, reports)).toList();
    var apart = reports.members().stream().filter(node -> apart(node, reports)).toList();
    var refused = reports.level().map(LevelStatus::refused).orElse(List.of());
    return Stream.of(
            ConditionKind.NODES_DOWN.about(down, "No response from %s."),
            ConditionKind.NODES_SLOW.about(slow, "Slow to answer, but not known to be down: %s."),
            ConditionKind.NODES_BELOW_LEVEL.about(
                reports.members().stream().filter(node -> refused.contains(node.nodeId())).toList(),
                "The last known release of %s is too old for this cluster. Such a node is refused,"
                    + " and counts as down even if it runs."),
            ConditionKind.NODES_CUT_OFF.about(
                reports.finding(found -> found.progress().cutOff()),
                "The nodes that a write needs are running, but cannot be reached from %s."),
            ConditionKind.NODES_STOPPING.about(reports.stopping(), "Draining before a stop: %s."),
            brokenLinks(reports),
            ConditionKind.NODES_JOINING.about(joining, "Still joining: %s."),
            ConditionKind.ZONE_SPLIT.about(
                joining.isEmpty() ? apart : List.of(),
                "Not all running nodes of the zone have formed a cluster with %s."))
        .flatMap(part -> part);
  }

  /** A slow node has a condition of its own, and its silence says nothing about the network. */
  private static Stream<HealthCondition> brokenLinks(Reports reports) {
    var clauses =
        BrokenLink.in(reports).stream()
            .filter(BrokenLink::lasting)
            .filter(
                link ->
                    !reports.isSlow(link.from().nodeId()) && !reports.isSlow(link.to().nodeId()))
            .map(BrokenLink::text)
            .toList();
    return ConditionKind.LINKS_BROKEN.of(
        clauses.size(), "Running nodes cannot connect: " + FirstFew.of(clauses) + ".");
  }

  private static Stream<HealthCondition> overload(Reports reports) {
    var causes =
        reports.members().stream()
            .flatMap(
                node ->
                    reports.of(node).map(NodeReport::overload).stream()
                        .map(load -> node.label() + " is limited by " + load.cause()))
            .toList();
    return ConditionKind.OVERLOADED.of(
        causes.size(), "More requests arrive than can be served: " + FirstFew.of(causes) + ".");
  }

  static boolean joining(Member node, Reports reports) {
    return node.state() == Member.State.JOINING
        || reports.of(node).map(NodeReport::zoneMembers).filter(up -> up == 0).isPresent();
  }

  /** Whether nodes of its zone answer that are not up in its Pekko cluster. */
  private static boolean apart(Member node, Reports reports) {
    long answering =
        reports.members().stream()
            .filter(other -> other.zone().equals(node.zone()) && reports.answers(other.nodeId()))
            .count();
    return reports.of(node).map(NodeReport::zoneMembers).filter(up -> up < answering).isPresent();
  }

  private static Stream<HealthCondition> violations(Reports reports) {
    var nodes = reports.whose(status -> !status.background().violatedInvariants().isEmpty());
    var invariants =
        nodes.stream()
            .flatMap(node -> reports.of(node).stream())
            .flatMap(status -> status.background().violatedInvariants().stream())
            .distinct()
            .toList();
    return ConditionKind.INVARIANT_VIOLATED.about(
        nodes,
        "A safety check has stopped a write, move or deletion on %s: "
            + String.join(", ", invariants)
            + ".");
  }

  private static Stream<HealthCondition> disks(Reports reports) {
    long damaged = reports.sum(NodeFindings::damagedCopies);
    return Stream.of(
            ConditionKind.DISK_FULL.about(
                reports.finding(NodeFindings::diskFull),
                "The disk is full on %s: no new objects or copies are accepted there."),
            ConditionKind.DISK_LOW.about(
                reports.finding(found -> found.diskLow() && !found.diskFull()),
                "The disk is nearly full on %s."),
            ConditionKind.LOG_STOPPED.about(
                reports.finding(NodeFindings::logStopped),
                "A write to the log has failed on %s, and no more are accepted there."),
            ConditionKind.DISK_STALLED.about(
                reports.finding(found -> found.progress().diskStalled()),
                "Writes to the data folder hang on %s."),
            ConditionKind.DISK_FAILING.about(
                reports.finding(found -> found.progress().diskFailing()),
                "Writes to the data folder fail on %s."),
            ConditionKind.INDEX_DAMAGED.about(
                reports.finding(NodeFindings::indexDamaged),
                "The index is damaged on %s, and no other replica has its rows."),
            ConditionKind.INDEX_REPAIRING.about(
                reports.finding(NodeFindings::indexRepairing),
                "The index is damaged on %s, and waits for the rows of another replica."),
            ConditionKind.COPIES_DAMAGED.of(
                damaged,
                "Damage in %s on %s."
                    .formatted(
                        Count.of(damaged, "copy or shard", "copies or shards"),
                        FirstFew.nodes(reports.finding(found -> found.damagedCopies() > 0)))))
        .flatMap(part -> part);
  }

  private static Stream<HealthCondition> certificates(Reports reports) {
    return Stream.of(
            ConditionKind.CERTIFICATE_EXPIRED.about(
                reports.finding(found -> found.certificate().expired()),
                "The TLS certificate of %s has expired: clients refuse it."),
            ConditionKind.CERTIFICATE_REFUSED.about(
                reports.finding(found -> found.certificate().refused()),
                "The files of the TLS certificate cannot be used on %s: the previous one stays in"
                    + " use, and a restart would fail."),
            ConditionKind.CERTIFICATE_EXPIRING.about(
                reports.finding(found -> found.certificate().expiring()),
                "The TLS certificate of %s expires soon."))
        .flatMap(part -> part);
  }

  private static Stream<HealthCondition> upkeep(Reports reports) {
    var paused = reports.finding(NodeFindings::sweepPaused);
    long held = reports.sum(found -> found.sweepPaused() ? found.quarantined() : 0);
    long quarantined = reports.sum(NodeFindings::quarantined) - held;
    var hasty = reports.finding(found -> found.lifecycleDayMillis() < DAY_MILLIS);
    long day =
        hasty.stream()
            .flatMap(node -> reports.findings(node).stream())
            .mapToLong(NodeFindings::lifecycleDayMillis)
            .min()
            .orElse(DAY_MILLIS);
    return Stream.of(
            ConditionKind.SWEEP_PAUSED.of(
                paused.isEmpty() ? 0 : Math.max(1, held),
                "Unexpectedly many blobs on %s are not in the index; none of them is deleted."
                    .formatted(FirstFew.nodes(paused))),
            ConditionKind.BLOBS_QUARANTINED.of(
                quarantined,
                Count.of(quarantined, "blob is", "blobs are")
                    + " in quarantine, since the index does not refer to them."),
            ConditionKind.SEAL_LOST.about(
                reports.whose(NodeReport::sealLost),
                "A restart would fail on %s: the key that seals the root key is unreachable."),
            ConditionKind.SCRUB_BEHIND.about(
                reports.whose(status -> status.background().scrubBehind()),
                "The scrub is behind schedule on %s: damage may go unnoticed."),
            ConditionKind.EXPIRY_PAUSED.about(
                reports.whose(status -> status.clock().paused()),
                "Expiry is paused on %s, because the system clock is not trusted."),
            ConditionKind.LIFECYCLE_DAY_SHORTENED.about(
                hasty,
                "A day of lifecycle rules lasts "
                    + length(day)
                    + " on %s (lifecycle.day): objects expire early."))
        .flatMap(part -> part);
  }

  /** Nodes without a report count as neither strict nor lenient. */
  private static Stream<HealthCondition> strictness(Reports reports) {
    var strict = reports.finding(NodeFindings::strict);
    var others = reports.finding(found -> !found.strict());
    return others.isEmpty()
        ? ConditionKind.STRICT_MODE.about(
            strict, "Requests that AWS would refuse are refused on %s.")
        : ConditionKind.STRICT_MODE_MIXED.about(
            strict,
            "Strict mode is on for %s, and off for "
                + FirstFew.nodes(others)
                + ": the result of a request depends on its node.");
  }

  private static String length(long millis) {
    if (millis >= 60_000) {
      return DurationText.text(millis);
    }
    return millis % 1000 == 0 ? millis / 1000 + " s" : millis + " ms";
  }
}
