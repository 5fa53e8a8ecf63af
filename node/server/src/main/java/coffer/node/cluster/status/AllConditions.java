package coffer.node.cluster.status;

import coffer.node.cluster.report.Reports;
import coffer.node.folder.mirror.MirrorStatus;
import coffer.node.object.dependents.PendingDeletions;
import coffer.node.runtime.Count;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** Every source of conditions, and their order. Pure. */
record AllConditions(Reports reports, BlobHealth blobs, StoreFacts store, ServiceFacts services) {
  /** The worst first. */
  List<HealthCondition> list() {
    // The advice of other conditions, such as to replace the drive, would give up a history.
    var diverged = store.safeguards().mirrors().filter(MirrorStatus::diverged);
    return Stream.concat(
            diverged.map(MirrorConditions::of).orElseGet(this::ofOneHistory),
            TargetBacklog.conditions(services.backlogs()))
        .map(condition -> store.readOnly() ? withoutDeletes(condition) : condition)
        .sorted(
            Comparator.comparing(HealthCondition::severity)
                .reversed()
                .thenComparing(condition -> ConditionKind.valueOf(condition.name())))
        .toList();
  }

  private Stream<HealthCondition> ofOneHistory() {
    return Stream.of(
            new BlobConditions(blobs, reports).all(),
            GroupConditions.of(reports),
            NodeConditions.of(reports),
            DriveConditions.of(reports),
            store.safeguards().mirrors().stream().flatMap(MirrorConditions::of),
            belowMinRedundancy(),
            store.layouts().conditions(reports.map()),
            IndexNodes.conditions(store.indexNodes()),
            store.erasure().stream()
                .flatMap(erasure -> ErasureConditions.of(erasure, reports, store.now())),
            store.keyDependents().stream().flatMap(AllConditions::keysStillNeeded),
            ConditionKind.STORE_READ_ONLY.of(
                store.readOnly() ? 1 : 0,
                "The store was started on a full or read-only disk: it serves reads and refuses all"
                    + " writes."),
            ConditionKind.STORE_PAUSED.of(
                services.paused() ? 1 : 0,
                "The store was restored or copied, so its webhooks, replication and lifecycle rules"
                    + " wait."),
            services.secrets().conditions(),
            services.trust().stream().flatMap(trust -> trust.conditions(reports.members())))
        .flatMap(part -> part);
  }

  private Stream<HealthCondition> belowMinRedundancy() {
    int wanted = store.safeguards().minRedundancy();
    if (wanted == 0) {
      return Stream.empty();
    }
    int spare = store.safeguards().spareForNewObjects(reports);
    return ConditionKind.BELOW_MIN_REDUNDANCY.of(
        spare < wanted ? 1 : 0,
        "New objects are refused: they would survive the loss of %s, and min-redundancy is %d."
            .formatted(Count.of(Math.max(0, spare), "drive"), wanted));
  }

  private static Stream<HealthCondition> keysStillNeeded(PendingDeletions.Dependents doomed) {
    return ConditionKind.KEYS_STILL_NEEDED.of(
        doomed.objects(),
        "The scheduled deletion of %s will make %s unreadable for good, from %s on."
            .formatted(
                Count.of(doomed.keys(), "KMS key"),
                Count.of(doomed.objects(), "version or upload", "versions and uploads"),
                doomed.firstDeletion().truncatedTo(ChronoUnit.SECONDS)));
  }

  /** Replaces the advice to delete objects or add drives, which a node that only reads refuses. */
  private static HealthCondition withoutDeletes(HealthCondition condition) {
    return Stream.of(ConditionKind.DISK_FULL, ConditionKind.DISK_LOW)
            .anyMatch(kind -> kind.name().equals(condition.name()))
        ? condition.advising(
            "Remove other files from the disk, or enlarge it. Objects cannot be deleted while the"
                + " store is read-only.")
        : condition;
  }
}
