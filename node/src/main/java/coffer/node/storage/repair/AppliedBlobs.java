package coffer.node.storage.repair;

import coffer.node.peer.placement.Scope;
import coffer.node.storage.repair.Comparison.Blob;
import java.time.Instant;
import java.util.ArrayList;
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

  private record Applied(Scope scope, Instant due) {}

  /** Adds a blob; false when the queue is full. */
  synchronized boolean add(Scope scope, String blobId, Instant due) {
    if (queue.size() < MAX) {
      queue.putIfAbsent(blobId, new Applied(scope, due));
    }
    return queue.containsKey(blobId);
  }

  synchronized boolean contains(String blobId) {
    return queue.containsKey(blobId);
  }

  /** Removes a batch of blobs that are due. */
  synchronized List<Blob> due(Instant now) {
    var due = new ArrayList<Blob>();
    for (var entries = queue.entrySet().iterator(); entries.hasNext() && due.size() < BATCH; ) {
      var next = entries.next();
      if (next.getValue().due().isAfter(now)) {
        break;
      }
      due.add(new Blob(next.getValue().scope(), next.getKey(), 0));
      entries.remove();
    }
    return due;
  }
}
