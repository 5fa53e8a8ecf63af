package coffer.node.backup.service;

import coffer.node.backup.service.NodeCall.Chunk;
import coffer.node.peer.Member;
import coffer.node.peer.Members;
import coffer.node.peer.placement.Placement;
import coffer.node.peer.placement.Scope;
import coffer.node.storage.disk.ChunkLayout;
import coffer.node.storage.disk.LocalBlobs;
import coffer.node.storage.replica.ChunkCalls;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Verified reads of single chunks, from this node's disk or from any node that has an undamaged
 * copy.
 *
 * @param cluster empty for a standalone node
 */
public record ChunkReads(LocalBlobs local, Optional<Others> cluster) {

  /** Requests of clients wait behind so many short chunks at most, or behind one long one. */
  private static final int READS_MAX = 32;

  /** The way to the other nodes' copies. */
  record Others(Members members, ChunkCalls calls) {}

  /** The answer to {@link NodeCall.ReadChunks}. Blocks. */
  byte[] read(Scope scope, List<Chunk> wanted) throws IOException {
    int room = wanted.stream().mapToInt(chunk -> lengthOf(chunk) + Integer.BYTES).sum();
    var answer = ByteBuffer.allocate(room);
    for (int at = 0; at < wanted.size(); ) {
      var reads = new ArrayList<CompletionStage<Optional<byte[]>>>();
      int bytes = 0;
      while (at < wanted.size() && reads.size() < READS_MAX && bytes < ChunkLayout.CHUNK_BYTES) {
        bytes += lengthOf(wanted.get(at));
        reads.add(read(scope, wanted.get(at++)));
      }
      for (var read : reads) {
        var found = BackupCalls.done(read, "a chunk was not read");
        answer.putInt(found.map(chunk -> chunk.length).orElse(-1));
        found.ifPresent(answer::put);
      }
    }
    return answer.hasRemaining()
        ? Arrays.copyOf(answer.array(), answer.position())
        : answer.array();
  }

  /** The answer to {@link NodeCall.FindBlobs}; a node that does not answer has none. Blocks. */
  byte[] find(Scope scope, List<String> blobs) throws IOException {
    var found = new HashSet<>(cluster.isEmpty() ? whole(blobs, local.held(blobs)) : blobs);
    if (cluster.isPresent()) {
      var others = cluster.get();
      var members = others.members.all();
      var shares = new HashMap<Member, List<String>>();
      for (var blob : blobs) {
        var targets = Placement.targets(scope, blob, members);
        targets.forEach(node -> shares.computeIfAbsent(node, none -> new ArrayList<>()).add(blob));
        if (targets.isEmpty()) {
          found.remove(blob);
        }
      }
      for (var share : shares.entrySet()) {
        var ids = share.getValue();
        var has = whole(ids, held(others, share.getKey(), ids));
        ids.stream().filter(blob -> !has.contains(blob)).forEach(found::remove);
      }
    }
    var answer = new byte[blobs.size()];
    for (int at = 0; at < answer.length; at++) {
      answer[at] = (byte) (found.contains(blobs.get(at)) ? 1 : 0);
    }
    return answer;
  }

  private CompletionStage<int[]> held(Others others, Member node, List<String> blobs) {
    if (Placement.same(node, others.members.self())) {
      return local.held(blobs);
    }
    return others.calls.usable(node)
        ? others.calls.held(node, blobs)
        : CompletableFuture.completedStage(new int[0]);
  }

  private static Set<String> whole(List<String> blobs, CompletionStage<int[]> held)
      throws IOException {
    var chunks =
        BackupCalls.done(held.exceptionally(failed -> new int[0]), "a node does not respond");
    var whole = new HashSet<String>();
    for (int at = 0; at < chunks.length; at++) {
      if (chunks[at] > 0) {
        whole.add(blobs.get(at));
      }
    }
    return whole;
  }

  /** Completes with nothing when no node has the chunk with its length and checksum. */
  private CompletionStage<Optional<byte[]>> read(Scope scope, Chunk chunk) {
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
  public static int lengthOf(Chunk chunk) {
    long before = (long) chunk.number() * ChunkLayout.CHUNK_BYTES;
    return (int) Math.min(ChunkLayout.CHUNK_BYTES, chunk.storedBytes() - before);
  }
}
