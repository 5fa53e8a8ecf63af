package coffer.node.cluster.status;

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

  static Stream<Condition> of(Reports reports) {
    return Stream.of(
            presence(reports),
            overload(reports),
            violations(reports),
            disks(reports),
            certificates(reports),
            upkeep(reports),
            SettingDigests.conditions(reports),
            strictness(reports))
        .flatMap(part -> part);
  }

  private static Stream<Condition> presence(Reports reports) {
    var down = reports.members().stream().filter(node -> reports.isDown(node.nodeId())).toList();
    var slow = reports.members().stream().filter(node -> reports.isSlow(node.nodeId())).toList();
    var joining = reports.members().stream().filter(node -> joining(node, reports)).toList();
    var apart = reports.members().stream().filter(node -> apart(node, reports)).toList();
    var refused = reports.level().map(LevelStatus::refused).orElse(List.of());
    return Stream.of(
            about(ConditionKind.NODES_DOWN, down, "No response from %s."),
            about(ConditionKind.NODES_SLOW, slow, "Slow to answer, but not known to be down: %s."),
            about(
                ConditionKind.NODES_BELOW_LEVEL,
                reports.members().stream().filter(node -> refused.contains(node.nodeId())).toList(),
                "The last known release of %s is too old for this cluster. Such a node is refused,"
                    + " and counts as down even if it runs."),
            about(
                ConditionKind.NODES_CUT_OFF,
                reports.finding(found -> found.progress().cutOff()),
                "The nodes that a write needs are running, but cannot be reached from %s."),
            about(ConditionKind.NODES_STOPPING, reports.stopping(), "Draining before a stop: %s."),
            BrokenLink.conditions(reports),
            about(ConditionKind.NODES_JOINING, joining, "Still joining: %s."),
            about(
                ConditionKind.ZONE_SPLIT,
                joining.isEmpty() ? apart : List.of(),
                "Not all running nodes of the zone have formed a cluster with %s."))
        .flatMap(part -> part);
  }

  private static Stream<Condition> overload(Reports reports) {
    var causes =
        reports.members().stream()
            .flatMap(
                node ->
                    reports.of(node).map(NodeStatus::overload).stream()
                        .map(load -> node.label() + " is limited by " + load.cause()))
            .toList();
    return ConditionKind.OVERLOADED.of(
        causes.size(), "More requests arrive than can be served: " + Reports.few(causes) + ".");
  }

  static boolean joining(Member node, Reports reports) {
    return node.state() == Member.State.JOINING
        || reports.of(node).map(NodeStatus::zoneMembers).filter(up -> up == 0).isPresent();
  }

  /** Whether nodes of its zone answer that are not up in its Pekko cluster. */
  private static boolean apart(Member node, Reports reports) {
    long answering =
        reports.members().stream()
            .filter(other -> other.zone().equals(node.zone()) && reports.answers(other.nodeId()))
            .count();
    return reports.of(node).map(NodeStatus::zoneMembers).filter(up -> up < answering).isPresent();
  }

  private static Stream<Condition> violations(Reports reports) {
    var nodes = reports.whose(status -> !status.background().violatedInvariants().isEmpty());
    var invariants =
        nodes.stream()
            .flatMap(node -> reports.of(node).stream())
            .flatMap(status -> status.background().violatedInvariants().stream())
            .distinct()
            .toList();
    return about(
        ConditionKind.INVARIANT_VIOLATED,
        nodes,
        "A safety check has stopped a write, move or deletion on %s: "
            + String.join(", ", invariants)
            + ".");
  }

  private static Stream<Condition> disks(Reports reports) {
    long damaged = reports.sum(Findings::damagedCopies);
    return Stream.of(
            about(
                ConditionKind.DISK_FULL,
                reports.finding(Findings::diskFull),
                "The disk is full on %s: no new objects or copies are accepted there."),
            about(
                ConditionKind.DISK_LOW,
                reports.finding(found -> found.diskLow() && !found.diskFull()),
                "The disk is nearly full on %s."),
            about(
                ConditionKind.LOG_STOPPED,
                reports.finding(Findings::logStopped),
                "A write to the log has failed on %s, and no more are accepted there."),
            about(
                ConditionKind.DISK_STALLED,
                reports.finding(found -> found.progress().diskStalled()),
                "Writes to the data folder hang on %s."),
            about(
                ConditionKind.DISK_FAILING,
                reports.finding(found -> found.progress().diskFailing()),
                "Writes to the data folder fail on %s."),
            about(
                ConditionKind.INDEX_DAMAGED,
                reports.finding(Findings::indexDamaged),
                "The index is damaged on %s, and no other replica has its rows."),
            about(
                ConditionKind.INDEX_REPAIRING,
                reports.finding(Findings::indexRepairing),
                "The index is damaged on %s, and waits for the rows of another replica."),
            ConditionKind.COPIES_DAMAGED.of(
                damaged,
                "Damage in %s on %s."
                    .formatted(
                        Count.of(damaged, "copy or shard", "copies or shards"),
                        Reports.names(reports.finding(found -> found.damagedCopies() > 0)))))
        .flatMap(part -> part);
  }

  private static Stream<Condition> certificates(Reports reports) {
    return Stream.of(
            about(
                ConditionKind.CERTIFICATE_EXPIRED,
                reports.finding(found -> found.certificate().expired()),
                "The TLS certificate of %s has expired: clients refuse it."),
            about(
                ConditionKind.CERTIFICATE_REFUSED,
                reports.finding(found -> found.certificate().refused()),
                "The files of the TLS certificate cannot be used on %s: the previous one stays in"
                    + " use, and a restart would fail."),
            about(
                ConditionKind.CERTIFICATE_EXPIRING,
                reports.finding(found -> found.certificate().expiring()),
                "The TLS certificate of %s expires soon."))
        .flatMap(part -> part);
  }

  private static Stream<Condition> upkeep(Reports reports) {
    var paused = reports.finding(Findings::sweepPaused);
    long held = reports.sum(found -> found.sweepPaused() ? found.quarantined() : 0);
    long quarantined = reports.sum(Findings::quarantined) - held;
    var hasty = reports.finding(found -> found.lifecycleDayMillis() < DAY_MILLIS);
    long day =
        hasty.stream()
            .flatMap(node -> reports.findings(node).stream())
            .mapToLong(Findings::lifecycleDayMillis)
            .min()
            .orElse(DAY_MILLIS);
    return Stream.of(
            ConditionKind.SWEEP_PAUSED.of(
                paused.isEmpty() ? 0 : Math.max(1, held),
                "Unexpectedly many blobs on %s are not in the index; none of them is deleted."
                    .formatted(Reports.names(paused))),
            ConditionKind.BLOBS_QUARANTINED.of(
                quarantined,
                Count.of(quarantined, "blob is", "blobs are")
                    + " in quarantine, since the index does not refer to them."),
            about(
                ConditionKind.SEAL_LOST,
                reports.whose(NodeStatus::sealLost),
                "A restart would fail on %s: the key that seals the root key is unreachable."),
            about(
                ConditionKind.SCRUB_BEHIND,
                reports.whose(status -> status.background().scrubBehind()),
                "The scrub is behind schedule on %s: damage may go unnoticed."),
            about(
                ConditionKind.EXPIRY_PAUSED,
                reports.whose(status -> status.clock().paused()),
                "Expiry is paused on %s, because the system clock is not trusted."),
            about(
                ConditionKind.LIFECYCLE_DAY_SHORTENED,
                hasty,
                "A day of lifecycle rules lasts "
                    + length(day)
                    + " on %s (lifecycle.day): objects expire early."))
        .flatMap(part -> part);
  }

  /** Nodes without a report count as neither strict nor lenient. */
  private static Stream<Condition> strictness(Reports reports) {
    var strict = reports.finding(Findings::strict);
    var others = reports.finding(found -> !found.strict());
    return others.isEmpty()
        ? about(
            ConditionKind.STRICT_MODE, strict, "Requests that AWS would refuse are refused on %s.")
        : about(
            ConditionKind.STRICT_MODE_MIXED,
            strict,
            "Strict mode is on for %s, and off for "
                + Reports.names(others)
                + ": the result of a request depends on its node.");
  }

  private static String length(long millis) {
    if (millis >= 60_000) {
      return DurationText.text(millis);
    }
    return millis % 1000 == 0 ? millis / 1000 + " s" : millis + " ms";
  }

  /**
   * @param summary with {@code %s} for the names of the nodes
   */
  static Stream<Condition> about(ConditionKind kind, List<Member> nodes, String summary) {
    return kind.of(nodes.size(), summary.replace("%s", Reports.names(nodes)));
  }
}
