package coffer.node.storage.coded;

import coffer.node.peer.Member;
import coffer.node.peer.placement.ClusterMap;
import coffer.node.peer.placement.Code;
import coffer.node.peer.placement.PieceId;
import coffer.node.peer.placement.Placement;
import coffer.node.peer.placement.Scope;
import coffer.node.storage.replica.MinRedundancy;
import coffer.node.storage.replica.PieceWriters;
import coffer.node.storage.replica.QuorumWriter;
import coffer.node.storage.replica.Replication;
import coffer.node.storage.replica.Stragglers;
import java.util.Optional;
import java.util.OptionalLong;

/** The start of blobs: as shards where that is possible now, otherwise as copies. */
final class CodedWrites {
  private final Parts parts;
  private final MinRedundancy minimum;

  /** What the writers of all blobs share. */
  record Parts(CodingResources resources, Stragglers stragglers, Setbacks setbacks) {}

  CodedWrites(CodingResources resources, MinRedundancy minimum) {
    this.minimum = minimum;
    parts =
        new Parts(
            resources,
            new Stragglers(resources.nanoTime(), resources.timer()),
            new Setbacks(resources.nanoTime()));
  }

  /** Starts a blob; one that may be coded waits for the coder's memory with its first chunk. */
  QuorumWriter begin(
      PieceWriters writers, ClusterMap map, Scope scope, String blobId, OptionalLong storedBytes) {
    var plan =
        isCoded(map, scope, blobId)
            ? ShardPlan.of(map, scope, blobId, minimum.spare(), node -> room(writers, node))
            : Optional.<ShardPlan>empty();
    if (plan.isEmpty() || lacksRoom(writers, plan.get())) {
      return copies(writers, map, scope, blobId, storedBytes);
    }
    var coded = new CodedBlob(blobId, storedBytes, plan.get(), writers, parts);
    coded.over().thenRun(parts.resources.counts().asShards::increment);
    return coded;
  }

  /** Starts a blob as copies, whatever its layout says. */
  QuorumWriter copies(
      PieceWriters writers, ClusterMap map, Scope scope, String blobId, OptionalLong storedBytes) {
    if (isCoded(map, scope, blobId)) {
      parts.resources.counts().asCopies.increment();
    }
    return new Replication(writers, parts.stragglers, minimum)
        .begin(map, scope, blobId, storedBytes);
  }

  private static boolean isCoded(ClusterMap map, Scope scope, String blobId) {
    return map.code(scope).isPresent() && PieceId.isCodable(blobId);
  }

  /** Whether all shards belong on this node, and one is left out because a drive is full. */
  private static boolean lacksRoom(PieceWriters writers, ShardPlan plan) {
    return plan.shards().stream().allMatch(shard -> Placement.same(shard.node(), writers.self()))
        && MinRedundancy.lacksRoom(writers.local(), plan.code().width());
  }

  /**
   * A busy node gets its shards, since copies would add to its load. Other nodes tell of a lack of
   * drives only by refusing shards.
   */
  private int room(PieceWriters writers, Member node) {
    if (!writers.reachable(node)
        || parts.setbacks.isPaused(node)
        || parts.stragglers.isSlow(node)) {
      return 0;
    }
    return Placement.same(node, writers.self()) ? writers.local().drives() : Code.WIDTH_MAX;
  }
}
