package coffer.node.storage.store;

import coffer.node.peer.partition.BlobList;
import coffer.node.peer.placement.Scope;
import coffer.node.storage.BlobStore;
import coffer.node.storage.Invariant;
import coffer.node.storage.Violations;
import coffer.stage.Reason;
import coffer.worker.Worker;
import coffer.worker.Workers;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The deletion of the blobs of failed writes. A writer decides by the answer to its commit. If it
 * took an unknown outcome for a refusal, it would delete the bytes of an object. So a worker first
 * looks each blob up in the index's list of blobs, while the request goes on without waiting.
 */
final class Discards {
  private static final Logger LOG = LoggerFactory.getLogger(Discards.class);

  /** Further blobs are left to the sweep. */
  private static final int WAITING_MAX = 100_000;

  private static final int BLOBS_PER_CALL = 500;

  private final BlockingQueue<Discarded> waiting = new LinkedBlockingQueue<>(WAITING_MAX);
  private final BlobStore store;
  private final BlobList list;
  private final Violations violations;
  private final Worker worker;

  private record Discarded(Scope scope, String blobId) {}

  Discards(BlobStore store, BlobList list, Violations violations, Workers workers) {
    this.store = store;
    this.list = list;
    this.violations = violations;
    worker = workers.onDemand("discarding failed writes", this::deleteWaiting);
  }

  /** Never blocks. */
  void add(Scope scope, String blobId) {
    if (waiting.offer(new Discarded(scope, blobId))) {
      worker.wake();
    }
  }

  private void deleteWaiting() {
    var due = new ArrayList<Discarded>();
    if (waiting.drainTo(due) > 0) {
      catchUp();
    }
    for (int from = 0; from < due.size(); from += BLOBS_PER_CALL) {
      delete(due.subList(from, Math.min(due.size(), from + BLOBS_PER_CALL)));
    }
  }

  /** Without a leader, the rows of this node are all the evidence there is. */
  private void catchUp() {
    try {
      list.catchUp();
    } catch (RuntimeException failed) {
      LOG.debug("failed writes are checked against rows that may be old: {}", Reason.of(failed));
    }
  }

  private void delete(List<Discarded> blobs) {
    blobs.stream()
        .filter(blob -> mayDelete(blob.blobId))
        .collect(
            Collectors.groupingBy(
                Discarded::scope, Collectors.mapping(Discarded::blobId, Collectors.toList())))
        .forEach(store::delete);
  }

  /**
   * A blob that cannot be looked up is left to the sweep. While the list is being built, which can
   * take hours, the writer's word counts, so that refused uploads do not fill the disks.
   */
  private boolean mayDelete(String blobId) {
    try {
      if (!list.complete() || list.find(blobId).filter(listed -> !listed.garbage()).isEmpty()) {
        return true;
      }
    } catch (RuntimeException failed) {
      LOG.debug("cannot look blob {} up in the index: {}", blobId, Reason.of(failed));
      return false;
    }
    var _ =
        violations.report(
            Invariant.DISCARDED_BLOB_IS_UNREFERENCED,
            "the write of blob "
                + blobId
                + " seemed to fail, but an object or upload refers to it");
    return false;
  }
}
