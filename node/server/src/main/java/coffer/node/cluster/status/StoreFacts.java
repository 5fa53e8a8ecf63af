package coffer.node.cluster.status;

import coffer.node.cluster.tolerance.Safeguards;
import coffer.node.index.LastBackup;
import coffer.node.index.erasure.Erasures;
import coffer.node.object.dependents.PendingDeletions;
import coffer.node.peer.placement.ChosenGroups;
import java.time.Instant;
import java.util.Optional;

/**
 * What the answering node knows of the store from its own index and folder, and not from reports.
 *
 * @param id of the store
 * @param indexNodes the choice of nodes for groups of the index
 * @param erasure empty until key material is first deleted
 * @param keyDependents the objects that scheduled deletions of keys will make unreadable, if any
 * @param readOnly whether a standalone node was started for reading only
 */
public record StoreFacts(
    String id,
    Safeguards safeguards,
    LayoutStatus layouts,
    ChosenGroups indexNodes,
    Optional<LastBackup> lastBackup,
    Optional<Erasures.Status> erasure,
    Optional<PendingDeletions.Dependents> keyDependents,
    boolean readOnly,
    Instant now) {

  /** The facts of a new store, of which there is nothing else to say. */
  public static StoreFacts of(String id, Safeguards safeguards) {
    return new StoreFacts(
        id,
        safeguards,
        LayoutStatus.NONE,
        ChosenGroups.NONE,
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        false,
        Instant.EPOCH);
  }
}
