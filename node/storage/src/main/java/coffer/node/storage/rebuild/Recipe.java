package coffer.node.storage.rebuild;

import coffer.node.peer.placement.PieceId;
import coffer.node.storage.ShardSums;
import coffer.node.storage.erasure.Stripes;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Supplier;

/** A way to make some pieces of one blob together, a chunk or cell of each in every step. */
sealed interface Recipe permits Copying, Decoding, Cutting {

  /**
   * The result of a step.
   *
   * @param cells one for each piece; the arrays may be longer than {@code length}
   * @param count adds it to the checks; is run in the order of the steps
   */
  record Step(byte[][] cells, int length, Runnable count) {}

  int steps();

  /** The length of each piece; it may be rounded up to whole chunks. */
  long pieceBytes();

  /** How many times the length of a cell a step has in memory. */
  int cellsInMemory();

  /** Called in order, without waiting for earlier steps. Any one may be tried before the first. */
  CompletionStage<Step> read(int step);

  /**
   * Checks the pieces after the last step.
   *
   * @return the sums for their footers, if they are shards
   * @throws WrongRebuildException if they must not be stored
   */
  Optional<ShardSums> verify();

  /**
   * The recipes to try, the best first.
   *
   * @param pieces copies, or shards of one code
   */
  static List<Supplier<Recipe>> of(List<PieceId> pieces, BlobChunks blob, Executor encoders) {
    if (!(pieces.getFirst() instanceof PieceId.Shard shard)) {
      return blob.isReadable() ? List.of(() -> new Copying(blob, pieces.size())) : List.of();
    }
    var numbers = pieces.stream().map(PieceId::number).toList();
    var same = blob.shards(shard.code());
    var recipes = new ArrayList<Supplier<Recipe>>();
    same.filter(shards -> shards.isDecodable() || shards.hasAll(numbers))
        .ifPresent(shards -> recipes.add(() -> new Decoding(shards, numbers)));
    if (blob.storedBytes() > 0 && blob.hasMoreThan(shard.code())) {
      // A copy is often here, and what is cut from it checks the shards that others have cut.
      boolean first = blob.hasCopy() && same.filter(shards -> shards.hasAll(numbers)).isEmpty();
      var stripes = Stripes.of(shard.blobId(), shard.code(), blob.storedBytes());
      recipes.add(
          first ? 0 : recipes.size(),
          () -> new Cutting(blob, stripes, numbers, same.map(ShardCells::sums), encoders));
    }
    return recipes;
  }
}
