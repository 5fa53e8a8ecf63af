package coffer.node.storage.repair;

import coffer.node.peer.placement.PieceId;
import coffer.node.storage.BlobId;
import coffer.node.storage.StoredRange;
import coffer.node.storage.piece.Pieces;
import coffer.node.storage.rebuild.Rebuilder;
import coffer.node.storage.rebuild.Source;
import coffer.node.storage.rebuild.Stock;
import coffer.node.storage.rebuild.WrongRebuildException;
import coffer.node.storage.repair.RepairSources.Located;
import coffer.stage.Reason;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The last resort for a damaged shard of a blob that has none to spare. Damage to a file's footer
 * or padding fails the checksums, but loses no data, so the shard is built again with the help of
 * its own file ({@link Rebuilder#rescue}). So is a copy with a damaged footer, if the blob has no
 * other source. Safe for use by several threads.
 */
final class ShardRescue {
  private static final Logger LOG = LoggerFactory.getLogger(ShardRescue.class);
  private static final StoredRange FIRST_BYTE = new StoredRange(0, 1);
  private static final int REMEMBERED_MAX = 10_000;
  private static final Duration RETRY_PAUSE = Duration.ofHours(1);

  private final Healing.Parts node;
  private final Rebuilder rebuilder;
  private final Outcomes outcomes;
  private final InstantSource clock;

  /**
   * The time of the next attempt for each shard whose rescue failed because data was damaged too.
   * It is tried again because a read error may be transient.
   */
  private final Map<PieceId, Instant> retryAt = new ConcurrentHashMap<>();

  ShardRescue(Healing.Parts node, Rebuilder rebuilder, Outcomes outcomes, InstantSource clock) {
    this.clock = clock;
    this.node = node;
    this.rebuilder = rebuilder;
    this.outcomes = outcomes;
  }

  /** Returns the pieces of the blob that this node still lacks afterwards. Blocks. */
  List<PieceId> attempt(Located found) throws InterruptedException {
    var lacking = new ArrayList<PieceId>();
    for (var piece : found.blob().pieces()) {
      boolean rescued =
          switch (piece) {
            case PieceId.Shard shard -> rescue(shard, found.sources());
            case PieceId.Copy copy -> rescue(copy, found);
          };
      if (!rescued) {
        lacking.add(piece);
      }
    }
    return lacking;
  }

  private boolean isDue(PieceId piece) {
    return BlobId.parse(piece.text()).lane() == BlobId.Lane.FILE
        && !clock.instant().isBefore(retryAt.getOrDefault(piece, Instant.MIN));
  }

  private boolean rescue(PieceId.Copy copy, Located found) throws InterruptedException {
    if (!isDue(copy) || Stock.of(found.sources()).readable() || !hasFile(copy)) {
      return false;
    }
    long storedBytes = found.blob().storedBytes();
    return storedBytes > 0 && isBuilt(copy, rebuilder.rescue(copy, storedBytes));
  }

  private boolean rescue(PieceId.Shard shard, List<Source> sources) throws InterruptedException {
    if (!isDue(shard)) {
      return false;
    }
    var own = new Source(node.view().self(), shard, 0, 0);
    var others = sources.stream().filter(source -> !source.slot().equals(own.slot())).toList();
    var stock = Stock.of(others);
    if (stock.has(shard) || stock.shards(shard.code()).isEmpty()) {
      return false;
    }
    // The usual repair reads the sound cells of a shard that has its footer, but no cell of one
    // that has lost it. Without a spare shard, any other bad cell would then lose the blob.
    boolean hasFooter = others.size() < sources.size();
    boolean needed =
        hasFooter ? !stock.readable() && isInService(shard) : stock.spare() <= 0 && hasFile(shard);
    return needed && isBuilt(shard, rebuilder.rescue(own, others));
  }

  /**
   * Whether a drive in service holds the shard. A shard on a read-only drive also counts as
   * lacking, but nothing suggests that it is damaged, so it needs no rescue.
   */
  private boolean isInService(PieceId.Shard shard) {
    return node.local().held(List.of(shard.text())).toCompletableFuture().join()[0] > 0;
  }

  private boolean hasFile(PieceId piece) {
    return node.local()
        .readRange(piece.text(), FIRST_BYTE)
        .handle((_, failed) -> failed == null)
        .toCompletableFuture()
        .join();
  }

  private boolean isBuilt(PieceId piece, Rebuilder.Outcome outcome) {
    return switch (outcome) {
      case Rebuilder.Built(long bytes) -> {
        LOG.info("rebuilt piece {} from its own file", piece.text());
        outcomes.built(piece, bytes);
        yield true;
      }
      case Rebuilder.Failed(var cause, var _) -> {
        LOG.debug("cannot rescue piece {}: {}", piece.text(), Reason.of(cause));
        if (cause instanceof WrongRebuildException || Pieces.isGone(cause)) {
          if (retryAt.size() >= REMEMBERED_MAX) {
            retryAt.clear();
          }
          retryAt.put(piece, clock.instant().plus(RETRY_PAUSE));
        }
        yield false;
      }
    };
  }
}
