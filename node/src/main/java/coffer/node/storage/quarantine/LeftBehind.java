package coffer.node.storage.quarantine;

import java.util.List;
import java.util.Set;

/** The rule by which a node tells the remains of failed writes from writes in progress. */
@FunctionalInterface
public interface LeftBehind {
  /**
   * The blobs that no write can still commit. Asked once for each partition in a sweep.
   *
   * @param unnamed all blobs of the partition that are closed and that no row names
   */
  Set<String> among(int partition, List<String> unnamed);
}
