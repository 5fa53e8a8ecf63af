package coffer.node.storage.coded;

import coffer.node.peer.Member;
import coffer.node.peer.placement.ClusterMap;
import coffer.node.peer.placement.Code;
import coffer.node.peer.placement.PieceId;
import coffer.node.peer.placement.Placement;
import coffer.node.peer.placement.Scope;
import coffer.node.storage.BlobStore;
import coffer.node.storage.BlobWriter;
import coffer.node.storage.erasure.Stripes;
import coffer.node.storage.replica.MinRedundancy;
import coffer.node.storage.replica.PieceWriter;
import coffer.node.storage.replica.PieceWriters;
import coffer.node.storage.replica.Replication;
import coffer.node.storage.replica.Stragglers;
import java.util.OptionalLong;
import java.util.function.Function;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The start of blobs: as shards where that is possible now, otherwise as copies. */
final class CodedWrites {
  private static final Logger LOG = LoggerFactory.getLogger(CodedWrites.class);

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

  BlobWriter begin(
      PieceWriters writers, ClusterMap map, Scope scope, String blobId, OptionalLong storedBytes) {
    var replication = new Replication(writers, parts.stragglers, minimum);
    if (map.code(scope).isEmpty() || !PieceId.isCodable(blobId)) {
      return replication.begin(map, scope, blobId, storedBytes);
    }
    var counts = parts.resources.counts();
    Supplier<BlobWriter> copies =
        () -> {
          counts.asCopies.increment();
          return replication.begin(map, scope, blobId, storedBytes);
        };
    var plan = ShardPlan.of(map, scope, blobId, minimum.spare(), node -> room(writers, node));
    if (plan.isEmpty() || lacksRoom(writers, plan.get())) {
      return copies.get();
    }
    var code = plan.get().code();
    var shardBytes =
        storedBytes.isPresent()
            ? OptionalLong.of(new Stripes(code, storedBytes.getAsLong()).shardBytes())
            : OptionalLong.empty();
    long bytes = code.width() * Math.min(shardBytes.orElse(Long.MAX_VALUE), BlobStore.CHUNK_BYTES);
    var memory = parts.resources.writing();
    if (!memory.reserveNow(bytes)) {
      LOG.debug("blob {} is written as copies, for lack of memory", blobId);
      return copies.get();
    }
    try {
      Function<PlacedPiece, PieceWriter> opener =
          shard -> writers.open(shard.node(), shard.piece(), shardBytes);
      var coded = new CodedBlob(blobId, storedBytes, plan.get(), opener, parts);
      coded.over().whenComplete((nothing, failed) -> memory.release(bytes));
      coded.over().thenRun(counts.asShards::increment);
      return new FallbackBlob(coded, copies);
    } catch (RuntimeException failed) {
      memory.release(bytes);
      throw failed;
    }
  }

  /** Whether all shards belong on this node, and one is left out because a drive is full. */
  private static boolean lacksRoom(PieceWriters writers, ShardPlan plan) {
    return plan.shards().stream().allMatch(shard -> Placement.same(shard.node(), writers.self()))
        && MinRedundancy.lacksRoom(writers.local(), plan.code().width());
  }

  /** Other nodes tell of a lack of drives only by refusing shards. */
  private int room(PieceWriters writers, Member node) {
    if (!writers.usable(node) || parts.setbacks.isPaused(node)) {
      return 0;
    }
    return Placement.same(node, writers.self()) ? writers.local().drives() : Code.WIDTH_MAX;
  }
}
