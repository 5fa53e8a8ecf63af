package coffer.simulation.cluster;

import coffer.simulation.jvm.Before;
import coffer.simulation.scheduler.SimulatedProcess;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The blobs that any node has deleted as orphans. If it was wrong, the repair would replace the
 * piece, and no other check would notice.
 */
public final class SweptBlobs {
  private final Map<String, String> sweepers = new HashMap<>();

  @Before("coffer.node.storage.quarantine.Quarantine#requireServed")
  static void orphanIsDeleted(Object quarantine, String blobId) {
    var process = SimulatedProcess.current();
    process.get(SweptBlobs.class).add(blobId, process + " at " + Time.now().toMillis() / 1e3);
  }

  void add(String blobId, String sweeper) {
    sweepers.putIfAbsent(blobId, sweeper);
  }

  /** Those of the blobs of objects that were taken for orphans. */
  public List<String> among(Collection<String> blobIds) {
    return blobIds.stream()
        .filter(sweepers::containsKey)
        .map(blobId -> blobId + " was deleted by " + sweepers.get(blobId))
        .toList();
  }
}
