package coffer.node.storage.replica;

import coffer.node.peer.Member;
import coffer.node.peer.placement.ClusterMap;
import coffer.node.peer.placement.PieceId;
import coffer.node.peer.placement.Scope;
import coffer.node.storage.BlobId;
import coffer.node.storage.BlobStore;
import coffer.store.Failure;
import coffer.store.StoreException;
import java.util.HashMap;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The writing of blobs as copies, on the nodes that a {@link CopyPlan} chooses. */
public record Replication(PieceWriters writers, Stragglers stragglers, MinRedundancy minimum) {
  private static final Logger LOG = LoggerFactory.getLogger(Replication.class);

  /**
   * Starts a blob.
   *
   * @throws StoreException ServiceUnavailable when the scope has no node
   */
  public QuorumWriter begin(ClusterMap map, Scope scope, String blobId, OptionalLong storedBytes) {
    var plan = CopyPlan.of(map, scope, blobId);
    if (plan.targets().isEmpty()) {
      LOG.error("no known node can store a blob of {}", scope.id());
      throw new StoreException(Failure.UNAVAILABLE);
    }
    var chunks =
        storedBytes.isPresent()
            ? OptionalInt.of(
                Math.toIntExact(Math.ceilDiv(storedBytes.getAsLong(), BlobStore.CHUNK_BYTES)))
            : OptionalInt.empty();
    var opened = new HashMap<String, Integer>();
    Function<Member, PieceWriter> opener =
        node -> {
          int number = opened.merge(node.nodeId(), 1, Integer::sum) - 1;
          return writers.open(node, new PieceId.Copy(blobId, number), storedBytes);
        };
    // A full drive counts, so that it refuses its copy.
    int drives = writers.local().drives() + writers.local().fullDrives().size();
    var now = plan.sparing(minimum.spare()).limited(writers.self(), drives).among(this::takesCopy);
    if (now.targets().size() <= minimum.spare()) {
      throw minimum.unmet();
    }
    // A packed blob cannot end early, and a short piece must never have the id that a row names.
    boolean endsEarly = !writers.restoring() && BlobId.parse(blobId).lane() != BlobId.Lane.PACKED;
    var blob = new ReplicatedBlob(blobId, chunks, now, opener, stragglers, endsEarly);
    if (endsEarly && chunks.orElse(0) != 1) {
      new SilentNodeWatch(blob, writers::reachable, stragglers.timer()).pollLater();
    }
    return blob;
  }

  /**
   * A backlog is no reason to leave out a node that is working it off. Uploads wait for such a
   * node, so the backlog cannot grow beyond the memory that they were admitted with.
   */
  private boolean takesCopy(Member node) {
    return writers.usable(node)
        || (stragglers.isAwaited(node) && writers.calls().answersInTime(node));
  }
}
