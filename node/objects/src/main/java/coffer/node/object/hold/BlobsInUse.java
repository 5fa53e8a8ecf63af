package coffer.node.object.hold;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** The question that garbage collection asks before it deletes blobs. */
@FunctionalInterface
public interface BlobsInUse {
  /**
   * Returns those of the blobs that are being read, or nothing if that is not known yet. May block.
   *
   * @param patience how long a node may fail to answer before its reads no longer count
   */
  Optional<Set<String>> among(List<String> garbage, Duration patience);
}
