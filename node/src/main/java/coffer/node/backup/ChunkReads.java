package coffer.node.backup;

import coffer.node.backup.NodeCall.Chunk;
import coffer.node.blob.disk.ChunkLayout;
import coffer.node.blob.disk.LocalBlobs;
import coffer.node.blob.replica.ChunkCalls;
import coffer.node.peer.Member;
import coffer.node.peer.Members;
import coffer.node.placement.Placement;
import coffer.node.placement.Scope;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Verified reads of single chunks, from this node's disk or from any node that has an undamaged
 * copy.
 *
 * @param cluster empty for a standalone node
 */
record ChunkReads(LocalBlobs local, Optional<Others> cluster) {

  /** The way to the other nodes' copies. */
  record Others(Members members, ChunkCalls calls) {}

  /** Completes with nothing when no node has the chunk with its length and checksum. */
  CompletionStage<Optional<byte[]>> read(Scope scope, Chunk chunk) {
    return cluster
        .map(
            others -> {
              var self = others.members.self();
              var order = Placement.readOrder(scope, chunk.blob(), others.members.all(), self);
              return next(order, self, others, chunk);
            })
        .orElseGet(() -> checked(local.readVerified(chunk.blob(), chunk.number()), chunk));
  }

  private CompletionStage<Optional<byte[]>> next(
      List<Member> order, Member self, Others others, Chunk chunk) {
    if (order.isEmpty()) {
      return CompletableFuture.completedStage(Optional.empty());
    }
    var first = order.getFirst();
    if (!Placement.same(first, self) && !others.calls.usable(first)) {
      // Each chunk would wait for its timeout. The command asks again for what it did not get.
      return next(order.subList(1, order.size()), self, others, chunk);
    }
    var read =
        Placement.same(first, self)
            ? local.readVerified(chunk.blob(), chunk.number())
            : others.calls.readChecked(first, chunk.blob(), chunk.number());
    return checked(read, chunk)
        .thenCompose(
            found ->
                found.isPresent()
                    ? CompletableFuture.completedStage(found)
                    : next(order.subList(1, order.size()), self, others, chunk));
  }

  private static CompletionStage<Optional<byte[]>> checked(
      CompletionStage<byte[]> read, Chunk chunk) {
    return read.handle(
        (bytes, failure) ->
            failure == null && bytes.length == lengthOf(chunk)
                ? Optional.of(bytes)
                : Optional.empty());
  }

  /** Length of a chunk: all but the last are full. */
  static int lengthOf(Chunk chunk) {
    long before = (long) chunk.number() * ChunkLayout.CHUNK_BYTES;
    return (int) Math.min(ChunkLayout.CHUNK_BYTES, chunk.storedBytes() - before);
  }
}
