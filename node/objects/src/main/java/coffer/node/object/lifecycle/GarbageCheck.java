package coffer.node.object.lifecycle;

import coffer.node.object.hold.BlobsInUse;
import coffer.node.peer.partition.BlobList;
import coffer.node.storage.Invariant;
import coffer.node.storage.Violations;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The last check before garbage is deleted. The collection follows the garbage rows, and this check
 * follows the extents, through the list of blobs. A blob that has both is spared as if it were
 * being read. All other garbage is still deleted, because the disks would otherwise fill up.
 *
 * @param reads the blobs that are being read
 */
public record GarbageCheck(BlobsInUse reads, BlobList list, Violations violations)
    implements BlobsInUse {
  @Override
  public Optional<Set<String>> among(List<String> blobIds, Duration timeout) {
    return reads
        .among(blobIds, timeout)
        .map(
            read -> {
              var spared = new HashSet<>(read);
              for (var blobId : referenced(blobIds)) {
                spared.add(blobId);
                var _ =
                    violations.report(
                        Invariant.GARBAGE_IS_UNREFERENCED,
                        "blob "
                            + blobId
                            + " is listed as garbage, but an object or upload refers to it");
              }
              return spared;
            });
  }

  private List<String> referenced(List<String> blobIds) {
    // Building the list can take hours, and a full disk cannot wait for that.
    if (!list.complete() || blobIds.stream().noneMatch(this::isReferenced)) {
      return List.of();
    }
    // The garbage may have been listed by a new leader, whose rows are ahead of this node's.
    list.catchUp();
    return blobIds.stream().filter(this::isReferenced).toList();
  }

  private boolean isReferenced(String blobId) {
    return list.find(blobId).filter(listed -> !listed.garbage()).isPresent();
  }
}
