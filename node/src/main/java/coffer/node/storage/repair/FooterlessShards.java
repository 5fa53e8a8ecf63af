package coffer.node.storage.repair;

import coffer.kms.stage.Reason;
import coffer.node.peer.placement.PieceId;
import coffer.node.storage.BlobId;
import coffer.node.storage.StoredRange;
import coffer.node.storage.disk.LocalBlobs;
import coffer.node.storage.rebuild.Rebuilder;
import coffer.node.storage.rebuild.WrongRebuildException;
import coffer.node.storage.repair.Holders.Located;
import coffer.node.storage.replica.Pieces;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The rescue of shards whose file has lost only its footer. Such a shard counts as missing, and is
 * usually decoded from the others. A blob that has no shard to spare may depend on its cells, so
 * the shard is then written again from its own file. Safe for use by several threads.
 */
final class FooterlessShards {
  private static final Logger LOG = LoggerFactory.getLogger(FooterlessShards.class);
  private static final StoredRange FIRST_BYTE = new StoredRange(0, 1);
  private static final int REMEMBERED_MAX = 10_000;

  private final LocalBlobs local;
  private final Rebuilder rebuilder;
  private final Outcomes outcomes;

  /** The shards with damaged cells, which are not read again in each comparison. */
  private final Set<PieceId> damaged = ConcurrentHashMap.newKeySet();

  FooterlessShards(LocalBlobs local, Rebuilder rebuilder, Outcomes outcomes) {
    this.local = local;
    this.rebuilder = rebuilder;
    this.outcomes = outcomes;
  }

  /** Returns the pieces of the blob that this node still lacks afterwards. Blocks. */
  List<PieceId> rescue(Located found) throws InterruptedException {
    var lacking = new ArrayList<PieceId>();
    for (var piece : found.blob().pieces()) {
      if (!(piece instanceof PieceId.Shard shard
          && isNeeded(shard, found)
          && reseal(shard, found))) {
        lacking.add(piece);
      }
    }
    return lacking;
  }

  private boolean isNeeded(PieceId.Shard shard, Located found) {
    var stock = found.stock();
    return BlobId.parse(shard.text()).lane() == BlobId.Lane.FILE
        && stock.spare() <= 0
        && !stock.has(shard)
        && !stock.shards(shard.code()).isEmpty()
        && !damaged.contains(shard)
        && hasFile(shard);
  }

  private boolean hasFile(PieceId.Shard shard) {
    return local
        .readRange(shard.text(), FIRST_BYTE)
        .handle((_, failed) -> failed == null)
        .toCompletableFuture()
        .join();
  }

  private boolean reseal(PieceId.Shard shard, Located found) throws InterruptedException {
    switch (rebuilder.reseal(shard, found.sources())) {
      case Rebuilder.Built(long bytes) -> {
        LOG.info("restored the footer of shard {}", shard.text());
        outcomes.built(shard, bytes);
        return true;
      }
      case Rebuilder.Failed(var cause, var _) -> {
        LOG.debug("cannot restore the footer of shard {}: {}", shard.text(), Reason.of(cause));
        if (cause instanceof WrongRebuildException || Pieces.isGone(cause)) {
          if (damaged.size() >= REMEMBERED_MAX) {
            damaged.clear();
          }
          damaged.add(shard);
        }
        return false;
      }
    }
  }
}
