package coffer.node.storage.repair;

import coffer.node.peer.placement.Scope;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * A bounded queue of this node's blobs whose rows were applied recently, each due to be checked
 * after a while.
 */
final class AppliedBlobs {
  static final int MAX = 50_000;
  private static final int BATCH = 512;

  private final Map<String, Applied> queue = new LinkedHashMap<>();

  record Applied(Scope scope, String blobId, Instant due) {}

  /** Adds a blob; false when the queue is full. */
  synchronized boolean add(Scope scope, String blobId, Instant due) {
    if (queue.size() < MAX) {
      queue.putIfAbsent(blobId, new Applied(scope, blobId, due));
    }
    return queue.containsKey(blobId);
  }

  synchronized boolean contains(String blobId) {
    return queue.containsKey(blobId);
  }

  /** Removes a batch of blobs that are due. */
  synchronized List<Applied> due(Instant now) {
    var due =
        queue.values().stream().takeWhile(next -> !next.due().isAfter(now)).limit(BATCH).toList();
    due.forEach(taken -> queue.remove(taken.blobId()));
    return due;
  }
}
